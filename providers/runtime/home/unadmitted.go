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
	"github.com/steading-dev/steading/providers/internal/kit"
)

// mostUnadmitted bounds what unadmitted claims add to the quota. An owner could otherwise raise it without end, by inventing people.
const mostUnadmitted = 200

// unadmitted counts, by person, the claims that admission has seen and that hold nothing: refused, planned and expired ones.
//
// The quota has one count for the whole tenant, so it grows by these claims, and they use up nobody else's room. In turn, the API server
// refuses further claims to a member who has too many.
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

// unadmittedPerson returns the person of a Placement that counts, or "".
func unadmittedPerson(p *v1alpha1.Placement) string {
	if seen := p.Status.AtProvider; meta.WasDeleted(p) || seen.DecidedGeneration == 0 || seen.Grant != nil {
		return ""
	}
	return p.Spec.ForProvider.Request.Person
}

func unadmittedChanged() predicate.Predicate {
	return kit.Changed(func(before, now *v1alpha1.Placement) bool { return unadmittedPerson(before) != unadmittedPerson(now) })
}

// room is what the claims add to the quota.
func (u unadmitted) room() int64 {
	var sum int64
	for _, n := range u {
		sum += int64(n)
	}
	return min(sum, mostUnadmitted)
}

// overdrawn is the value of [names.AnnotationOverdrawn].
func (u unadmitted) overdrawn() string {
	people := slices.DeleteFunc(slices.Sorted(maps.Keys(u)), func(person string) bool { return u[person] < backstop })
	return strings.Join(people, "\n")
}
