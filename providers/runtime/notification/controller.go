package notification

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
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
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/notification/findings"
	"github.com/steading-dev/steading/providers/runtime/notification/journal"
)

const (
	// interval is the time between two checks of a tenant.
	interval = 30 * time.Second
	// timeout limits one check, including its deliveries.
	timeout = 90 * time.Second
)

// Setup adds the controller and the metric of problems to the manager.
func Setup(mgr manager.Manager, o framework.Options) error {
	err := builder.ControllerManagedBy(mgr).Named("notifications").
		For(&steading.Tenant{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: o.MaxReconciles,
			RateLimiter:             workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, interval),
		}).
		Complete(newReconciler(mgr.GetClient(), mgr.GetAPIReader(), o.Clock, o.Log))
	return errors.Join(errors.Wrap(err, "cannot set up the notifications"), registerMetric(mgr, o.Clock))
}

type reconciler struct {
	// client reads from the informer caches.
	client   client.Client
	uncached client.Reader
	clock    clock.PassiveClock
	platform *platform

	mu      sync.Mutex
	tenants map[string]*tenantState
}

func newReconciler(c client.Client, uncached client.Reader, clk clock.PassiveClock, log logging.Logger) *reconciler {
	return &reconciler{client: c, uncached: uncached, clock: clk, platform: &platform{api: uncached, log: log}, tenants: map[string]*tenantState{}}
}

// tenantState is what the leader keeps in memory between two checks of a tenant.
type tenantState struct {
	uid types.UID
	// record is nil until it has been loaded.
	record     *record
	deliveries deliveries
}

// Reconcile checks a tenant, and sends the messages and the heartbeat that are due.
func (r *reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if req.Namespace != names.SystemNamespace {
		return reconcile.Result{}, nil
	}
	tenant := &steading.Tenant{}
	switch err := r.client.Get(ctx, req.NamespacedName, tenant); {
	case kerrors.IsNotFound(err):
		r.forget(req.Name)
		return reconcile.Result{}, nil
	case err != nil:
		return reconcile.Result{}, errors.Wrapf(err, "cannot read Tenant %s", req.Name)
	case tenant.Spec.Notifications == nil:
		return errors.SilentlyRequeueOnConflict(reconcile.Result{}, r.disable(ctx, tenant))
	}
	state := r.stateOf(tenant)
	result, err := r.notify(ctx, tenant, state)
	if result.Type != "" {
		err = errors.Join(err, r.report(ctx, tenant, &result))
	}
	if err != nil {
		return errors.SilentlyRequeueOnConflict(reconcile.Result{}, err)
	}
	return reconcile.Result{RequeueAfter: state.deliveries.untilNext(r.clock.Now())}, nil
}

// notify updates the journal and makes the deliveries. It returns the condition Notified, unless it failed before any delivery.
func (r *reconciler) notify(ctx context.Context, tenant *steading.Tenant, state *tenantState) (xpv2.Condition, error) {
	now := r.clock.Now().Truncate(time.Second)
	to, err := readSettings(ctx, r.uncached, tenant.Spec.Notifications.SecretRef.Name)
	if err != nil {
		return xpv2.Condition{}, err
	}
	if state.record == nil {
		state.record, err = loadRecord(ctx, r.uncached, tenant)
		if err != nil {
			return xpv2.Condition{}, err
		}
	}
	found, err := findings.Read(ctx, r.client, tenant, now)
	if err != nil {
		return xpv2.Condition{}, err
	}
	if config := r.platform.backupConfig(ctx, now); config != nil {
		found.AddPlatform(tenant, config, now)
	}
	j := &state.record.journal
	j.Update(found, now)
	if len(to.receivers) > 0 || len(j.Receivers) == 0 { // While the Secret is unusable, its previous receivers keep their notices.
		j.SetReceivers(to.ids())
	}
	box := outbox{j, journal.Audience{Tenant: tenant.Name, WebUI: r.webUI(ctx)}}
	failures := state.deliveries.run(ctx, to, box, func() bool { return r.platform.works(ctx, now) }, now)
	return notifiedCondition(to, failures), state.record.save(ctx, r.client, tenant)
}

// webUI returns the URL of the login service, which serves the web UI, or "" if the platform has none.
func (r *reconciler) webUI(ctx context.Context) string {
	config := &v1alpha1.ClusterProviderConfig{}
	if r.client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config) != nil || config.Spec.Gate == nil {
		return ""
	}
	return config.Spec.Gate.LoginURL
}

// disable removes the record and the Home's condition after spec.notifications was removed. It sends no request if there is neither.
func (r *reconciler) disable(ctx context.Context, tenant *steading.Tenant) error {
	home, err := r.home(ctx, tenant)
	if err != nil {
		return client.IgnoreNotFound(err)
	}
	if wasActive := r.forget(tenant.Name); !wasActive && home.GetCondition(steading.ConditionNotified).Reason == "" {
		return nil
	}
	if err := deleteRecord(ctx, r.client, tenant); err != nil {
		return err
	}
	return r.report(ctx, tenant, nil)
}

func (r *reconciler) stateOf(tenant *steading.Tenant) *tenantState {
	r.mu.Lock()
	defer r.mu.Unlock()
	if state := r.tenants[tenant.Name]; state == nil || state.uid != tenant.UID {
		r.tenants[tenant.Name] = &tenantState{uid: tenant.UID}
	}
	return r.tenants[tenant.Name]
}

// forget removes a tenant's state, and reports whether it had any.
func (r *reconciler) forget(tenant string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, had := r.tenants[tenant]
	delete(r.tenants, tenant)
	return had
}
