package home

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// mostUnadmitted is the maximum amount by which rejected Environments and dry runs raise the ResourceQuota. Without this limit, an owner
// could raise the quota indefinitely by inventing user names. Expired Environments need no such limit, because each of them first counts
// as another kind of Environment for at least a day.
const mostUnadmitted = 200

// unadmitted counts the Environments that admission has evaluated and that have no grant.
//
// The ResourceQuota has a single count for the whole tenant. The quota is raised by the number of these Environments, so that they do not
// use up other users' quota.
type unadmitted struct {
	// byPerson counts the rejected Environments and dry runs of each user. The API server rejects further Environments from a member who
	// has too many of them.
	byPerson map[string]int
	// expired counts the expired Environments whose data is deleted. They count toward no limit.
	expired int64
}

func (e *external) countUnadmitted(ctx context.Context, h *v1alpha1.Home) (unadmitted, error) {
	l := &v1alpha1.PlacementList{}
	err := e.client.List(ctx, l, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{names.LabelTenant: h.Spec.ForProvider.Identity.Tenant})
	counts := unadmitted{byPerson: map[string]int{}}
	for i := range l.Items {
		switch p := &l.Items[i]; {
		case isExpiredWithoutData(p):
			counts.expired++
		case unadmittedPerson(p) != "":
			counts.byPerson[unadmittedPerson(p)]++
		}
	}
	return counts, errors.Wrap(err, "cannot list the tenant's Placements")
}

// isExpiredWithoutData reports whether a Placement has expired and lost its grant, which it keeps until its data is deleted.
func isExpiredWithoutData(p *v1alpha1.Placement) bool {
	seen := p.Status.AtProvider
	return !meta.WasDeleted(p) && seen.Grant == nil && seen.Schedule.Is(steading.ScheduleExpired)
}

// unadmittedPerson returns the user of an unadmitted Placement, or "" for any other Placement.
func unadmittedPerson(p *v1alpha1.Placement) string {
	if seen := p.Status.AtProvider; meta.WasDeleted(p) || seen.DecidedGeneration == 0 || seen.Grant != nil {
		return ""
	}
	return p.Spec.ForProvider.Request.Person
}

func unadmittedChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Placement) bool {
		return unadmittedPerson(before) != unadmittedPerson(now) || isExpiredWithoutData(before) != isExpiredWithoutData(now)
	})
}

// extraQuota returns the amount by which the unadmitted claims raise the quota.
func (u unadmitted) extraQuota() int64 {
	var sum int64
	for _, n := range u.byPerson {
		sum += int64(n)
	}
	return min(sum, mostUnadmitted) + u.expired
}

// overdrawn returns the value of [names.AnnotationOverdrawn]: the users with too many rejected claims and dry runs.
func (u unadmitted) overdrawn() string {
	people := slices.DeleteFunc(slices.Sorted(maps.Keys(u.byPerson)), func(person string) bool { return u.byPerson[person] < backstop })
	return strings.Join(people, "\n")
}
