package node

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/usagesample"
)

// cpuWindow is the interval between the two readings of a CPU counter. Kubernetes' metrics-server uses the same interval.
const cpuWindow = 15 * time.Second

// SetupSampler adds a runnable to the manager that samples the resource usage of the environments on machines.
func (e *Engines) SetupSampler(mgr manager.Manager, o framework.Options) error {
	return mgr.Add(usagesample.Sampler{Client: mgr.GetClient(), Clock: o.Clock, Log: o.Log, Measure: func(ctx context.Context) ([]usagesample.Figure, error) {
		return e.measure(ctx, o.Clock)
	}})
}

func (e *Engines) measure(ctx context.Context, c clock.Clock) ([]usagesample.Figure, error) {
	all := &v1alpha1.WorkloadList{}
	if err := e.client.List(ctx, all, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	var (
		mu       sync.Mutex
		figures  []usagesample.Figure
		failures []error
		wg       sync.WaitGroup
	)
	for i := range all.Items {
		w := &all.Items[i]
		environment, meter := w.Spec.ForProvider.Environment, e.meterOf(NameOf(w))
		if environment == nil || meter == nil || w.Status.AtProvider.State != v1alpha1.WorkloadRunning {
			continue
		}
		wg.Go(func() {
			use, err := measureWorkload(ctx, c, meter, w.Status.AtProvider.ID)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				failures = append(failures, fmt.Errorf("workload %s: %w", w.Name, err))
				return
			}
			figures = append(figures, usagesample.Figure{Identity: environment.Identity, Cluster: NameOf(w), Use: use})
		})
	}
	wg.Wait()
	return figures, errors.Join(failures...)
}

// meterOf returns a node's meter, or nil if the node is unreachable or its engine does not report usage.
func (e *Engines) meterOf(node string) engine.Meter {
	e.mu.Lock()
	c := e.open[node]
	e.mu.Unlock()
	if c == nil {
		return nil
	}
	on, _ := c.get() // Ignore the error: the node's condition reports it.
	meter, _ := on.(engine.Meter)
	return meter
}

func measureWorkload(ctx context.Context, c clock.Clock, meter engine.Meter, id string) (runtimev1.Use, error) {
	before, err := meter.Usage(ctx, id)
	if err != nil {
		return runtimev1.Use{}, err
	}
	began := c.Now()
	select {
	case <-ctx.Done():
		return runtimev1.Use{}, ctx.Err()
	case <-c.After(cpuWindow):
	}
	now, err := meter.Usage(ctx, id)
	if err != nil {
		return runtimev1.Use{}, err
	}
	if now.CPUSeconds < before.CPUSeconds {
		return runtimev1.Use{}, errors.New("the container stopped while its usage was being measured")
	}
	cores := (now.CPUSeconds - before.CPUSeconds) / c.Since(began).Seconds()
	return runtimev1.Use{MilliCPU: int64(math.Round(1000 * cores)), Memory: int64(min(now.Memory, math.MaxInt64))}, nil
}
