package release

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/logkeeper"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// Kinds of operations.
const (
	deploying    = "deploy"
	rollingBack  = "rollback"
	uninstalling = "uninstall"
)

// These are the retry delays for a failed operation, which back off exponentially from firstRetry to longestRetry. A rejected chart is
// retried only after refusedRetry, because the outcome can change only if the chart's "lookup" calls return something different. A change
// without room for its volumes is retried sooner, because a purge or a larger size does not change the request.
const (
	firstRetry   = 5 * time.Second
	longestRetry = 5 * time.Minute
	refusedRetry = 10 * time.Minute
	noRoomRetry  = time.Minute
)

// operations runs Helm operations in goroutines, one per release at a time. The manager cancels them on shutdown.
type operations struct {
	clock   clock.Clock
	enqueue func(types.NamespacedName)
	ctx     context.Context //nolint:containedctx // Operations outlive the reconcile that starts them.
	end     context.CancelFunc
	wg      sync.WaitGroup
	// logs saves the logs of the containers that the operations stop.
	logs logkeeper.Keeper
	// lostKeys holds the result of each release's last stop as a *v1alpha1.LostKeys, until it is in the status. Nil means that no key was lost.
	lostKeys sync.Map

	mu   sync.Mutex
	last map[types.NamespacedName]*operation
}

// An operation holds the state of a release's running or most recent Helm operation.
type operation struct {
	kind     string
	request  string
	running  bool
	err      error
	attempts int // number of consecutive attempts for this request
	began    time.Time
	ended    time.Time
	// asked is the deployment's request digest, computed without the versions of a workspace's settings. Reading those versions takes API
	// requests, so asked is cheaper to compare than request.
	asked string
	// image is the chosen image, or nil.
	image *steading.ChosenImage
	// hook is the state of the hook that the operation waits for. Setting interrupted aborts that wait.
	hook        rollout.Progress
	interrupted bool
	// batchEnds is when the rollout's collected progress is written to the status, or zero if none is being collected.
	batchEnds time.Time
}

func newOperations(c clock.Clock, enqueue func(types.NamespacedName)) *operations {
	ctx, end := context.WithCancel(context.Background())
	return &operations{clock: c, enqueue: enqueue, ctx: ctx, end: end, last: map[types.NamespacedName]*operation{}}
}

// Start waits until the manager stops, and then cancels the operations.
func (o *operations) Start(ctx context.Context) error {
	<-ctx.Done()
	o.end()
	return nil
}

// of returns a copy of a release's last operation, or nil if this process has run none.
func (o *operations) of(release types.NamespacedName) *operation {
	o.mu.Lock()
	defer o.mu.Unlock()
	op, ok := o.last[release]
	if !ok {
		return nil
	}
	c := *op
	return &c
}

// forget drops a release's operation unless it is running.
func (o *operations) forget(release types.NamespacedName) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if op, ok := o.last[release]; ok && !op.running {
		delete(o.last, release)
		o.lostKeys.Delete(release)
	}
}

// begin starts an operation unless one is running.
func (o *operations) begin(release types.NamespacedName, kind, request string, run func(context.Context) (*steading.ChosenImage, error)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	before := o.last[release]
	if before != nil && before.running {
		return
	}
	op := &operation{kind: kind, request: request, running: true, began: o.clock.Now(), attempts: before.attemptsAt(kind, request) + 1}
	o.last[release] = op
	o.wg.Add(1)
	go func() {
		defer o.wg.Done()
		ctx, cancel := context.WithTimeout(o.ctx, helm.OperationTimeout)
		defer cancel()
		var image *steading.ChosenImage
		err := helm.Guard(func() (err error) {
			image, err = run(ctx)
			return err
		})
		o.finish(release, op, image, err)
		observe(kind, err, o.clock.Since(op.began))
		o.enqueue(release)
	}()
}

// noteAsked sets operation.asked on the release's operation that has just started.
func (o *operations) noteAsked(release types.NamespacedName, asked string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.last[release].asked = asked
}

// batchProgress returns the time until the progress of the release's last operation is due to be written. After it has returned zero, the
// next call starts a new batch.
func (o *operations) batchProgress(release types.NamespacedName, length time.Duration) time.Duration {
	o.mu.Lock()
	defer o.mu.Unlock()
	op, now := o.last[release], o.clock.Now()
	switch {
	case op.batchEnds.IsZero():
		op.batchEnds = now.Add(length)
	case !op.batchEnds.After(now):
		op.batchEnds = time.Time{}
		return 0
	}
	return op.batchEnds.Sub(now)
}

// progress records the awaited hook's state. It returns false if the operation was interrupted.
func (o *operations) progress(release types.NamespacedName, hook rollout.Progress) bool {
	o.mu.Lock()
	op := o.last[release]
	changed, interrupted := op.hook.Reason != hook.Reason || op.hook.Message != hook.Message, op.interrupted
	op.hook = hook
	o.mu.Unlock()
	if changed {
		o.enqueue(release)
	}
	return !interrupted
}

// interrupt aborts the hooks of a running deployment.
func (o *operations) interrupt(release types.NamespacedName) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if op := o.last[release]; op != nil {
		op.interrupted = true
	}
}

// fail records an operation that failed before it started, and returns a copy. Failures within one backoff period count as one
// attempt.
func (o *operations) fail(release types.NamespacedName, kind string, err error) *operation {
	o.mu.Lock()
	defer o.mu.Unlock()
	op := o.last[release]
	if !op.failed(kind, "") || op.retry(o.clock.Now()) <= 0 {
		op = &operation{kind: kind, err: err, attempts: op.attemptsAt(kind, "") + 1, ended: o.clock.Now()}
		o.last[release] = op
	}
	c := *op
	return &c
}

// attemptsAt returns the number of consecutive failures of this kind and request.
func (op *operation) attemptsAt(kind, request string) int {
	if !op.failed(kind, request) {
		return 0
	}
	return op.attempts
}

func (o *operations) finish(_ types.NamespacedName, op *operation, image *steading.ChosenImage, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	op.running, op.image, op.err, op.ended = false, image, err, o.clock.Now()
}

// failed reports whether op has this kind and request, and ended with an error.
func (op *operation) failed(kind, request string) bool {
	return op != nil && !op.running && op.err != nil && op.kind == kind && op.request == request
}

// refused reports whether the operation failed because the chart was rejected.
func (op *operation) refused() bool { return errors.As(op.err, new(*helm.RefusedError)) }

// hasNoRoom reports whether the operation was refused because its volumes exceed the environment's storage.
func (op *operation) hasNoRoom() bool { return errors.As(op.err, new(*retainedvolumes.NoRoomError)) }

// retry returns the time until the next attempt, which is zero or negative once it is due.
func (op *operation) retry(now time.Time) time.Duration {
	wait := firstRetry
	for range op.attempts - 1 {
		wait = min(2*wait, longestRetry)
	}
	switch {
	case op.hasNoRoom():
		wait = min(wait, noRoomRetry)
	case op.refused():
		wait = refusedRetry
	}
	return op.ended.Add(wait).Sub(now)
}

// transientAttempts is the number of attempts after which a transient error counts as a failure.
const transientAttempts = 3

// transient reports whether an operation failed because of the network or the API server, and has attempts left. Such an operation is
// retried instead of rolled back.
func (op *operation) transient() bool {
	if op == nil || op.running || op.err == nil || op.attempts >= transientAttempts {
		return false
	}
	return helm.IsTransient(op.err)
}
