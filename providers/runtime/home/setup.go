package home

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// Outside lists the kinds that a Home creates and that are also cached for environments. This is only RoleBinding: an environment's
// RoleBindings give access to the objects that it references.
func Outside() []client.Object { return []client.Object{&rbacv1.RoleBinding{}} }

// OfTenants lists the kinds that a Home creates, other than those in [Outside].
func OfTenants() []client.Object {
	return []client.Object{&corev1.Namespace{}, &corev1.ResourceQuota{}, &rbacv1.Role{}, &networkingv1.NetworkPolicy{}}
}

// dependents returns the kinds of managed resources that a Home waits for: all those of its tenant.
func dependents() []client.Object {
	return []client.Object{&v1alpha1.Placement{}, &v1alpha1.Boundary{}, &v1alpha1.Release{}, &v1alpha1.Edge{}, &v1alpha1.Cluster{}}
}

var dependentKinds = []schema.GroupVersionKind{
	v1alpha1.GroupVersion.WithKind(v1alpha1.PlacementKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.BoundaryKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.ReleaseKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.EdgeKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.ClusterKind),
}

// Setup adds the controller of Homes to the manager.
func Setup(mgr manager.Manager, o framework.Options) error {
	m, err := metadata.NewForConfig(mgr.GetConfig())
	if err != nil {
		return errors.Wrap(err, "cannot create a client to list the remaining objects in namespaces")
	}
	c := &connector{
		client:     mgr.GetClient(),
		reader:     mgr.GetAPIReader(),
		claims:     o.Claims,
		dependents: framework.Dependents{Reader: mgr.GetAPIReader(), Kinds: dependentKinds, ByClaim: true},
		backoff:    o.Deletion,
		clock:      o.Clock,
		metadata:   m,
		mapper:     mgr.GetRESTMapper(),
	}
	var watches []source.Source
	for _, kind := range servedElsewhere {
		watches = append(watches, framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(kind)), homeOfClaim, framework.Gone()))
	}
	for _, obj := range slices.Concat(Outside(), OfTenants()) {
		watches = append(watches, framework.Watch(mgr, obj, framework.ToTenant, ofTenant(), predicate.Or(ensure.Drifted(), startsToCount(), ofTeam())))
	}
	for _, obj := range dependents() {
		watches = append(watches, framework.Watch(mgr, obj, framework.ToTenant, framework.Gone()))
	}
	watches = append(watches, framework.Watch(mgr, &v1alpha1.Placement{}, framework.ToTenant, unadmittedChanged()))
	return framework.Managed[*v1alpha1.Home]{Claim: claimOf, Connect: c.Connect, Watches: watches}.Setup(mgr, o)
}

// ofTenant selects objects that belong to a tenant but to none of its environments.
func ofTenant() predicate.Predicate {
	return predicate.NewPredicateFuncs(func(o client.Object) bool {
		_, environment := o.GetLabels()[names.LabelEnvironment]
		return !environment
	})
}

// startsToCount selects the update with which a quota begins to count claims.
func startsToCount() predicate.Predicate {
	return framework.Changed(func(before, now *corev1.ResourceQuota) bool { return counts(now) && !counts(before) })
}

// homeOfClaim maps a claim to the Home of its namespace.
func homeOfClaim(_ context.Context, o client.Object) []reconcile.Request {
	tenant, ok := names.TenantOf(o.GetNamespace())
	if !ok {
		return nil
	}
	return framework.Requests(names.Home(tenant))
}

func claimOf(h *v1alpha1.Home) framework.Claim {
	return framework.TenantClaim(h.Spec.ForProvider.Claim)
}
