package boundary

import (
	"cmp"
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/pendingbackups"
)

// Setup adds the controller of Boundaries. The caller adds clusterSet to the manager.
func Setup(mgr ctrl.Manager, o framework.Options, clusterSet *clusterclient.Set) error {
	watcher, err := metadata.NewForConfig(mgr.GetConfig())
	if err != nil {
		return errors.Wrap(err, "cannot create a client that watches credentials")
	}
	trigger := &framework.Trigger{}
	secrets := tenantrefs.NewWatches(watcher, trigger.Enqueue)
	if err := mgr.Add(secrets); err != nil {
		return errors.Wrap(err, "cannot add the watches for the credentials of hosts")
	}
	c := &connector{
		credentials: hostCredentials{watches: secrets, permissions: tenantrefs.Permissions{
			Provider: names.ProviderRuntime, Client: mgr.GetClient(), Reader: mgr.GetClient(), Uncached: mgr.GetAPIReader(), Claims: o.Claims,
		}},
		o:          o,
		system:     mgr.GetAPIReader(),
		cache:      mgr.GetClient(),
		clusterSet: clusterSet,
	}
	watches := []source.Source{framework.Watch(mgr, &v1alpha1.Release{}, framework.ToEnvironment, framework.Gone()), tasks(mgr)}
	for _, made := range []client.Object{
		&corev1.Namespace{}, &corev1.ResourceQuota{}, &corev1.LimitRange{}, &corev1.ServiceAccount{},
		&networkingv1.NetworkPolicy{}, &rbacv1.RoleBinding{},
	} {
		watches = append(watches, clusterSet.Subscribe(made, boundaryOf))
	}
	watches = append(watches, clusterSet.Subscribe(&corev1.PersistentVolumeClaim{}, keptBy))
	watches = append(watches, clusterSet.Subscribe(&corev1.Pod{}, showsSidecars), clusterSet.Subscribe(&appsv1.ReplicaSet{}, showsSidecars))
	watches = append(watches, trigger, clusterSet.Subscribe(&corev1.Pod{}, proxied), clusterSet.Subscribe(&appsv1.Deployment{}, proxied))
	drains := draining(mgr.GetClient())
	watches = append(watches, clusterSet.Subscribe(&corev1.Pod{}, drains), clusterSet.Subscribe(&corev1.PersistentVolumeClaim{}, drains))
	return framework.Managed[*v1alpha1.Boundary]{
		Claim: claimOf, Connect: c.Connect, Watches: watches, Share: clusterclient.ByTenant(clusterOf), Spared: c.spared,
	}.Setup(mgr, o)
}

func (c *connector) spared(ctx context.Context, mg *v1alpha1.Boundary) (bool, error) {
	p := mg.Spec.ForProvider
	return pendingbackups.Environment{Cache: c.cache, Uncached: c.system, Identity: p.Identity, Claim: p.Claim}.SparesAndReports(ctx, mg, c.o.Claims)
}

// boundaryOf maps a namespace, or one of Steading's objects in it, to the Boundary of the same name. It ignores the objects of charts.
func boundaryOf(_ string, obj client.Object) []reconcile.Request {
	if obj.GetNamespace() != "" && !names.OfSteading(obj.GetName()) {
		return nil
	}
	return framework.Requests(cmp.Or(obj.GetNamespace(), obj.GetName()))
}

type connector struct {
	o           framework.Options
	system      client.Reader
	cache       client.Client
	clusterSet  *clusterclient.Set
	credentials hostCredentials
}

// Connect returns a client for the Boundary's cluster. During deletion it leaves connection errors to Observe, which reports them as
// blockers.
func (c *connector) Connect(ctx context.Context, mg *v1alpha1.Boundary) (framework.External[*v1alpha1.Boundary], error) {
	e := &external{o: c.o, system: c.system, configs: c.cache, credentials: c.credentials, dependents: framework.Dependents{
		Reader: c.system,
		Kinds:  []schema.GroupVersionKind{v1alpha1.GroupVersion.WithKind(v1alpha1.ReleaseKind)},
	}}
	t, err := c.clusterSet.Get(ctx, clusterOf(mg))
	if err != nil {
		if crossplane.WasDeleted(mg) || errors.Is(err, clusterclient.ErrNotYet) {
			return unreached{e, err}, nil
		}
		return nil, err
	}
	e.client, e.cache, e.metadata, e.mapper, e.deployer = t.Client, t.Cache, t.Metadata, t.Mapper, t.Deployer
	e.contents = contentsClientOf(t)
	e.proxyLog = egressproxy.LogOf(t.Pods)
	return e, e.readTask(ctx, c.cache, mg)
}

// unreached handles a Boundary whose cluster is not registered yet, or is unreachable during deletion.
type unreached struct {
	*external
	err error
}

// Observe waits for the cluster, or reports that it blocks the deletion.
func (u unreached) Observe(ctx context.Context, mg *v1alpha1.Boundary) (framework.State, error) {
	if errors.Is(u.err, clusterclient.ErrNotYet) {
		return framework.Unknown, nil
	}
	return u.unreachable(ctx, mg, u.err)
}

func clusterOf(mg *v1alpha1.Boundary) string {
	return clusterclient.NameOf(mg.Spec.ForProvider.Identity.Tenant, mg.Spec.ForProvider.Context)
}

func claimOf(mg *v1alpha1.Boundary) framework.Claim {
	return framework.EnvironmentClaim(mg.Spec.ForProvider.Claim)
}
