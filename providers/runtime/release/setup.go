package release

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/metadata"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	runtimesource "sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egresspod"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
	"github.com/steading-dev/steading/providers/runtime/oci"
	"github.com/steading-dev/steading/providers/runtime/release/colocate"
	"github.com/steading-dev/steading/providers/runtime/release/exitedpods"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/trustbundle"
	"github.com/steading-dev/steading/providers/runtime/usage"
	"github.com/steading-dev/steading/providers/runtime/volumehealth"
)

// RollbackAfter is the default time for which an upgrade may fail before it is rolled back. It is long enough to tolerate a brief registry
// outage, or a container that crashes while its dependency starts.
const RollbackAfter = time.Minute

// Options holds the options of the Release controller.
type Options struct {
	framework.Options
	// ClusterSet holds the clusters to deploy to. The caller adds it to the manager.
	ClusterSet *clusterclient.Set
	// Charts caches pulled charts. It may be shared with admission.
	Charts *oci.ChartCache
	// Render renders charts. It may be shared with admission. If it is nil, a renderer with the default limits is used.
	Render *render.Renderer
	// RecordKey returns the key that signs Helm's records. It is required.
	RecordKey RecordKeySource
	// Images reads the properties of the environments' images from their registries. If it is nil, the properties come only from pods.
	Images *imageconfig.Reader
	// RollbackAfter is how long the rollout of an upgrade may fail before it is rolled back. Zero means the constant [RollbackAfter].
	RollbackAfter time.Duration
}

// Setup adds the controller of Releases.
func Setup(mgr ctrl.Manager, o Options) error {
	if o.RollbackAfter == 0 {
		o.RollbackAfter = RollbackAfter
	}
	if o.Charts == nil {
		o.Charts = &oci.ChartCache{}
	}
	if o.Render == nil {
		o.Render = render.New(render.Limits{})
	}
	trigger := &framework.Trigger{}
	ops := newOperations(o.Clock, func(release types.NamespacedName) { trigger.Enqueue(release.Name) })
	if err := mgr.Add(ops); err != nil {
		return errors.Wrap(err, "cannot add Helm's operations to the manager")
	}
	watcher, err := metadata.NewForConfig(mgr.GetConfig())
	if err != nil {
		return errors.Wrap(err, "cannot create a client that watches values")
	}
	valueWatches := tenantrefs.NewWatches(watcher, trigger.Enqueue)
	if err := mgr.Add(valueWatches); err != nil {
		return errors.Wrap(err, "cannot add the watches for valuesFrom sources")
	}
	volumes := &volumehealth.Monitor{
		Client: mgr.GetClient(), ClusterOf: clusterOf, Connect: measuredCluster(o.ClusterSet), Enqueue: trigger.Enqueue, Clock: o.Clock, Log: o.Log,
	}
	if err := mgr.Add(volumes); err != nil {
		return errors.Wrap(err, "cannot add the monitor of volumes to the manager")
	}
	c := &connector{
		o: o, volumes: volumes, operations: ops, client: mgr.GetClient(), system: mgr.GetAPIReader(), results: cache.NewExpiring(), tags: cache.NewExpiring(),
		values: tenantValues{
			reader: mgr.GetAPIReader(), watches: valueWatches, renderer: o.Render,
			rights: tenantrefs.Permissions{Provider: names.ProviderRuntime, Client: mgr.GetClient(), Reader: mgr.GetClient(), Uncached: mgr.GetAPIReader(), Claims: o.Claims},
		},
	}
	if err := exitedpods.Setup(mgr, o.Options, o.ClusterSet); err != nil {
		return err
	}
	w := enqueuer{cache: mgr.GetClient()}
	watches := []runtimesource.Source{
		trigger,
		framework.Watch(mgr, &v1alpha1.Task{}, w.boundary, pauseChanged()),
		framework.Watch(mgr, &v1alpha1.Edge{}, framework.ToEnvironment, framework.Gone()),
		framework.Watch(mgr, &v1alpha1.Boundary{}, w.boundary, becameReady()),
		framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), framework.Matching(mgr.GetClient(), readsClaim),
			framework.Changed(func(before, now client.Object) bool { return before.GetGeneration() != now.GetGeneration() })),
		framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), framework.Matching(mgr.GetClient(), componentOf), framework.Changed(nullsChanged)),
	}
	for _, seen := range []client.Object{
		&corev1.Namespace{}, &corev1.ServiceAccount{}, &corev1.Pod{}, &corev1.PersistentVolumeClaim{},
		&appsv1.Deployment{}, &appsv1.ReplicaSet{}, &appsv1.StatefulSet{},
	} {
		watches = append(watches, o.ClusterSet.Subscribe(seen, w.object))
	}
	return framework.Managed[*v1alpha1.Release]{
		Claim: claimOf, Connect: c.Connect, Watches: watches, Share: clusterclient.ByTenant(clusterOf), Spared: c.spared,
	}.Setup(mgr, o.Options)
}

func measuredCluster(all *clusterclient.Set) func(context.Context, string) (volumehealth.Cluster, error) {
	return func(ctx context.Context, name string) (volumehealth.Cluster, error) {
		c, err := all.Get(ctx, name)
		if err != nil {
			return volumehealth.Cluster{}, err
		}
		return volumehealth.Cluster{Cache: c.Cache, Reader: c.Client, Exec: c.Exec}, nil
	}
}

// becameReady selects a Boundary that has become ready.
func becameReady() predicate.Predicate {
	ready := func(o client.Object) bool {
		b, ok := o.(*v1alpha1.Boundary)
		return ok && framework.IsReady(b)
	}
	return predicate.Funcs{
		CreateFunc:  func(e event.CreateEvent) bool { return ready(e.Object) },
		UpdateFunc:  func(e event.UpdateEvent) bool { return ready(e.ObjectNew) && !ready(e.ObjectOld) },
		DeleteFunc:  func(event.DeleteEvent) bool { return false },
		GenericFunc: func(event.GenericEvent) bool { return false },
	}
}

// An enqueuer maps watch events to the Releases that they affect.
type enqueuer struct{ cache client.Reader }

// object maps an object on an environment's cluster to Releases. For the Namespace and the deployer ServiceAccount, it returns all of the
// environment's Releases. For an object with a component label, it returns that component's Release. Otherwise it returns the runtime's
// Release, which has the same name as the namespace.
func (w enqueuer) object(_ string, obj client.Object) []reconcile.Request {
	namespace, l := obj.GetNamespace(), obj.GetLabels()
	_, whole := obj.(*corev1.Namespace)
	if whole {
		namespace = obj.GetName()
	}
	if whole || obj.GetName() == names.Deployer {
		if tenant, environment := l[names.LabelTenant], l[names.LabelEnvironment]; namespace == names.EnvironmentNamespace(tenant, environment) {
			return framework.Requests(w.all(context.Background(), tenant, environment)...)
		}
	}
	if component := l[names.LabelComponent]; component != "" {
		return framework.Requests(names.ComponentIn(namespace, component))
	}
	return framework.Requests(namespace)
}

// boundary enqueues all Releases of an environment.
func (w enqueuer) boundary(ctx context.Context, o client.Object) []reconcile.Request {
	l := o.GetLabels()
	return framework.Requests(w.all(ctx, l[names.LabelTenant], l[names.LabelEnvironment])...)
}

// all returns the names of an environment's Releases, always including the runtime's.
func (w enqueuer) all(ctx context.Context, tenant, environment string) []string {
	runtime := names.Environment(tenant, environment)
	found := []string{runtime}
	l := &v1alpha1.ReleaseList{}
	err := w.cache.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant, names.LabelEnvironment: environment})
	if err != nil {
		return found
	}
	for i := range l.Items {
		if l.Items[i].Name != runtime {
			found = append(found, l.Items[i].Name)
		}
	}
	return found
}

type connector struct {
	o           Options
	operations  *operations
	client      client.Client
	system      client.Reader
	values      valuesSource
	volumes     *volumehealth.Monitor
	meters      meters
	inspections inspections
	listeners   listenerChecks
	gatherer    colocate.Colocator
	tags        *cache.Expiring
	results     *cache.Expiring
}

// Connect returns a client for the Release's cluster. During deletion it leaves connection errors to Observe, which reports them as
// blockers.
func (c *connector) Connect(ctx context.Context, mg *v1alpha1.Release) (framework.External[*v1alpha1.Release], error) {
	e := &external{
		o: c.o.Options, operations: c.operations, rollbackAfter: c.o.RollbackAfter, system: c.system, boundaries: c.client,
		usage: usage.Log{Client: c.client, Reader: c.system}, values: c.values, meters: &c.meters, inspections: &c.inspections,
		listeners: &c.listeners,
		gatherer:  &c.gatherer, results: c.results, control: c.client,
	}
	t, err := c.o.ClusterSet.Get(ctx, clusterOf(mg))
	if err != nil {
		if crossplane.WasDeleted(mg) || errors.Is(err, clusterclient.ErrNotYet) {
			return unreached{e, err}, nil
		}
		return nil, err
	}
	e.faults = c.volumes.Faults(mg.Name)
	e.client, e.cache, e.cluster = t.Client, t.Cache, connectedCluster{t, c.o.Render, c.o.RecordKey}
	if crossplane.WasDeleted(mg) {
		// Uninstalling does not need the provider config, which may be gone.
		return e, nil
	}
	return e, c.configure(ctx, e, mg)
}

// configure copies the settings of the Release's provider config into e.
func (c *connector) configure(ctx context.Context, e *external, mg *v1alpha1.Release) error {
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, c.client, mg)
	if err != nil {
		return err
	}
	e.source = registries{secrets: c.system, config: config, charts: c.o.Charts, tags: c.tags, images: c.o.Images}
	e.agentImage = config.AgentImage
	e.site.Requests = config.Requests
	p := mg.Spec.ForProvider
	e.site.Outbound = trustbundle.Restricted(trustbundle.For(config, p.Identity.Tenant, p.Context), p.Egress)
	if p.Egress != nil {
		// Use the configured agent, because a component has no agent.
		image := names.AgentImage(config.AgentImage, config.RuntimeChart.Repository, config.RuntimeChart.Version)
		e.site.Egress = egresspod.Settings{Nameserver: p.Egress.Nameserver, Namespace: p.Namespace, CheckImage: image}
		e.site.ProxyCA = p.Egress.CA
	}
	e.patience, e.hookTimeout = config.SchedulingPatience.Duration(), config.HookTimeout.Duration()
	return nil
}

// unreached handles a Release whose cluster is not registered yet, or is unreachable during deletion.
type unreached struct {
	*external
	err error
}

// Observe waits for the cluster, or reports that it blocks the deletion.
func (u unreached) Observe(ctx context.Context, mg *v1alpha1.Release) (framework.State, error) {
	if errors.Is(u.err, clusterclient.ErrNotYet) {
		return framework.Unknown, nil
	}
	return u.unreachable(ctx, mg, u.err)
}

func clusterOf(mg *v1alpha1.Release) string {
	return clusterclient.NameOf(mg.Spec.ForProvider.Identity.Tenant, mg.Spec.ForProvider.Context)
}

func claimOf(mg *v1alpha1.Release) framework.Claim {
	return framework.EnvironmentClaim(mg.Spec.ForProvider.Claim)
}
