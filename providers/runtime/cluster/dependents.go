package cluster

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// dependents holds the names of the environments on a Cluster, and of their managed resources.
type dependents struct {
	// names lists the resources by kind and name.
	names framework.Standing
	// leaving lists the environments whose resources are being deleted, and staying lists the environments whose resources are not.
	staying, leaving framework.Standing
}

// dependents lists the Cluster's dependents, uncached.
func (e *external) dependents(ctx context.Context, mg *v1alpha1.Cluster) (dependents, error) {
	p := mg.Spec.ForProvider
	var found dependents
	for _, l := range []client.ObjectList{&v1alpha1.PlacementList{}, &v1alpha1.BoundaryList{}, &v1alpha1.ReleaseList{}, &v1alpha1.EdgeList{}} {
		err := e.reader.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: p.Identity.Tenant})
		if err != nil {
			return dependents{}, errors.Wrap(err, "cannot list the resources that use the context")
		}
		err = apimeta.EachListItem(l, func(o runtime.Object) error {
			found.add(o.(client.Object), p.Context) //nolint:forcetypeassert // The items are managed resources.
			return nil
		})
		if err != nil {
			return dependents{}, errors.Wrap(err, "cannot read the resources that use the context")
		}
	}
	slices.Sort(found.names)
	for _, s := range []*framework.Standing{&found.staying, &found.leaving} {
		slices.Sort(*s)
		*s = slices.Compact(*s)
	}
	return found, nil
}

func (d *dependents) add(o client.Object, context string) {
	at, kind := contextOf(o)
	if at != context {
		return
	}
	d.names = append(d.names, kind+" "+o.GetName())
	to := &d.leaving
	if o.GetDeletionTimestamp() == nil {
		to = &d.staying
	}
	*to = append(*to, o.GetLabels()[names.LabelEnvironment])
}

func contextOf(o client.Object) (context, kind string) {
	switch o := o.(type) {
	case *v1alpha1.Placement:
		if g := o.Status.AtProvider.Grant; g != nil {
			context = g.Context
		}
		return context, v1alpha1.PlacementKind
	case *v1alpha1.Boundary:
		return o.Spec.ForProvider.Context, v1alpha1.BoundaryKind
	case *v1alpha1.Release:
		return o.Spec.ForProvider.Context, v1alpha1.ReleaseKind
	case *v1alpha1.Edge:
		return o.Spec.ForProvider.Context, v1alpha1.EdgeKind
	}
	return "", ""
}

// toContext maps an object to the Cluster of the context that it is on.
func toContext(_ context.Context, o client.Object) []reconcile.Request {
	on, _ := contextOf(o)
	tenant := o.GetLabels()[names.LabelTenant]
	if on == "" || tenant == "" {
		return nil
	}
	return framework.Requests(names.Context(tenant, on))
}
