package edge

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// Setup adds the controllers of Edges and EdgeRemainders. The caller adds clusterSet to the manager.
func Setup(mgr manager.Manager, o framework.Options, clusterSet *clusterclient.Set) error {
	if err := mgr.GetFieldIndexer().IndexField(context.Background(), &v1alpha1.Edge{}, hostIndex, indexed); err != nil {
		return errors.Wrap(err, "cannot index Edges by their hosts")
	}
	addonWatch, err := newAddons(mgr, o)
	if err != nil {
		return err
	}
	if err := setupEdges(mgr, o, clusterSet, addonWatch); err != nil {
		return err
	}
	return setupRemainders(mgr, o, clusterSet, addonWatch)
}

func setupEdges(mgr manager.Manager, o framework.Options, clusterSet *clusterclient.Set, addonWatch *addons) error {
	// connect does not contact the environment's cluster, so that Observe can report an outage in the status.
	connect := func(context.Context, *v1alpha1.Edge) (framework.External[*v1alpha1.Edge], error) {
		return &external{o: o, control: mgr.GetClient(), system: mgr.GetAPIReader(), cache: mgr.GetCache(), addons: addonWatch, reach: newNamespaceLookup(clusterSet)}, nil
	}
	w := enqueuer{cache: mgr.GetCache()}
	watches := []source.Source{
		framework.Watch(mgr, &v1alpha1.Edge{}, w.rivals, hostsChanged()),
		framework.Watch(mgr, &v1alpha1.Release{}, framework.ToEnvironment, servicesMayChange()),
		framework.Watch(mgr, &v1alpha1.Placement{}, w.gated, powerChanged()),
		framework.Watch(mgr, &v1alpha1.Release{}, w.gated, progressChanged()),
		framework.Watch(mgr, &v1alpha1.Task{}, framework.ToEnvironment, predicate.Or(framework.Gone(), holdChanged())),
		clusterSet.Subscribe(clusterclient.GateTable(), w.table),
		clusterSet.Subscribe(clusterclient.GateDeployment(), w.gate),
		addonWatch.Subscribe(w.addons),
		clusterSet.Subscribe(&networkingv1.NetworkPolicy{}, w.route),
		clusterSet.Subscribe(&corev1.Namespace{}, w.namespace),
		clusterSet.Subscribe(&corev1.ServiceAccount{}, w.account),
		clusterSet.Subscribe(&networkingv1.Ingress{}, w.ingress),
		clusterSet.Subscribe(clusterclient.HTTPRoute(), w.route),
	}
	// Poll unready Edges slowly. Such an Edge may wait indefinitely, and the objects that it waits for are watched anyway. Each poll sends
	// requests to both the control plane and the environment's cluster.
	o.Poll.NotReady = max(o.Poll.NotReady, time.Minute)
	return framework.Managed[*v1alpha1.Edge]{Claim: claimOf, Connect: connect, Watches: watches, Share: clusterclient.ByTenant(clusterOf)}.Setup(mgr, o)
}

func setupRemainders(mgr manager.Manager, o framework.Options, clusterSet *clusterclient.Set, addonWatch *addons) error {
	const name = "edgeremainder"
	t := &remainderReconciler{
		cleaner: cleaner{control: mgr.GetClient(), system: mgr.GetAPIReader(), reach: newNamespaceLookup(clusterSet)},
		cache:   mgr.GetCache(),
		claims:  o.Claims,
		clock:   o.Clock,
		backoff: o.Deletion,
		log:     o.Log.WithValues("controller", name),
	}
	w := enqueuer{cache: mgr.GetCache()}
	watches := []source.Source{addonWatch.Subscribe(w.remaindersOfObject), clusterSet.Subscribe(&corev1.Namespace{}, w.remaindersOfNamespace)}
	return framework.Controller[*v1alpha1.EdgeRemainder]{Name: name, Watches: watches, Reconciler: t}.Setup(mgr, o)
}

// hostsChanged selects the Edge events after which a host may have become free or taken.
func hostsChanged() predicate.Predicate {
	return predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, ok1 := e.ObjectOld.(*v1alpha1.Edge)
			after, ok2 := e.ObjectNew.(*v1alpha1.Edge)
			return ok1 && ok2 && (!slices.Equal(indexed(before), indexed(after)) || !slices.Equal(before.Status.AtProvider.Hosts, after.Status.AtProvider.Hosts))
		},
	}
}

// servicesMayChange selects the Release events after which the environment's Services may have changed. Services themselves are not
// watched.
func servicesMayChange() predicate.Predicate {
	return predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool {
			before, ok1 := e.ObjectOld.(*v1alpha1.Release)
			after, ok2 := e.ObjectNew.(*v1alpha1.Release)
			if !ok1 || !ok2 {
				return false
			}
			was, is := before.Status.AtProvider, after.Status.AtProvider
			return was.State != is.State || was.Revision != is.Revision || framework.Behind(before) && !framework.Behind(after)
		},
	}
}

// An enqueuer maps watch events to the Edges and remainders that they affect.
type enqueuer struct{ cache client.Reader }

func requests(edges []v1alpha1.Edge) []reconcile.Request {
	out := make([]reconcile.Request, 0, len(edges))
	for i := range edges {
		out = append(out, framework.Requests(edges[i].Name)...)
	}
	return out
}

func (w enqueuer) all(ctx context.Context, _ client.Object) []reconcile.Request {
	l := &v1alpha1.EdgeList{}
	if err := w.cache.List(ctx, l, client.InNamespace(names.SystemNamespace)); err != nil {
		return nil
	}
	return requests(l.Items)
}

// rivals enqueues the other Edges that compete for the hosts or the domain of a changed Edge.
func (w enqueuer) rivals(ctx context.Context, obj client.Object) []reconcile.Request {
	e, ok := obj.(*v1alpha1.Edge)
	if !ok {
		return nil
	}
	edges, err := sharing(ctx, w.cache, conflictKeys(e))
	if err != nil {
		return nil
	}
	var out []reconcile.Request
	for i := range edges {
		if edges[i].Name != obj.GetName() {
			out = append(out, framework.Requests(edges[i].Name)...)
		}
	}
	return out
}

func (w enqueuer) addons(ctx context.Context, obj client.Object) []reconcile.Request {
	if name, ok := environmentOf(obj); ok {
		return framework.Requests(name)
	}
	return w.all(ctx, obj)
}

func (w enqueuer) namespace(cluster string, obj client.Object) []reconcile.Request {
	if obj.GetName() == names.GateNamespace {
		return w.gate(cluster, obj)
	}
	return framework.Requests(obj.GetName())
}

func (w enqueuer) account(_ string, obj client.Object) []reconcile.Request {
	if obj.GetName() != names.Deployer {
		return nil
	}
	return framework.Requests(obj.GetNamespace())
}

func (w enqueuer) route(_ string, obj client.Object) []reconcile.Request {
	if obj.GetNamespace() == names.GateNamespace {
		return framework.ToEnvironment(context.Background(), obj)
	}
	return framework.Requests(obj.GetNamespace())
}

// ingress enqueues the Edge of an Ingress's namespace, and the Edges that request its hosts.
func (w enqueuer) ingress(cluster string, obj client.Object) []reconcile.Request {
	out := w.route(cluster, obj)
	i, ok := obj.(*networkingv1.Ingress)
	if !ok {
		return out
	}
	var hosts []string
	for _, r := range i.Spec.Rules {
		hosts = append(hosts, r.Host)
	}
	edges, err := sharing(context.Background(), w.cache, hosts)
	if err != nil {
		return out
	}
	return append(out, requests(edges)...)
}

func (w enqueuer) remaindersOfObject(ctx context.Context, obj client.Object) []reconcile.Request {
	name, one := environmentOf(obj)
	return w.remaindersOf(ctx, func(r *v1alpha1.EdgeRemainder) bool {
		return !one || names.Environment(r.Spec.Identity.Tenant, r.Spec.Identity.Environment) == name
	})
}

func (w enqueuer) remaindersOfNamespace(_ string, obj client.Object) []reconcile.Request {
	return w.remaindersOf(context.Background(), func(r *v1alpha1.EdgeRemainder) bool { return r.Spec.Namespace == obj.GetName() })
}

func (w enqueuer) remaindersOf(ctx context.Context, which func(*v1alpha1.EdgeRemainder) bool) []reconcile.Request {
	l := &v1alpha1.EdgeRemainderList{}
	if err := w.cache.List(ctx, l, client.InNamespace(names.SystemNamespace)); err != nil {
		return nil
	}
	var out []reconcile.Request
	for i := range l.Items {
		if which(&l.Items[i]) {
			out = append(out, framework.Requests(l.Items[i].Name)...)
		}
	}
	return out
}

func clusterOf(mg *v1alpha1.Edge) string {
	return clusterclient.NameOf(mg.Spec.ForProvider.Identity.Tenant, mg.Spec.ForProvider.Context)
}

func claimOf(mg *v1alpha1.Edge) framework.Claim {
	return framework.EnvironmentClaim(mg.Spec.ForProvider.Claim)
}
