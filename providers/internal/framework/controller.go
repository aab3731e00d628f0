package framework

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// firstRetry and lastRetry are the bounds of the backoff after a failed reconcile. Crossplane's default is not used, because it starts at
// one second, and each write conflict would add that second to an environment's startup time.
const (
	firstRetry = 100 * time.Millisecond
	lastRetry  = time.Minute
)

// A Controller runs a reconciler for the objects of one kind. An object is reconciled when its spec or metadata changes, when a provider
// config changes, and when one of Watches enqueues it. A change to only its status does not trigger a reconcile.
type Controller[T client.Object] struct {
	// Name is the controller's name in logs and metrics.
	Name string
	// Claim returns the claim that an object serves. It is nil if the kind serves no claims.
	Claim func(T) Claim
	// If ByTenant is true, each request names the tenant from an object's tenant label instead of the object itself.
	ByTenant bool
	// Watches enqueue further requests.
	Watches []source.Source
	// Reconciler is the reconciler to run.
	Reconciler reconcile.Reconciler
}

// Setup adds the controller to the manager.
func (c Controller[T]) Setup(mgr manager.Manager, o Options) error {
	return c.setup(mgr, o, kindOf(mgr.GetClient(), empty[T]()))
}

func (c Controller[T]) setup(mgr manager.Manager, o Options, kind schema.GroupVersionKind) error {
	kube, own := mgr.GetClient(), itself
	if c.ByTenant {
		own = ToTenant
	}
	all := func(ctx context.Context, _ client.Object) (requests []reconcile.Request) {
		objects, _ := list[T](ctx, kube, kind, client.UnsafeDisableDeepCopy) // Ignore the error: the cache fails only when the manager stops.
		for _, obj := range objects {
			requests = append(requests, own(ctx, obj)...)
		}
		return requests
	}
	b := builder.ControllerManagedBy(mgr).Named(c.Name).WithOptions(controller.Options{
		MaxConcurrentReconciles: o.MaxReconciles,
		RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstRetry, lastRetry),
	})
	b.WatchesRawSource(Watch(mgr, create[T](kube, kind), own, predicate.Or(resource.DesiredStateChanged(), Gone())))
	b.WatchesRawSource(o.definitions.Changes(all))
	for _, config := range []string{configKind, clusterConfigKind} {
		b.WatchesRawSource(Watch(mgr, create[client.Object](kube, kind.GroupVersion().WithKind(config)), all, predicate.GenerationChangedPredicate{}))
	}
	for _, w := range c.Watches {
		b.WatchesRawSource(w)
	}
	return errors.Wrapf(b.Complete(gate[T]{Controller: c, o: o, client: kube, kind: kind}), "cannot set up the controller %s", c.Name)
}
