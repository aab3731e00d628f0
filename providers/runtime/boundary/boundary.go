package boundary

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	crossplane "github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
	"github.com/steading-dev/steading/providers/runtime/revocation"
)

const fieldManager = "steading-runtime"

// external holds the state of one reconcile of a Boundary.
type external struct {
	framework.Requeue
	o framework.Options
	// system is an uncached reader for the namespace steading-system.
	system     client.Reader
	dependents framework.Dependents
	hasTask    bool
	// beside is the number of steps that the Task runs concurrently with its main step.
	beside int
	// unitImage is the image in the Task's spec.forProvider.unitImage, or empty.
	unitImage string
	// taskMessage is the message of the Task's Ready condition.
	taskMessage string
	// sidecars is the additional quota per pod for injected containers. pods is the number of pods that get this additional quota.
	sidecars steading.Resources
	pods     int64
	// stores are the S3 servers of the Task.
	stores []v1alpha1.StoreAddress
	// configs reads the provider config.
	configs     client.Client
	credentials hostCredentials

	// Clients of the environment's cluster.
	client   client.Client
	cache    client.Reader
	metadata metadata.Interface
	mapper   deletionblockers.ResourceMapper
	deployer func(ctx context.Context, namespace string) (*rest.Config, error)
	contents contentsClient
	proxyLog egressproxy.ReportFunc

	// Observe sets the following fields for Apply and Delete.
	namespace *corev1.Namespace
	pull      *corev1.Secret
	todo      []ensure.Change
	waiting   bool
	purging   bool
	// proxy is nil until the egress proxy has been observed. unusable describes a Secret whose credential the proxy does not get.
	proxy    *egressproxy.State
	unusable string
}

// Observe compares the namespace and its contents with the desired state. It returns Differs for a missing namespace, because returning
// Missing would cause two more API writes for every environment.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.Boundary) (framework.State, error) {
	mg.Status.Roster = cmp.Or(mg.Status.Roster, revocation.FirstRoster(mg.Spec.ForProvider))
	e.observeKept(ctx, mg)
	e.observeSidecars(ctx, mg)
	if e.newAndUpToDate(ctx, mg) {
		return framework.Current, nil
	}
	ns, err := e.find(ctx, mg.Spec.ForProvider.Namespace)
	if crossplane.WasDeleted(mg) {
		return e.observeDeletion(ctx, mg, ns, err)
	}
	if err != nil {
		return framework.Unknown, err
	}
	if ns == nil {
		mg.Status.AtProvider = v1alpha1.BoundaryObservation{FirstReadyAt: mg.Status.AtProvider.FirstReadyAt}
		mg.SetConditions(xpv2.Creating().WithObservedGeneration(mg.GetGeneration()))
		return framework.Differs, nil
	}
	if refused, err := e.refused(ctx, mg, ns); refused || err != nil {
		// The namespace belongs to someone else or is terminating, so there is nothing to apply. A watch enqueues the Boundary when the
		// namespace changes.
		return framework.Current, err
	}
	e.namespace = ns
	mg.Status.AtProvider.Namespace, mg.Status.AtProvider.Blockers = ns.Name, nil
	return e.observeContents(ctx, mg)
}

// newNamespacePeriod is how long a new namespace takes to be populated. During that time each new object changes the quota's status, which
// enqueues the Boundary.
const newNamespacePeriod = 2 * time.Minute

// newAndUpToDate reports whether a new Boundary is ready and the cache shows no drift, in which case Observe needs no API request. It
// returns false if the Boundary has a pull Secret, because Secrets are not cached.
func (e *external) newAndUpToDate(ctx context.Context, mg *v1alpha1.Boundary) bool {
	p, q := mg.Spec.ForProvider, mg.Status.AtProvider.Quota
	young := mg.Generation == 1 && !crossplane.WasDeleted(mg) && e.o.Clock.Since(mg.CreationTimestamp.Time) < newNamespacePeriod
	if !young || e.hasTask || hasProxy(mg) || mg.Status.Sidecars != nil || p.PullSecretRef != nil || !framework.IsReady(mg) || q == nil || q.InUse != nil {
		return false
	}
	ns, found, _ := ensure.Find(ctx, e.cache, namespace(p))
	if !found || ns.DeletionTimestamp != nil || ensure.Differs(e.wantedNamespace(p, ns), ns) {
		return false
	}
	changes, err := ensure.Diff(ctx, e.cache, append(contents(p, nil, e.o.APIServerPorts), forOpenShift(p, ns)...)...)
	return err == nil && len(changes) == 0
}

// find returns the namespace, nil if there is none.
func (e *external) find(ctx context.Context, name string) (*corev1.Namespace, error) {
	ns := &corev1.Namespace{}
	err := e.client.Get(ctx, client.ObjectKey{Name: name}, ns)
	if kerrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	return ns, errors.Wrapf(err, "cannot read namespace %s", name)
}

// refused reports whether an existing namespace is unusable because it is terminating or belongs to someone else. If so, it sets the reason
// in the Ready condition.
func (e *external) refused(ctx context.Context, mg *v1alpha1.Boundary, ns *corev1.Namespace) (bool, error) {
	p := mg.Spec.ForProvider
	err := e.o.Claims.Ours(ctx, ns, p.Identity, framework.EnvironmentClaim(p.Claim))
	switch {
	case ns.DeletionTimestamp != nil && err == nil:
		framework.MarkNotReady(mg, steading.ReasonNamespaceBlocked, fmt.Sprintf("namespace %s is being deleted, but not by Steading; it will be recreated after the deletion", ns.Name))
	case framework.LeftByPredecessor(ns, p.Identity):
		e.awaitPredecessor(ctx, mg, ns)
	case errors.As(err, new(*framework.NotOursError)):
		framework.MarkNotReady(mg, steading.ReasonForeignNamespace, err.Error())
	default:
		return false, err
	}
	mg.Status.AtProvider.Namespace = ""
	return true, nil
}

// awaitPredecessor reports the wait for the namespace of a deleted environment with the same name. That wait is normal, because the
// namespace outlives its claim by a few seconds.
func (e *external) awaitPredecessor(ctx context.Context, mg *v1alpha1.Boundary, ns *corev1.Namespace) {
	f := deletionblockers.Find(ctx, ns, e.metadata, e.mapper, e.o.Clock.Now())
	e.requeueFor(f)
	msg := fmt.Sprintf("namespace %s of a previous environment with the same name is still being deleted; the new namespace will be created afterwards", ns.Name)
	if f.Blocked {
		framework.MarkNotReady(mg, steading.ReasonNamespaceBlocked, msg+". "+f.Message(ns.Name))
		return
	}
	framework.MarkNotReady(mg, xpv2.ReasonCreating, msg)
}

func (e *external) observeContents(ctx context.Context, mg *v1alpha1.Boundary) (framework.State, error) {
	p := mg.Spec.ForProvider
	pull, err := e.sourceOfPullSecret(ctx, p)
	if err != nil {
		framework.MarkNotReady(mg, xpv2.ReasonUnavailable, err.Error())
		return framework.Unknown, err
	}
	e.pull = pull
	if e.todo, err = e.diff(ctx, p); err != nil {
		return framework.Unknown, err
	}
	if len(e.todo) > 0 || e.purging {
		if !framework.IsReady(mg) {
			mg.SetConditions(xpv2.Creating().WithObservedGeneration(mg.GetGeneration()))
		}
		return framework.Differs, nil
	}
	from := e.cache
	if c := mg.Status.AtProvider.Quota; c == nil || c.Generation != mg.GetGeneration() {
		// Bypass the cache: if spec.forProvider.caps changed and changed back, a stale cached quota would look current.
		from = e.client
	}
	current, err := e.observeProxy(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	return framework.CurrentIf(current), e.markReady(ctx, mg, from)
}

// markReady sets Ready once the quota controller has filled in the quota's status. Until then the quota rejects every object that it
// limits. The quota's status update enqueues the Boundary.
func (e *external) markReady(ctx context.Context, mg *v1alpha1.Boundary, r client.Reader) error {
	mg.Status.AtProvider.Namespace = mg.Spec.ForProvider.Namespace
	q := &corev1.ResourceQuota{}
	if err := r.Get(ctx, client.ObjectKey{Namespace: mg.Spec.ForProvider.Namespace, Name: names.Quota}, q); err != nil {
		return errors.Wrap(err, "cannot read the quota")
	}
	counted := equality.Semantic.DeepEqual(q.Spec.Hard, q.Status.Hard)
	if counted && e.showsUsage(mg.Spec.ForProvider, q) {
		mg.Status.AtProvider.Quota = &v1alpha1.CountedQuota{Generation: mg.GetGeneration(), InUse: usageOverQuota(q)}
	}
	if !counted && !framework.IsReady(mg) {
		mg.SetConditions(xpv2.Creating().WithObservedGeneration(mg.GetGeneration()))
		return nil
	}
	if o := &mg.Status.AtProvider; o.FirstReadyAt == nil && !framework.IsReady(mg) {
		o.FirstReadyAt = framework.Now(e.o.Clock)
	}
	framework.MarkReady(mg)
	return nil
}

// showsUsage reports whether the quota's status shows how much the environment uses beyond its caps. While a Task raises the quota, the
// usage includes the Task's pods, so the status can only show that everything fits.
func (e *external) showsUsage(p v1alpha1.BoundaryParameters, q *corev1.ResourceQuota) bool {
	lasting, raised := quota(p), quota(p)
	e.raiseQuotaForSidecars(lasting)
	e.raiseQuota(raised, p.Class)
	lasting.Status = corev1.ResourceQuotaStatus{Hard: lasting.Spec.Hard, Used: q.Status.Used}
	return equality.Semantic.DeepEqual(q.Spec.Hard, lasting.Spec.Hard) ||
		equality.Semantic.DeepEqual(q.Spec.Hard, raised.Spec.Hard) && usageOverQuota(lasting) == nil
}

// usageOverQuota returns the usage of the resources that exceed the quota, or nil. Usage can exceed a quota that was lowered, because
// lowering a quota evicts no pods.
func usageOverQuota(q *corev1.ResourceQuota) *steading.Resources {
	use, found := steading.MustResources("0", "0", "0"), false
	for name, to := range map[corev1.ResourceName]*resource.Quantity{
		corev1.ResourceLimitsCPU: &use.CPU, corev1.ResourceLimitsMemory: &use.Memory, corev1.ResourceRequestsStorage: &use.Storage,
	} {
		if used := q.Status.Used[name]; used.Cmp(q.Status.Hard[name]) > 0 {
			*to, found = used, true
		}
	}
	if !found {
		return nil
	}
	return use
}

// sourceOfPullSecret returns the tenant's image pull Secret, or nil if none is configured.
func (e *external) sourceOfPullSecret(ctx context.Context, p v1alpha1.BoundaryParameters) (*corev1.Secret, error) {
	if p.PullSecretRef == nil {
		return nil, nil //nolint:nilnil // Nil means not found.
	}
	s := &corev1.Secret{}
	key := client.ObjectKey{Namespace: names.SystemNamespace, Name: p.PullSecretRef.Name}
	if err := e.system.Get(ctx, key, s); err != nil {
		return nil, errors.Wrapf(err, "cannot read the tenant's image pull Secret %s; create it, or change spec.registry.pullSecretRef of the Tenant", key)
	}
	if s.Type != corev1.SecretTypeDockerConfigJson {
		return nil, errors.Errorf("the tenant's image pull Secret %s is of type %s but must be of type %s", key, s.Type, corev1.SecretTypeDockerConfigJson)
	}
	return s, nil
}

func (e *external) diff(ctx context.Context, p v1alpha1.BoundaryParameters) ([]ensure.Change, error) {
	var todo []ensure.Change
	ns := e.wantedNamespace(p, e.namespace)
	if e.namespace.Labels[names.LabelBehindLogin] != "" {
		// Set the label to "false" instead of omitting it: server-side apply cannot remove a label that was set when the namespace was
		// created.
		ns.Labels[names.LabelBehindLogin] = strconv.FormatBool(p.BehindLogin)
	}
	if ensure.Differs(ns, e.namespace) {
		ns.UID = e.namespace.UID // Do not modify a namespace that has replaced the observed one.
		todo = append(todo, ensure.Change{Want: ns, Have: e.namespace})
	}
	for _, want := range append(contents(p, e.pull, e.o.APIServerPorts), forOpenShift(p, e.namespace)...) {
		e.raiseQuota(want, p.Class)
		changes, err := ensure.Diff(ctx, e.readerOf(want), want)
		if err != nil {
			return nil, err
		}
		todo = append(todo, changes...)
	}
	surplus, err := e.surplus(ctx, p)
	return append(todo, surplus...), err
}

// readerOf returns the reader for obj: the uncached client for Secrets, which are not watched, and the cache for other kinds.
func (e *external) readerOf(obj client.Object) client.Reader {
	if _, secret := obj.(*corev1.Secret); secret {
		return e.client
	}
	return e.cache
}

// surplus returns deletions for the owners' RoleBinding and the pull Secret if they are no longer wanted.
func (e *external) surplus(ctx context.Context, p v1alpha1.BoundaryParameters) ([]ensure.Change, error) {
	var gone []client.Object
	if len(p.Owners) == 0 {
		gone = append(gone, ownersBinding(p))
	}
	if p.PullSecretRef == nil {
		gone = append(gone, pullSecret(p, &corev1.Secret{}))
	}
	var todo []ensure.Change
	for _, obj := range gone {
		have, found, err := ensure.Find(ctx, e.readerOf(obj), obj)
		if err != nil {
			return nil, err
		}
		if found {
			todo = append(todo, ensure.Change{Have: have})
		}
	}
	return todo, nil
}

// Apply creates the namespace and its contents, or repairs the drift that Observe found.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.Boundary) error {
	if e.namespace != nil {
		err := ensure.Force(ctx, e.client, fieldManager, e.todo...)
		if err == nil {
			err = e.applyProxy(ctx, mg)
		}
		return errors.Join(err, e.purge(ctx, mg))
	}
	if err := e.create(ctx, mg.Spec.ForProvider); err != nil {
		return err
	}
	if err := e.applyProxy(ctx, mg); err != nil {
		return err
	}
	// The quota controller has usually set the status by now. Read the quota uncached, because the cache lags.
	return e.markReady(ctx, mg, e.client)
}

// create creates the namespace and its contents.
func (e *external) create(ctx context.Context, p v1alpha1.BoundaryParameters) error {
	ns := e.wantedNamespace(p, nil)
	// Use Create, because server-side apply would adopt a namespace that another client created since Observe.
	if err := e.client.Create(ctx, ns, client.FieldOwner(fieldManager)); err != nil {
		return errors.Wrapf(err, "cannot create namespace %s", p.Namespace)
	}
	e.namespace = ns
	pull, err := e.sourceOfPullSecret(ctx, p)
	if err != nil {
		return err
	}
	return ensure.Force(ctx, e.client, fieldManager, ensure.Missing(contents(p, pull, e.o.APIServerPorts)...)...)
}

func (e *external) repair(ctx context.Context, p v1alpha1.BoundaryParameters) error {
	todo, err := e.diff(ctx, p)
	if err != nil {
		return err
	}
	return ensure.Force(ctx, e.client, fieldManager, todo...)
}

// Delete deletes the namespace once its Releases are gone, and then the namespace's volumes.
func (e *external) Delete(ctx context.Context, mg *v1alpha1.Boundary) error {
	ns := e.namespace
	if ns == nil {
		return nil
	}
	if ns.DeletionTimestamp != nil {
		// A failure only costs time. It is expected once the namespace controller has deleted the deployer ServiceAccount.
		if err := e.deleteVolumes(ctx, ns); err != nil {
			e.o.Log.Debug("Leaving the volumes to the namespace controller", "boundary", mg.Name, "error", err)
		}
		return nil
	}
	if e.waiting {
		// Keep repairing the namespace's contents, because the Releases need the deployer ServiceAccount to uninstall.
		return e.repair(ctx, mg.Spec.ForProvider)
	}
	err := e.remove(ctx, ns)
	if err != nil {
		// Observe retries the deletion when it finds the DeletionBlocked condition.
		framework.MarkDeletionBlocked(mg, clusterclient.ReasonOf(err), err.Error())
	}
	return err
}

func (e *external) remove(ctx context.Context, ns *corev1.Namespace) error {
	err := e.client.Delete(ctx, ns, client.Preconditions{UID: &ns.UID}, client.PropagationPolicy(metav1.DeletePropagationBackground))
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot delete namespace %s", ns.Name)
}
