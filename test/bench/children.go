package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// children tracks the Jobs of a namespace with a watch.
type children struct {
	mu    sync.Mutex
	seen  []time.Time // The time at which each Job was first seen, in order.
	known map[types.UID]bool
	runs  map[types.UID]bool // The unfinished Jobs.
	most  int                // The peak number of unfinished Jobs.
}

func watchChildren(ctx context.Context, cfg *rest.Config, namespace string) (*children, error) {
	cs, err := kubernetes.NewForConfig(cfg)
	if err != nil {
		return nil, err
	}
	c := &children{known: map[types.UID]bool{}, runs: map[types.UID]bool{}}
	factory := informers.NewSharedInformerFactoryWithOptions(cs, 0, informers.WithNamespace(namespace))
	_, err = factory.Batch().V1().Jobs().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    c.see,
		UpdateFunc: func(_, now any) { c.see(now) },
		DeleteFunc: c.gone,
	})
	if err != nil {
		return nil, err
	}
	factory.Start(ctx.Done())
	for kind, synced := range factory.WaitForCacheSync(ctx.Done()) {
		if !synced {
			return nil, fmt.Errorf("cannot watch %s: %w", kind, ctx.Err())
		}
	}
	return c, nil
}

func (c *children) see(o any) {
	j, ok := o.(*batchv1.Job)
	if !ok {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.known[j.UID] {
		c.known[j.UID] = true
		c.seen = append(c.seen, time.Now())
	}
	if finished(j) {
		delete(c.runs, j.UID)
		return
	}
	c.runs[j.UID] = true
	c.most = max(c.most, len(c.runs))
}

func (c *children) gone(o any) {
	if last, ok := o.(cache.DeletedFinalStateUnknown); ok {
		o = last.Obj
	}
	if j, ok := o.(*batchv1.Job); ok {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.runs, j.UID)
	}
}

// finished reports whether a Job's only pod has terminated. SuccessCriteriaMet already shows that, and Complete follows later if the Job
// controller has reached its rate limit.
func finished(j *batchv1.Job) bool {
	return slices.ContainsFunc(j.Status.Conditions, func(c batchv1.JobCondition) bool {
		final := c.Type == batchv1.JobSuccessCriteriaMet || c.Type == batchv1.JobComplete || c.Type == batchv1.JobFailed
		return final && c.Status == corev1.ConditionTrue
	})
}

// count returns the number of Jobs seen so far.
func (c *children) count() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.seen)
}

// since returns when each Job after the first n was first seen.
func (c *children) since(n int) []time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.seen[n:])
}

// unfinished returns the number of unfinished Jobs.
func (c *children) unfinished() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.runs)
}

// peak returns the highest number of concurrently unfinished Jobs since the last reset.
func (c *children) peak() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.most
}

func (c *children) reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.most = len(c.runs)
}
