package placement

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// releases returns the tenant's Releases, keyed by composite UID. The Releases are the cache's own objects and must not be modified.
func (p *reconciliation) releases(ctx context.Context) (map[types.UID][]*v1alpha1.Release, error) {
	l := &v1alpha1.ReleaseList{}
	err := p.client.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: p.tenant}, client.UnsafeDisableDeepCopy)
	all := map[types.UID][]*v1alpha1.Release{}
	for i := range l.Items {
		uid := l.Items[i].Spec.ForProvider.Identity.UID
		all[uid] = append(all[uid], &l.Items[i])
	}
	return all, errors.Wrapf(err, "cannot list the Releases of tenant %s", p.tenant)
}

// observe copies the Releases' status into the applicant and evaluates its schedule. The parameter gated is the environment's Edge if it
// uses the gate, and nil otherwise.
func (p *reconciliation) observe(a *admission.Applicant, pl *v1alpha1.Placement, claim metav1.Object, releases []*v1alpha1.Release, gated *v1alpha1.Edge) {
	t := admission.Timetable{
		Request: a.Request, Policy: p.state.PolicyFor(a.Request), Before: pl.Status.AtProvider.Schedule, Disposable: disposable.ByMetadata(claim, a.Request.Builder),
		Changed: pl.Generation != pl.Status.AtProvider.DecidedGeneration, Created: pl.CreationTimestamp.Time, Now: p.clock.Now(),
		Protected: isProtected(claim),
	}
	if gated != nil {
		t.Gate = *gated.Spec.ForProvider.Gate
		if v := gated.Status.AtProvider.LastVisit; v != nil {
			t.Visited = v.SeenAt.Time
		}
	}
	a.Down = len(releases) > 0 || halted(p.workloads[pl.Spec.ForProvider.Identity.UID])
	a.Resting = len(releases) > 0
	for _, r := range releases {
		a.Down, a.Resting = a.Down && down(r), a.Resting && resting(r)
		a.StopRefused = a.StopRefused || stopRefused(r)
		if w := r.Status.AtProvider.Workspace; w != nil {
			a.Seen, t.Idle = *w.DeepCopy(), idle(r)
		}
	}
	a.Queued = t.Queued()
	if a.Leaving || a.Paused || p.home == nil {
		a.Schedule = t.Before.DeepCopy()
		return
	}
	if a.Placed() || !admission.IsRecord(a.Request) {
		schedule, next := t.Decide()
		a.Schedule, p.next = schedule, admission.Earliest(p.next, next)
	}
}

// down reports whether both the spec and the status of a Release are stopped.
func down(r *v1alpha1.Release) bool {
	return r.Spec.ForProvider.Power == steading.PowerStopped && current(r)
}

// resting reports whether a Release's spec is stopped, and it is either not deployed or deployed as stopped.
func resting(r *v1alpha1.Release) bool {
	d := r.Status.AtProvider.Deployed
	return r.Spec.ForProvider.Power == steading.PowerStopped && (d == nil || d.Power == steading.PowerStopped)
}

// stopRefused reports whether the runtime's Release is still running, because its chart is refused.
func stopRefused(r *v1alpha1.Release) bool {
	p := r.Spec.ForProvider
	return p.Component == nil && p.Power == steading.PowerStopped && !resting(r) && r.Status.AtProvider.Reason == string(steading.ReasonChartRefused)
}

// idle reports whether a Release is running and has been unused for its idle period.
func idle(r *v1alpha1.Release) bool {
	w := r.Status.AtProvider.Workspace
	return w != nil && w.Idle && r.Spec.ForProvider.Power == steading.PowerRunning
}

func current(r *v1alpha1.Release) bool {
	o := r.Status.AtProvider
	return o.State == v1alpha1.ReleaseDeployed && o.Deployed != nil && o.Deployed.Power == r.Spec.ForProvider.Power
}

// stoppedOrIdle selects a Release that has stopped, cannot stop, or has become idle.
func stoppedOrIdle() predicate.Predicate {
	p := framework.Changed(func(before, now *v1alpha1.Release) bool {
		return down(now) && !down(before) || resting(now) && !resting(before) || stopRefused(now) && !stopRefused(before) || idle(now) && !idle(before)
	})
	p.CreateFunc = func(event.CreateEvent) bool { return false }
	return p
}
