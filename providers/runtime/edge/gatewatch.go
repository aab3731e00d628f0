package edge

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

func usesGate(e *v1alpha1.Edge) bool {
	return e.Spec.ForProvider.Gate != nil || e.Status.AtProvider.Gate != nil
}

// gated enqueues the Edge of an object's environment, if that Edge uses the gate.
func (w enqueuer) gated(ctx context.Context, obj client.Object) []reconcile.Request {
	return slices.DeleteFunc(framework.ToEnvironment(ctx, obj), func(r reconcile.Request) bool {
		e := &v1alpha1.Edge{}
		return w.cache.Get(ctx, r.NamespacedName, e) != nil || !usesGate(e)
	})
}

// gate enqueues the Edges that use a cluster's gate.
func (w enqueuer) gate(cluster string, _ client.Object) []reconcile.Request {
	l := &v1alpha1.EdgeList{}
	if err := w.cache.List(context.Background(), l, client.InNamespace(names.SystemNamespace)); err != nil {
		return nil
	}
	return requests(slices.DeleteFunc(l.Items, func(e v1alpha1.Edge) bool { return clusterOf(&e) != cluster || !usesGate(&e) }))
}

func (w enqueuer) table(_ string, obj client.Object) []reconcile.Request {
	return framework.Requests(obj.GetName())
}

// powerChanged selects the Placement changes that affect the gate's configuration.
func powerChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Placement) bool {
		was, is := before.Status.AtProvider, now.Status.AtProvider
		return before.Spec.ForProvider.Request.Stopped != now.Spec.ForProvider.Request.Stopped ||
			!equality.Semantic.DeepEqual(was.Schedule, is.Schedule) || !equality.Semantic.DeepEqual(was.Tenant, is.Tenant)
	})
}

// progressChanged selects the Release changes that affect the gate's configuration, in addition to those of [servicesMayChange].
func progressChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Release) bool {
		was, is := before.Status.AtProvider, now.Status.AtProvider
		return before.Generation != now.Generation || was.Reason != is.Reason || !equality.Semantic.DeepEqual(was.Deployed, is.Deployed)
	})
}

// holdChanged selects the updates of a Task object at which a pause of the environment or a restore begins or ends.
func holdChanged() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Task) bool {
		return gateconfig.Restore(before) != gateconfig.Restore(now) || !before.Status.AtProvider.PausedAt.Equal(now.Status.AtProvider.PausedAt)
	})
}
