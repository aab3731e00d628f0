// Package dailyreport posts the platform's daily report, if the operator has enabled it. The schedule is stored in the
// ClusterProviderConfig's status, so a restart does not send a second report.
package dailyreport

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/report"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/signingkey"
)

// daily is the delay after an accepted report. firstRetry and lastRetry are the initial and the maximum delay after a failed attempt.
const (
	daily      = 24 * time.Hour
	firstRetry = time.Minute
	lastRetry  = time.Hour
)

// Setup adds the controller to the manager.
func Setup(mgr manager.Manager, o framework.Options) error {
	r := &Reconciler{Client: mgr.GetClient(), Uncached: mgr.GetAPIReader(), Clock: o.Clock}
	return errors.Wrap(builder.ControllerManagedBy(mgr).Named("report").For(&v1alpha1.ClusterProviderConfig{}).Complete(r), "cannot set up the report")
}

// A Reconciler sends the report when it is due.
type Reconciler struct {
	Client   client.Client
	Uncached client.Reader
	Clock    clock.PassiveClock
}

// Reconcile records a report in the status before it posts the report. The status write fails if the cached ClusterProviderConfig is stale,
// so no report is sent twice or without being recorded.
func (r *Reconciler) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	config := &v1alpha1.ClusterProviderConfig{}
	if err := r.Client.Get(ctx, req.NamespacedName, config); err != nil || req.Name != names.DefaultProviderConfig || config.Spec.Report == nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	now, to := r.Clock.Now(), *config.Spec.Report
	status := v1alpha1.ReportStatus{Attempt: v1alpha1.ReportAttempt{URL: to.URL, At: metav1.NewTime(now), Failures: 1}}
	if last := config.Status.Report; last != nil {
		status.Sent = last.Sent
		if last.Attempt.URL == to.URL {
			if wait := last.Attempt.NextAt.Sub(now); wait > 0 {
				return reconcile.Result{RequeueAfter: wait}, nil
			}
			status.Attempt.Failures += last.Attempt.Failures
		}
	}
	// Record the attempt as failed until the receiver accepts the report, in case the provider exits in the meantime.
	status.Attempt.NextAt = metav1.NewTime(now.Add(retryAfter(status.Attempt.Failures)))
	sent, unsendable := r.compose(ctx, config, now)
	if unsendable != nil {
		status.Attempt.Outcome, status.Attempt.Error = v1alpha1.ReportNotSent, framework.CleanMessage(unsendable.Error())
	} else {
		status.Attempt.Outcome, status.Sent = v1alpha1.ReportSending, sent
	}
	config.Status.Report = status.DeepCopy()
	if err := r.Client.Status().Update(ctx, config); err != nil || unsendable != nil {
		return reconcile.Result{}, errors.Wrap(err, "cannot record the report")
	}

	var err error
	if status.Attempt.HTTPStatus, err = post(ctx, to, sent); err != nil {
		status.Attempt.Outcome, status.Attempt.Error = v1alpha1.ReportFailed, framework.CleanMessage(err.Error())
	} else {
		status.Attempt.Outcome, status.Attempt.Failures, status.Attempt.NextAt = v1alpha1.ReportAccepted, 0, metav1.NewTime(now.Add(daily))
	}
	// The write triggers the next reconcile, which waits until NextAt.
	return reconcile.Result{}, errors.Wrap(r.record(ctx, &status), "cannot record the report's delivery status")
}

func retryAfter(failures int) time.Duration {
	return min(firstRetry<<min(max(failures-1, 0), 10), lastRetry)
}

func (r *Reconciler) compose(ctx context.Context, config *v1alpha1.ClusterProviderConfig, now time.Time) (*v1alpha1.SentReport, error) {
	system, tenants, placements := &corev1.Namespace{}, &steading.TenantList{}, &v1alpha1.PlacementList{}
	if err := errors.Join(
		r.Uncached.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, system),
		r.Client.List(ctx, tenants, client.InNamespace(names.SystemNamespace)),
		r.Client.List(ctx, placements, client.InNamespace(names.SystemNamespace)),
	); err != nil {
		return nil, errors.Wrap(err, "cannot read the data for the report")
	}
	key, err := signingkey.Private(ctx, r.Uncached, r.Client, names.ReportKey)
	if err != nil {
		return nil, err
	}
	in := report.Inventory{ClusterID: system.UID, Config: config.Spec, Tenants: tenants.Items, Placements: placements.Items}
	content := report.New(in, config.Status.Report, now)
	content.PublicKey = ed25519.PublicKey(key[ed25519.SeedSize:])
	body, err := json.Marshal(content)
	if err != nil {
		return nil, errors.Wrap(err, "cannot encode the report")
	}
	return &v1alpha1.SentReport{
		Sequence: content.Sequence, Body: string(body), Signature: report.Signature(key, body), KeyID: report.KeyID(content.PublicKey),
	}, nil
}

// record writes the outcome of an attempt to the status, even if the ClusterProviderConfig changed while the report was being posted.
func (r *Reconciler) record(ctx context.Context, status *v1alpha1.ReportStatus) error {
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		configs := &v1alpha1.ClusterProviderConfigList{}
		if err := r.Uncached.List(ctx, configs); err != nil {
			return err
		}
		for i := range configs.Items {
			if config := &configs.Items[i]; config.Name == names.DefaultProviderConfig {
				config.Status.Report = status
				return r.Client.Status().Update(ctx, config)
			}
		}
		return nil
	})
}
