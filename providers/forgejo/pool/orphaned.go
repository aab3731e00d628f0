package pool

import (
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
)

// orphaned returns the names of the runners that can no longer be queried, and whose server or scope the pool no longer uses. This happens,
// for example, after a rename or a change of the token's user. Such runners are deleted, because they can never get a result and would hold
// their slots forever. A busy runner is included only after its job timeout.
func orphaned(s State) []string {
	if s.Listing == nil {
		return nil // Delete nothing without a poll: the new server may not work either.
	}
	var names []string
	for n := range s.Instances {
		i := &s.Instances[n]
		if !hasResult(i) && i.DeletionTimestamp == nil && left(i, s) && syncFailing(i, s.Now) && (!hasJob(i) || overdue(i, s.Now)) {
			names = append(names, i.Name)
		}
	}
	return names
}

// left reports whether the pool now polls another server, scope or user than the runner's.
func left(i *forgejov1.RunnerInstance, s State) bool {
	r := i.Status.AtProvider.Registration
	return elsewhere(i, s.Settings.Forge()) || s.Listing.User != 0 && r != nil && r.OwnerID != 0 && r.OwnerID != s.Listing.User
}

// elsewhere reports whether a runner belongs to another server or scope.
func elsewhere(i *forgejov1.RunnerInstance, now steading.Forge) bool {
	return !serverpoll.Same(i.Spec.ForProvider.Config.Forge(), now)
}

// syncFailing reports whether a runner's reconciles have been failing for at least stuckTimeout.
func syncFailing(i *forgejov1.RunnerInstance, now time.Time) bool {
	c := i.GetCondition(xpv2.TypeSynced)
	return c.Status == corev1.ConditionFalse && now.Sub(c.LastTransitionTime.Time) >= stuckTimeout
}

// overdue reports whether a busy runner has exceeded its job timeout.
func overdue(i *forgejov1.RunnerInstance, now time.Time) bool {
	since := i.CreationTimestamp.Time
	if active := i.Status.AtProvider.ActiveTime; active != nil {
		since = active.Time
	}
	return now.Sub(since) >= lifetime(i)
}
