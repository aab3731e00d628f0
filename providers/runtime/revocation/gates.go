package revocation

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

const (
	// gateRetry is the longest delay before a failed write of the session list is repeated. It is short enough, because a gate accepts a
	// new session for 30 seconds without finding it in the list.
	gateRetry   = 10 * time.Second
	gateTimeout = 20 * time.Second
)

// setupGates adds the controller that writes the list of valid sessions to each gate. Its reconcile requests are the names of clusters.
func setupGates(mgr manager.Manager, o framework.Options, set *clusterclient.Set) error {
	r := &originPublisher{client: mgr.GetClient(), uncached: mgr.GetAPIReader(), clock: o.Clock}
	r.cluster = func(ctx context.Context, name string) (client.Client, error) {
		c, err := set.Get(ctx, name)
		if err != nil {
			return nil, err
		}
		return c.Client, nil
	}
	all := func(ctx context.Context, _ client.Object) []reconcile.Request {
		clusters, _ := r.clustersWithLogin(ctx) // Ignore the error: the cache fails only when the manager stops.
		return framework.Requests(clusters...)
	}
	ofEdge := func(_ context.Context, obj client.Object) []reconcile.Request {
		if e, ok := obj.(*v1alpha1.Edge); ok {
			return framework.Requests(loginCluster(e))
		}
		return nil
	}
	named := func(name string) func(string, client.Object) []reconcile.Request {
		return func(cluster string, obj client.Object) []reconcile.Request {
			if obj.GetName() != name {
				return nil
			}
			return framework.Requests(cluster)
		}
	}
	originsChanged := predicate.Funcs{UpdateFunc: framework.Changed(func(before, now *v1alpha1.Account) bool {
		return !slices.Equal(credentialcheck.Origins(before, o.Clock.Now()), credentialcheck.Origins(now, o.Clock.Now()))
	}).UpdateFunc}
	return builder.ControllerManagedBy(mgr).Named("gateorigins").
		WithOptions(controller.Options{
			MaxConcurrentReconciles: o.MaxReconciles,
			RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](100*time.Millisecond, gateRetry),
		}).
		WatchesRawSource(framework.Watch(mgr, &v1alpha1.Account{}, all, originsChanged)).
		WatchesRawSource(framework.Watch(mgr, &v1alpha1.Edge{}, ofEdge, predicate.GenerationChangedPredicate{})).
		WatchesRawSource(set.Subscribe(clusterclient.GateTable(), named(names.GateOrigins))).
		WatchesRawSource(set.Subscribe(clusterclient.GateDeployment(), named(names.Gate))).
		Complete(r)
}

// An originPublisher writes the list of valid sessions and Accounts to the gate of a cluster. One list serves all environments on that
// cluster, so a sign-in causes one write for each cluster.
type originPublisher struct {
	client   client.Client
	uncached client.Reader
	clock    clock.PassiveClock
	cluster  func(ctx context.Context, name string) (client.Client, error)
}

// Reconcile updates one cluster's list, and runs again when a session or an Account expires.
func (r *originPublisher) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, gateTimeout)
	defer cancel()
	clusters, err := r.clustersWithLogin(ctx)
	if err != nil || !slices.Contains(clusters, req.Name) {
		return reconcile.Result{}, err
	}
	now := r.clock.Now()
	accounts, err := listAccounts(ctx, r.client, now)
	if err != nil {
		return reconcile.Result{}, err
	}
	var (
		origins []string
		next    time.Duration
	)
	for _, a := range accounts {
		origins = append(origins, credentialcheck.Origins(a, now)...)
		next = credentialcheck.Sooner(next, credentialcheck.NextExpiry(a, now))
	}
	err = r.publish(ctx, req.Name, route.EncodeOrigins(origins))
	// Retry without returning an error. The Edge already reports a cluster that is unreachable, or that has no gate yet.
	if errors.As(err, new(*clusterclient.UnreachableError)) || kerrors.IsNotFound(err) {
		return reconcile.Result{RequeueAfter: gateRetry}, nil
	}
	if err != nil {
		return reconcile.Result{}, errors.Wrapf(err, "cannot write the valid sessions to the auth proxy of cluster %s", req.Name)
	}
	return reconcile.Result{RequeueAfter: next}, nil
}

func (r *originPublisher) publish(ctx context.Context, cluster, origins string) error {
	c, err := r.cluster(ctx, cluster)
	if err != nil {
		return err
	}
	have := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: names.GateOrigins}}
	err = c.Get(ctx, client.ObjectKeyFromObject(have), have)
	missing := kerrors.IsNotFound(err)
	if client.IgnoreNotFound(err) != nil || missing && origins == "" { // A platform without Accounts needs no list.
		return client.IgnoreNotFound(err)
	}
	// Several platforms can share a gate, so each platform has its own ConfigMap entry, keyed by the UID of its system namespace.
	platform := &corev1.Namespace{}
	if err := r.uncached.Get(ctx, client.ObjectKey{Name: names.SystemNamespace}, platform); err != nil {
		return err
	}
	want := have.DeepCopy()
	want.Data = map[string]string{string(platform.UID): origins}
	switch {
	case missing:
		return c.Create(ctx, want)
	case have.Data[string(platform.UID)] == origins:
		return nil
	}
	have.Data = nil // Clear the data, so that the patch leaves other platforms' entries unchanged.
	return c.Patch(ctx, want, client.MergeFrom(have))
}

// clustersWithLogin returns the clusters on which an environment's URL requires sign-in.
func (r *originPublisher) clustersWithLogin(ctx context.Context) (clusters []string, _ error) {
	edges := &v1alpha1.EdgeList{}
	if err := r.client.List(ctx, edges, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, errors.Wrap(err, "cannot list the Edges")
	}
	for i := range edges.Items {
		if name := loginCluster(&edges.Items[i]); name != "" && !slices.Contains(clusters, name) {
			clusters = append(clusters, name)
		}
	}
	return clusters, nil
}

// loginCluster returns the cluster of an Edge that requires sign-in, or "".
func loginCluster(e *v1alpha1.Edge) string {
	p := e.Spec.ForProvider
	if !p.Gate.NeedsLogin() {
		return ""
	}
	return clusterclient.NameOf(p.Identity.Tenant, p.Context)
}
