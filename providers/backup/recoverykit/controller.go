// Package recoverykit backs up the platform's own state. It writes a recovery kit to the bucket on a schedule, and deletes old kits.
//
// The bucket is the source of truth: a kit's key contains its timestamp, and the status only reflects the bucket listing.
package recoverykit

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/dynamic"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/recovery"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

const (
	// recheck is the maximum interval between two listings, so that a kit that was removed from the bucket is replaced.
	recheck = time.Hour
	// retry is the delay after a failure. It is long, because each attempt reads the whole platform's state.
	retry   = 5 * time.Minute
	timeout = 15 * time.Minute
	// retryMissing is the delay if a Secret is missing. An installation creates the Secrets just after the settings that name them.
	retryMissing = 10 * time.Second
)

// Setup adds the controller.
func Setup(mgr manager.Manager, o framework.Options, catalogs *catalog.Catalogs) error {
	api, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return errors.Wrap(err, "cannot create a client for recovery kits")
	}
	uncached := mgr.GetAPIReader()
	rights := tenantrefs.Permissions{Provider: names.ProviderBackup, Client: mgr.GetClient(), Reader: uncached, Uncached: uncached, Claims: o.Claims}
	collect := func(ctx context.Context) (*recovery.Kit, error) {
		return recovery.Collect(ctx, recovery.Cluster{Interface: api}, temporaryAccess(rights))
	}
	return framework.Controller[*v1alpha1.ClusterProviderConfig]{
		Name: "kits", Reconciler: saver{client: mgr.GetClient(), catalogs: catalogs, clock: o.Clock, collect: collect},
	}.Setup(mgr, o)
}

type saver struct {
	client   client.Client
	catalogs *catalog.Catalogs
	clock    clock.PassiveClock
	collect  func(context.Context) (*recovery.Kit, error)
}

// Reconcile writes a recovery kit if one is due, and reports the newest kit in the config's status.
func (s saver) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	if req.Name != names.DefaultProviderConfig {
		return reconcile.Result{}, nil
	}
	config := &v1alpha1.ClusterProviderConfig{}
	if err := s.client.Get(ctx, req.NamespacedName, config); client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, err
	}
	status, again := s.advance(ctx, config)
	measure(status)
	if equality.Semantic.DeepEqual(status, config.Status.RecoveryKit) {
		return reconcile.Result{RequeueAfter: again}, nil
	}
	config.Status.RecoveryKit = status
	return errors.SilentlyRequeueOnConflict(reconcile.Result{RequeueAfter: again}, client.IgnoreNotFound(s.client.Status().Update(ctx, config)))
}

// advance returns the new status, and the time until the next reconcile.
func (s saver) advance(ctx context.Context, config *v1alpha1.ClusterProviderConfig) (*v1alpha1.RecoveryKitStatus, time.Duration) {
	if config.Spec.RecoveryKit == nil {
		return nil, 0
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	r := round{saver: s, config: config, now: s.clock.Now().Truncate(time.Second)}
	r.status = cmp.Or(config.Status.RecoveryKit.DeepCopy(), &v1alpha1.RecoveryKitStatus{Next: new(metav1.NewTime(r.now))})
	if err := r.run(ctx); err != nil {
		r.status.Failure = framework.CleanMessage(err.Error())
		if kerrors.IsNotFound(err) {
			return r.status, retryMissing
		}
		return r.status, retry
	}
	r.status.Failure = ""
	return r.status, min(recheck, r.status.Next.Sub(r.now))
}
