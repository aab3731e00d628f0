package placement

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// gatedEdges returns the tenant's Edges that use the gate, keyed by composite UID. The Edges are the cache's own objects and must not be
// modified.
func (p *reconciliation) gatedEdges(ctx context.Context) (map[types.UID]*v1alpha1.Edge, error) {
	l := &v1alpha1.EdgeList{}
	err := p.client.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: p.tenant}, client.UnsafeDisableDeepCopy)
	all := map[types.UID]*v1alpha1.Edge{}
	for i := range l.Items {
		if e := &l.Items[i]; e.Spec.ForProvider.Gate != nil {
			all[e.Spec.ForProvider.Identity.UID] = e
		}
	}
	return all, errors.Wrapf(err, "cannot list the Edges of tenant %s", p.tenant)
}

// visited selects an Edge whose gate has reported a request, or whose gate settings have changed.
func visited() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Edge) bool {
		return !equality.Semantic.DeepEqual(before.Status.AtProvider.LastVisit, now.Status.AtProvider.LastVisit) ||
			!equality.Semantic.DeepEqual(before.Spec.ForProvider.Gate, now.Spec.ForProvider.Gate)
	})
}
