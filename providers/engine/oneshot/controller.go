// Package oneshot reconciles the kinds that perform an action at most once: Execution, ImageBuild and RawOperation. The status records the
// start before the work begins in the background. Work that a crash has interrupted is never repeated.
package oneshot

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpresource "github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	maxOutput = 16 << 10
	// recheck is the requeue delay of a run that cannot begin yet.
	recheck      = 2 * time.Second
	abortTimeout = 2 * time.Minute
)

var errInterrupted = errors.New("the provider restarted during the operation, so the outcome is unknown: recreate this resource to try again")

// A job performs the action of an Execution, ImageBuild or RawOperation. It records the results in the status of its own copy of the
// object.
type job[T any] func(ctx context.Context, obj T, output io.Writer) error

// A kind holds the functions that are specific to Execution, ImageBuild or RawOperation.
type kind[T xpresource.ModernManaged] struct {
	record  func(T) *v1alpha1.Run
	timeout func(T) int32 // seconds
	// prepare returns the job, or an error that describes what the run is waiting for.
	prepare func(context.Context, T) (job[T], error)
	// resume runs in place of a job that a restart of the provider has interrupted. It may be nil.
	resume job[T]
	// abort terminates anything that a job left running when it timed out. It may be nil.
	abort func(context.Context, T) error
	// adopt copies the results from the job's copy of the object to the reconciled object.
	adopt func(to, from T)
}

// Setup adds the three controllers to the manager.
func Setup(mgr manager.Manager, o framework.Options, engines *node.Engines) error {
	t := targets{client: mgr.GetClient(), engines: engines, ledger: engines.Ledger}
	return errors.Join(t.executions().setup(mgr, o), t.builds().setup(mgr, o), t.rawOperations().setup(mgr, o))
}

func (k kind[T]) setup(mgr manager.Manager, o framework.Options) error {
	ended, jobs := &framework.Trigger{}, &sync.Map{}
	return framework.Managed[T]{
		Connect: func(context.Context, T) (framework.External[T], error) {
			return &external[T]{kind: k, client: mgr.GetClient(), ended: ended, jobs: jobs}, nil
		},
		Watches: []source.Source{ended},
	}.Setup(mgr, o)
}

// A launched holds the state of a job that has been started. obj and err may be read once done is true.
type launched[T any] struct {
	cancel context.CancelFunc
	done   atomic.Bool
	obj    T
	err    error
}

type external[T xpresource.ModernManaged] struct {
	framework.Requeue
	kind   kind[T]
	client client.Client
	ended  *framework.Trigger
	jobs   *sync.Map // launched jobs, by UID

	next job[T]
}

func (e *external[T]) Observe(ctx context.Context, obj T) (_ framework.State, err error) {
	found, _ := e.jobs.Load(obj.GetUID())
	l, known := found.(*launched[T])
	switch r := e.kind.record(obj); {
	case meta.WasDeleted(obj):
		if e.jobs.Delete(obj.GetUID()); known {
			l.cancel()
		}
		return framework.Missing, nil
	case r.FinishedAt != nil:
		e.jobs.Delete(obj.GetUID())
		e.RequeueAfter(24 * time.Hour) // Set a long delay. Otherwise a failed run, which is never ready, would keep being polled.
	case known && l.done.Load():
		e.kind.adopt(obj, l.obj)
		e.finish(obj, l.err)
	case known:
	case r.StartedAt != nil && e.kind.resume != nil:
		e.launch(ctx, obj, e.kind.resume)
	case r.StartedAt != nil:
		e.finish(obj, errInterrupted)
	default:
		if e.next, err = e.kind.prepare(ctx, obj); err == nil {
			return framework.Missing, nil
		}
		framework.MarkNotReady(obj, v1alpha1.ReasonWaiting, framework.Clean(err).Error())
		e.RequeueAfter(recheck)
	}
	return framework.Current, nil
}

func (e *external[T]) Apply(ctx context.Context, obj T) error {
	e.kind.record(obj).StartedAt = new(metav1.Now())
	framework.MarkNotReady(obj, v1alpha1.ReasonRunning, "")
	if err := e.client.Status().Update(ctx, obj); err != nil {
		e.kind.record(obj).StartedAt = nil
		return errors.Wrap(err, "cannot record the start of the operation")
	}
	e.launch(ctx, obj, e.next)
	return nil
}

// Delete is never called: a run leaves nothing to delete.
func (*external[T]) Delete(context.Context, T) error { return nil }

func (e *external[T]) launch(ctx context.Context, obj T, work job[T]) {
	limit := time.Duration(e.kind.timeout(obj)) * time.Second
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	l, name := &launched[T]{cancel: cancel}, obj.GetName()
	l.obj, _ = obj.DeepCopyObject().(T)
	e.jobs.Store(obj.GetUID(), l)
	go func() {
		defer cancel()
		output := &engine.Tail{Most: maxOutput}
		if l.err = work(ctx, l.obj, output); l.err != nil && ctx.Err() != nil {
			l.err = e.kind.timedOut(ctx, l.obj, limit)
		}
		e.kind.record(l.obj).Output = output.String()
		l.done.Store(true)
		e.ended.Enqueue(name)
	}()
}

// timedOut returns the error for a job whose context is done. It aborts the job first, unless a deletion canceled the context.
func (k kind[T]) timedOut(ctx context.Context, obj T, limit time.Duration) error {
	if k.abort == nil || !errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return errors.Errorf("the operation did not finish within %s", limit)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), abortTimeout)
	defer cancel()
	if err := k.abort(ctx, obj); err != nil {
		return errors.Errorf("the operation did not finish within %s, and may still be running (%w): stop the Workload to terminate it", limit, err)
	}
	return errors.Errorf("the operation did not finish within %s, and was killed: raise timeoutSeconds to allow more time", limit)
}

func (e *external[T]) finish(obj T, err error) {
	e.kind.record(obj).FinishedAt = new(metav1.Now())
	e.RequeueNow() // The next reconcile drops the job, once its results are stored.
	if err != nil {
		framework.MarkNotReady(obj, v1alpha1.ReasonFailed, framework.Clean(err).Error())
		return
	}
	framework.MarkReady(obj)
}
