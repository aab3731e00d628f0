package pool

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/forgejo/serverpoll"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

const name = "pool"

// Options configures the Runner controller.
type Options struct {
	framework.Options
	// Servers polls the pools' servers. The caller adds it to the manager.
	Servers  *serverpoll.Servers
	Policies Policies
	Check    CheckFunc
	Try      TryFunc
	Kinds    Kinds
}

// Setup adds the controller of Runners to the manager.
func Setup(mgr manager.Manager, o Options) error {
	watcher, err := metadata.NewForConfig(mgr.GetConfig())
	if err != nil {
		return errors.Wrap(err, "cannot create a client that watches token Secrets")
	}
	if err := metrics.Registry.Register(o.Servers); err != nil {
		return errors.Wrap(err, "cannot register the metric of the last poll")
	}
	trigger := &framework.Trigger{}
	pools := newReconciler(mgr.GetClient(), mgr.GetAPIReader(), o)
	tokens := tenantrefs.NewWatches(watcher, func(runner string) {
		key := client.ObjectKey{Namespace: names.SystemNamespace, Name: runner}
		pools.memories.of(key).token.Store(true)
		trigger.Enqueue(runner)
	})
	pools.watches = tokens
	if err := mgr.Add(tokens); err != nil {
		return errors.Wrap(err, "cannot add the watches of token Secrets to the manager")
	}
	watches := []source.Source{
		trigger,
		o.Servers.Pools(),
		framework.Watch(mgr, &forgejov1.RunnerInstance{}, poolOf, concernsPool()),
		framework.Watch(mgr, framework.Metadata(corev1.SchemeGroupVersion.WithKind("Namespace")), poolsIn(mgr.GetClient()), predicate.LabelChangedPredicate{}),
		framework.Watch(mgr, definition(""), poolsThatNeed(mgr.GetClient(), o.Kinds)),
	}
	return framework.Controller[*forgejov1.Runner]{Name: name, Claim: claimOf, Watches: watches, Reconciler: pools}.Setup(mgr, o.Options)
}

func newReconciler(c client.Client, uncached client.Reader, o Options) *Reconciler {
	return &Reconciler{
		client: c, uncached: uncached, log: o.Log.WithValues("controller", name), clock: o.Clock, poll: o.Poll, report: o.Claims,
		rights:  tenantrefs.Permissions{Provider: names.ProviderForgejo, Client: c, Reader: uncached, Uncached: uncached, Claims: o.Claims},
		servers: o.Servers, policies: o.Policies, check: o.Check, try: o.Try, kinds: o.Kinds, assignments: NewAssignments(), memories: newMemories(),
	}
}

func poolOf(_ context.Context, o client.Object) []reconcile.Request {
	return framework.Requests(o.GetLabels()[names.LabelPool])
}

// concernsPool returns a predicate that passes the RunnerInstance events that can change a pool's runner counts.
func concernsPool() predicate.Predicate {
	return predicate.Funcs{
		CreateFunc: func(event.CreateEvent) bool { return false }, // The pool created the runner itself.
		UpdateFunc: func(e event.UpdateEvent) bool {
			a, ok := e.ObjectOld.(*forgejov1.RunnerInstance)
			b, isToo := e.ObjectNew.(*forgejov1.RunnerInstance)
			if !ok || !isToo {
				return false
			}
			x, y := a.Status.AtProvider, b.Status.AtProvider
			return x.Phase != y.Phase || x.State != y.State || x.Released != y.Released || (x.Child == nil) != (y.Child == nil) ||
				!equality.Semantic.DeepEqual(x.Registration, y.Registration) || (a.DeletionTimestamp == nil) != (b.DeletionTimestamp == nil)
		},
	}
}

// poolsIn maps a namespace to the pools whose runners run in it.
func poolsIn(c client.Client) handler.MapFunc {
	return framework.Matching(c, func(r *forgejov1.Runner, o client.Object) bool {
		return r.Spec.ForProvider.Settings.JobNamespace == o.GetName()
	})
}
