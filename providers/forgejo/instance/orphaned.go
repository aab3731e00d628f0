package instance

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

// A runner is orphaned if it cannot be queried, and its pool now polls another server, scope or user. Waiting for the server would then
// block the runner's slot forever.

// errMoved means that the registration was found through the pool's current settings, and that the failed step can be repeated.
var errMoved = errors.New("the runner's registration has moved")

// orphaned reports whether the runner is orphaned, given the error of a request about it. It returns errMoved if the pool's current scope
// has the runner's registration, as it does after a rename or a change of the server's URL.
func (e *external) orphaned(ctx context.Context, mg *v1alpha1.RunnerInstance, failure error) (bool, error) {
	now, err := e.polled(ctx, mg)
	switch {
	case now == nil:
		return false, err
	case serverpoll.Same(*now, e.forge(mg)):
		return errors.Is(failure, errOtherUser), nil
	case mg.Status.AtProvider.Registration == nil:
		return true, nil
	}
	s, err := e.servers.Session(ctx, *now, mg.Spec.ForProvider.Claim.Namespace)
	if err != nil {
		return false, err
	}
	// A "not found" response proves nothing here, because the registration may never have been in this scope.
	if r, err := s.Runner(ctx, mg.Status.AtProvider.Registration.ID); err == nil && isOwn(mg, r) {
		e.memory.moved = now
		return false, errMoved
	}
	return true, nil
}

// resultAfterFailure determines the result of a runner whose server could not be queried. It returns the failure unless the runner has
// moved, or is orphaned and has a result.
func (e *external) resultAfterFailure(ctx context.Context, mg *v1alpha1.RunnerInstance, failure error) (runnerResult, error) {
	orphaned, err := e.orphaned(ctx, mg, failure)
	orphanedFor := since(&e.memory.orphaned, orphaned, e.o.Clock.Now())
	switch {
	case errors.Is(err, errMoved):
		return e.determineResult(ctx, mg)
	case !orphaned:
		return runnerResult{}, errors.Join(failure, err)
	}
	if v := e.evidence(mg).withoutServer(orphanedFor); v.reason != "" {
		return v, nil
	}
	return runnerResult{}, failure
}

// withoutServer evaluates an orphaned runner. The runner may have taken a job at any time, so it counts as busy until it exits or the job
// timeout has passed.
func (s evidence) withoutServer(orphanedFor time.Duration) runnerResult {
	const unknown = " after the pool had changed its server or scope"
	switch {
	case s.over() && (s.child.Evicted != "" || s.child.Phase == runnerobjects.Missing):
		return s.evicted()
	case s.child.ExitedZero:
		return runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner finished" + unknown}
	case s.over() && s.active:
		return runnerResult{reason: v1alpha1.RunnerLost, message: explain("the runner exited during a job", s.ending())}
	case s.over():
		return runnerResult{reason: v1alpha1.Drained, message: explain("the runner exited"+unknown, s.ending())}
	case !s.online && !s.started():
		return runnerResult{reason: v1alpha1.Drained, message: "the pool no longer needed the runner"}
	case s.active && s.now.Sub(s.job) >= s.lifetime, !s.active && orphanedFor >= s.lifetime:
		return s.timedOut()
	default:
		return runnerResult{}
	}
}
