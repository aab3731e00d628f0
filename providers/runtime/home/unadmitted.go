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
	"github.com/steading-dev/steading/providers/internal/framework"
)

// mostUnadmitted is the maximum amount by which unadmitted Environments raise the ResourceQuota. Without this limit, an owner could raise
// the quota indefinitely by inventing user names.
const mostUnadmitted = 200

// unadmitted counts, by user, the Environments that admission has evaluated and that have no grant: rejected environments, dry runs and
// expired environments.
//
// The ResourceQuota has a single count for the whole tenant. The quota is raised by the number of these Environments, so that they do not
// use up other users' quota. To compensate, the API server rejects further Environments from a member who has too many unadmitted ones.
type unadmitted map[string]int

func (e *external) countUnadmitted(ctx context.Context, h *v1alpha1.Home) (unadmitted, error) {
	l := &v1alpha1.PlacementList{}
	err := e.client.List(ctx, l, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy,
		client.MatchingLabels{names.LabelTenant: h.Spec.ForProvider.Identity.Tenant})
	counts := unadmitted{}
	for i := range l.Items {
		if person := unadmittedPerson(&l.Items[i]); person != "" {
			counts[person]++
		}
	}
	return counts, errors.Wrap(err, "cannot list the tenant's Placements")
}

// unadmittedPerson returns the user of an unadmitted Placement, or "" for any other Placement.
func unadmittedPerson(p *v1alpha1.Placement) string {
	if seen := p.Status.AtProvider; meta.WasDeleted(p) || seen.DecidedGeneration == 0 || seen.Grant != nil {
		return ""
	}
	return p.Spec.ForProvider.Request.Person
}

func unadmittedChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Placement) bool { return unadmittedPerson(before) != unadmittedPerson(now) })
}

// extraQuota returns the amount by which the unadmitted claims raise the quota.
func (u unadmitted) extraQuota() int64 {
	var sum int64
	for _, n := range u {
		sum += int64(n)
	}
	return min(sum, mostUnadmitted)
}

// overdrawn returns the value of [names.AnnotationOverdrawn]: the users with too many unadmitted claims.
func (u unadmitted) overdrawn() string {
	people := slices.DeleteFunc(slices.Sorted(maps.Keys(u)), func(person string) bool { return u[person] < backstop })
	return strings.Join(people, "\n")
}
