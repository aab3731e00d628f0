package pool

import (
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

// stuckTimeout is how long a runner that has a result but is not released still occupies its slot. The limit is needed because a dead node
// never reports that the runner has stopped.
const stuckTimeout = 5 * time.Minute

// offlineTimeout is how long a runner may be offline before it counts as lost.
const offlineTimeout = 5 * time.Minute

// longestCreation is the longest time that creating a runner is assumed to take. It is twice the deadline of the reconcile that creates the
// runner.
const longestCreation = 2 * time.Minute

// hasResult reports whether a runner has a final result.
func hasResult(i *forgejov1.RunnerInstance) bool {
	p := i.Status.AtProvider.Phase
	return p == forgejov1.RunnerCompleted || p == forgejov1.RunnerFailed
}

// live reports whether a runner holds a slot.
func live(i *forgejov1.RunnerInstance, now time.Time) bool {
	o := i.Status.AtProvider
	if !hasResult(i) {
		return true
	}
	return !o.Released && o.CompletionTime != nil && now.Sub(o.CompletionTime.Time) < stuckTimeout
}

// lifetime returns a runner's jobTimeoutSeconds, which limits its wait for a job, and separately the job itself.
func lifetime(i *forgejov1.RunnerInstance) time.Duration {
	return time.Duration(i.Spec.ForProvider.Config.JobTimeoutSeconds) * time.Second
}

// hasJob reports whether a runner without a result was ever seen active. Such a runner will not take a second job.
func hasJob(i *forgejov1.RunnerInstance) bool {
	o := i.Status.AtProvider
	return !hasResult(i) && (o.ActiveTime != nil || o.State == forgejov1.StateActive)
}

// elsewhere reports whether a runner belongs to another server or scope.
func elsewhere(i *forgejov1.RunnerInstance, now steading.Forge) bool {
	return !serverpoll.Same(i.Spec.ForProvider.Config.Forge(), now)
}

// left reports whether the pool now polls another server, scope or user than the runner's.
func left(i *forgejov1.RunnerInstance, s State) bool {
	r := i.Status.AtProvider.Registration
	otherUser := s.Listing != nil && s.Listing.User != 0 && r != nil && r.OwnerID != 0 && r.OwnerID != s.Listing.User
	return otherUser || elsewhere(i, s.Settings.Forge())
}

// A snapshot is the runners' state at one poll, completed by reads of unlisted registrations.
type snapshot struct {
	// of holds the server and scope that were polled.
	of      steading.Forge
	began   time.Time
	runners map[int64]api.Runner
	gone    map[int64]bool
	offline map[int64]time.Time
}

// listed finds a runner's registration in the listing. An ID from another server or scope never matches.
func (s snapshot) listed(i *forgejov1.RunnerInstance) (r api.Runner, registered, ok bool) {
	reg := i.Status.AtProvider.Registration
	if reg == nil || elsewhere(i, s.of) {
		return api.Runner{}, reg != nil, false
	}
	r, ok = s.runners[reg.ID]
	return r, true, ok
}

// busy reports whether the runner's status or the listing shows that it has a job.
func (s snapshot) busy(i *forgejov1.RunnerInstance) bool {
	r, _, ok := s.listed(i)
	return hasJob(i) || !hasResult(i) && ok && r.Status == api.RunnerActive
}

// available reports whether a runner could take one of the listed jobs when the poll began. Later events are ignored, because a job that
// the runner has taken since then is still listed as waiting.
func (s snapshot) available(i *forgejov1.RunnerInstance) bool {
	o := i.Status.AtProvider
	if i.Spec.ForProvider.Drain || i.DeletionTimestamp != nil && !hasResult(i) || elsewhere(i, s.of) {
		return false
	}
	r, registered, ok := s.listed(i)
	switch {
	case hasResult(i) && (o.CompletionTime == nil || s.before(o.CompletionTime.Time)):
		return false
	case !registered:
		return !hasResult(i)
	case o.ActiveTime != nil && s.before(o.ActiveTime.Time):
		return false
	case ok:
		return r.Status != api.RunnerActive && !s.lost(i)
	case s.since(i):
		return true
	default:
		// The runner is not in the listing. Either the list missed it, or it has finished its job. Count it as available unless it is known
		// to be gone.
		return !hasResult(i) && !s.gone[o.Registration.ID]
	}
}

// idle reports whether a runner was listed as idle and has not been seen with a job since.
func (s snapshot) idle(i *forgejov1.RunnerInstance) bool {
	r, _, ok := s.listed(i)
	return ok && r.Status == api.RunnerIdle && !hasResult(i) && !s.busy(i) && i.Status.AtProvider.OnlineTime != nil
}

// lost reports whether a runner that was online has been offline for too long, as with a frozen machine or a cut-off node.
func (s snapshot) lost(i *forgejov1.RunnerInstance) bool {
	r, _, ok := s.listed(i)
	since, offline := s.offline[r.ID]
	return ok && offline && i.Status.AtProvider.OnlineTime != nil && s.began.Sub(since) >= offlineTimeout
}

// since reports whether a runner may have registered after the poll began, and so could take any listed job. A creation without a recorded
// end time is assumed to have lasted as long as possible.
func (s snapshot) since(i *forgejov1.RunnerInstance) bool {
	if meta.ExternalCreateIncomplete(i) {
		return !s.before(meta.GetExternalCreatePending(i).Add(longestCreation))
	}
	at := meta.GetExternalCreateSucceeded(i)
	if failed := meta.GetExternalCreateFailed(i); failed.After(at) {
		at = failed
	}
	return !at.IsZero() && !s.before(at)
}

// before reports whether t is before the start of the poll. It compares whole seconds, because t comes from a Kubernetes timestamp.
func (s snapshot) before(t time.Time) bool { return t.Before(s.began.Truncate(time.Second)) }

// unlisted returns the registrations of undecided runners that the poll should have listed but did not. Only reading each one
// shows whether it is gone.
func (s snapshot) unlisted(instances []forgejov1.RunnerInstance) []int64 {
	var ids []int64
	for n := range instances {
		i := &instances[n]
		if _, registered, ok := s.listed(i); registered && !ok && !hasResult(i) && !s.since(i) && !elsewhere(i, s.of) {
			ids = append(ids, i.Status.AtProvider.Registration.ID)
		}
	}
	return ids
}
