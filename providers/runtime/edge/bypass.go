package edge

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// findLoginBypass returns a problem if a route or network policy in the namespace bypasses sign-in. An admission policy rejects new objects
// of this sort, and those that a chart created are removed at its next deployment. findLoginBypass finds the remaining cases: objects that
// were created manually before sign-in was required, or on a cluster without the admission policies.
func (e *external) findLoginBypass(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace) (*problem, error) {
	var doors []client.Object
	for _, kind := range []schema.GroupVersionKind{ingressKind, httpRouteKind} {
		if err := list(ctx, pl.deployer, kind, p.Namespace, nil, func(o client.Object) { doors = append(doors, o) }); err != nil {
			return nil, err
		}
	}
	policies := &networkingv1.NetworkPolicyList{}
	if err := pl.deployer.List(ctx, policies, client.InNamespace(p.Namespace)); err != nil {
		return nil, errors.Wrapf(err, "cannot list the network policies in namespace %s", p.Namespace)
	}
	for i := range policies.Items {
		o := &policies.Items[i]
		if slices.ContainsFunc(o.Spec.Ingress, func(r networkingv1.NetworkPolicyIngressRule) bool {
			return gateconfig.BypassesGate(p.Identity.Tenant, o.Name, r)
		}) {
			doors = append(doors, o)
		}
	}
	if len(doors) == 0 {
		return nil, nil //nolint:nilnil // Nil means that no problem was found.
	}
	releases, err := e.releases(ctx, p.Identity)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(doors, func(o client.Object) bool { return o.GetLabels()[names.LabelManagedBy] != managedInside })
	if i < 0 || slices.ContainsFunc(releases, redeploying) {
		e.RequeueAfter(grace)
		return exposing, nil
	}
	return problemf(steading.ReasonSideDoor, "%s allows traffic to bypass sign-in: delete it, or redeploy the component that created it", ensure.Describe(doors[i])), nil
}

// redeploying reports whether a Release is about to change its objects.
func redeploying(r v1alpha1.Release) bool {
	return r.Status.AtProvider.State == v1alpha1.ReleaseDeploying || r.GetCondition(xpv2.TypeReady).ObservedGeneration != r.Generation
}
