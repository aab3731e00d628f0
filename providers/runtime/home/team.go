package home

import (
	"context"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// teamOf returns the RoleBindings of members and viewers. RoleBindings with subjects are returned in wanted. RoleBindings without subjects
// are returned in empty, and should not exist.
func teamOf(h *v1alpha1.Home) (wanted, empty []client.Object) {
	p := h.Spec.ForProvider
	add := func(name, role string, subjects []steading.Subject) {
		at := metav1.ObjectMeta{Namespace: p.Namespace, Name: name}
		b := binding(at, rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role}, subjects)
		if len(subjects) == 0 {
			empty = append(empty, b)
		} else {
			wanted = append(wanted, b)
		}
	}
	add(names.Viewers, names.TenantViewerRole, p.Settings.Team())
	add(names.Members, names.TenantMemberRole, p.Settings.Members)
	return wanted, empty
}

// formerTeam returns deletions for the RoleBindings whose last subject was removed. It reads from the cache, so that a tenant without
// members or viewers causes no API request.
func (e *external) formerTeam(ctx context.Context, h *v1alpha1.Home) ([]ensure.Change, error) {
	_, empty := teamOf(h)
	return deletionsOf(ctx, e.client, h, empty)
}

// ofTeam selects every event of the members' and viewers' RoleBindings. A RoleBinding may reach the cache only after its last subject was
// removed from the Tenant, and must still be deleted then.
func ofTeam() predicate.Predicate {
	return predicate.NewPredicateFuncs(func(o client.Object) bool { return o.GetName() == names.Members || o.GetName() == names.Viewers })
}
