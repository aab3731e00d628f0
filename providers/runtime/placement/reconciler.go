package placement

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// tries is the number of attempts that one reconcile makes if its writes conflict. After that, the tenant is requeued.
const tries = 5

// requeueDelay is the requeue delay after a conflict.
const requeueDelay = 100 * time.Millisecond

// dependentKinds lists the kinds of an environment's managed resources that must be gone before the Placement's finalizer is removed.
var dependentKinds = []schema.GroupVersionKind{
	v1alpha1.GroupVersion.WithKind(v1alpha1.EdgeKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.BoundaryKind),
	v1alpha1.GroupVersion.WithKind(v1alpha1.ReleaseKind),
}

// A Reconciler runs admission for the environments of one tenant at a time. The name in a reconcile request is the tenant's name.
type Reconciler struct {
	client        client.Client // cached
	reader        client.Reader // uncached
	log           logging.Logger
	clock         clock.WithTicker
	poll          framework.Poll
	charts        lookupCache[charts.Source, charts.Resolved]
	images        lookupCache[imageQuery, *steading.ChosenImage]
	offers        lookupCache[offerQuery, v1alpha1.RuntimeClassEffects]
	architectures lookupCache[string, []string]
	floor         func(docker bool) steading.Resources
	usage         usage.Log
	dependents    framework.Dependents
	reports       *reports
	engines       *engines
	backupConfigs *backupConfigs
}

// Reconcile decides pending requests and writes the grants to the Ledger, then to the Placements. It also finalizes deleted Placements
// and reports usage to the Home.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	tenant := req.Name
	start := r.clock.Now()
	defer func() { seconds.Observe(r.clock.Since(start).Seconds()) }()

	for range tries {
		p, err := r.read(ctx, tenant)
		if err != nil {
			return reconcile.Result{}, err
		}
		err = p.decide(ctx)
		if isWriteConflict(err) {
			continue
		}
		if err != nil {
			return reconcile.Result{}, err
		}
		err = p.writeLedger(ctx)
		if isWriteConflict(err) {
			conflicts.Inc()
			r.log.Debug("Another writer changed the Ledger; retrying admission", "tenant", tenant)
			continue
		}
		if err != nil {
			return reconcile.Result{}, err
		}
		return r.finish(ctx, p)
	}
	return reconcile.Result{RequeueAfter: requeueDelay}, nil
}

// finish publishes the decisions after the Ledger is written, and schedules the next reconcile.
func (r *Reconciler) finish(ctx context.Context, p *reconciliation) (reconcile.Result, error) {
	settled, err := p.writePlacements(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	if !settled {
		return reconcile.Result{RequeueAfter: requeueDelay}, nil
	}
	wait, err := p.report(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	if p.home == nil && len(p.placements) == 0 {
		return reconcile.Result{}, nil
	}
	if p.reservedAnew() {
		return reconcile.Result{RequeueAfter: requeueDelay}, nil
	}
	after := r.poll.After(true)
	for _, delay := range []time.Duration{wait, p.searchAfter} {
		if delay > 0 {
			after = min(after, delay)
		}
	}
	if !p.next.IsZero() {
		after = min(after, max(p.next.Sub(r.clock.Now()), requeueDelay))
	}
	return reconcile.Result{RequeueAfter: after}, nil
}

// isWriteConflict reports whether a write failed because of a concurrent writer.
func isWriteConflict(err error) bool { return kerrors.IsConflict(err) || kerrors.IsAlreadyExists(err) }

// reconciliation holds the state of one reconcile of a tenant.
type reconciliation struct {
	*Reconciler
	tenant     string
	ledger     *v1alpha1.Ledger
	home       *v1alpha1.Home
	placements []v1alpha1.Placement
	clusters   []v1alpha1.Cluster
	nodes      []enginev1.EngineNode
	workloads  map[types.UID]*enginev1.Workload // keyed by composite UID
	config     *v1alpha1.ProviderConfigSpec     // nil if there is none yet
	// claims holds the metadata of the tenant's Environments, by name.
	claims map[string]*metav1.ObjectMeta
	// backupStorage is the bucket that receives the tenant's backups. It is nil if the platform has none.
	backupStorage *backupv1.Destination
	// chartImages are the images that the runtime chart runs in addition to the runtime image.
	chartImages []string
	// gone and standing are keyed by index into placements. gone marks the Placements whose environment no longer exists. For each deleted
	// Placement that is not gone yet, standing lists the resources that it waits for.
	gone      map[int]bool
	standing  map[int]framework.Standing
	state     admission.State
	decisions []admission.Decision
	// next is the time of the next scheduled change, or zero.
	next time.Time
	// searchAfter is the delay until the next search for stragglers, or zero.
	searchAfter time.Duration
}

// read loads the tenant's Ledger, Placements, Clusters and Home, uncached. It reads the Ledger before the Placements. If a Ledger entry has
// no listed Placement, that Placement was therefore deleted, and cannot be a new one.
func (r *Reconciler) read(ctx context.Context, tenant string) (*reconciliation, error) {
	p := &reconciliation{Reconciler: r, tenant: tenant, gone: map[int]bool{}, standing: map[int]framework.Standing{}}
	key := client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(tenant)}

	ledger := &v1alpha1.Ledger{}
	switch err := r.reader.Get(ctx, key, ledger); {
	case err == nil:
		p.ledger = ledger
	case !kerrors.IsNotFound(err):
		return nil, errors.Wrapf(err, "cannot get the Ledger of tenant %s", tenant)
	}

	list := &v1alpha1.PlacementList{}
	err := r.reader.List(ctx, list, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the Placements of tenant %s", tenant)
	}
	p.placements = list.Items
	if err := p.readClusters(ctx); err != nil {
		return nil, err
	}
	if err := p.readMachines(ctx); err != nil {
		return nil, err
	}

	home := &v1alpha1.Home{}
	switch err := r.reader.Get(ctx, key, home); {
	case err == nil:
		p.home = home
	case !kerrors.IsNotFound(err):
		return nil, errors.Wrapf(err, "cannot get the Home of tenant %s", tenant)
	}
	return p, nil
}

func (p *reconciliation) decide(ctx context.Context) error {
	if err := p.addFinalizers(ctx); err != nil {
		return err
	}
	if err := p.tearDown(ctx); err != nil {
		return err
	}
	if err := p.readState(ctx); err != nil {
		return err
	}
	p.state.StopAndStart()
	p.decisions = admission.Decide(p.state)
	return nil
}
