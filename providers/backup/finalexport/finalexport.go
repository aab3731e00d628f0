package finalexport

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/tenantrefs"
)

// firstRetry and lastRetry are the minimum and maximum delay between a failed export and the next attempt, which may pause the environment
// again.
const firstRetry, lastRetry = time.Minute, 2 * time.Hour

// retryAfterVolumeLoss is the retry delay when a volume is lost or partially restored. That needs a manual fix, and each attempt leaves a
// full bundle.
const retryAfterVolumeLoss = 24 * time.Hour

// Setup adds the controller.
func Setup(mgr manager.Manager, o framework.Options) error {
	watcher, err := metadata.NewForConfig(mgr.GetConfig())
	if err != nil {
		return errors.Wrap(err, "cannot create a client to watch the Secrets that claims refer to")
	}
	trigger := &framework.Trigger{}
	references := tenantrefs.NewWatches(watcher, trigger.Enqueue)
	if err := mgr.Add(references); err != nil {
		return errors.Wrap(err, "cannot add the watches of the Secrets that claims refer to")
	}
	copies := secrets.Copies{Client: mgr.GetClient(), Uncached: mgr.GetAPIReader(), Claims: o.Claims, Watch: references.Of}
	return framework.Managed[*v1alpha1.FinalExport]{
		Claim:   claimOf,
		Connect: connector(copies, o),
		Watches: []source.Source{
			trigger,
			framework.Watch(mgr, &v1alpha1.TenantExport{}, toFinalExport),
			framework.Watch(mgr, framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind)), ofClaim, framework.Changed(claimChanged)),
		},
	}.Setup(mgr, o)
}

// Connector returns the function that creates the external client for a FinalExport. Unlike the controller of [Setup], it watches nothing.
func Connector(c client.Client, uncached client.Reader, o framework.Options) func(context.Context, *v1alpha1.FinalExport) (framework.External[*v1alpha1.FinalExport], error) {
	return connector(secrets.Copies{Client: c, Uncached: uncached, Claims: o.Claims, Watch: func(context.Context, string, ...tenantrefs.Subject) {}}, o)
}

func connector(copies secrets.Copies, o framework.Options) func(context.Context, *v1alpha1.FinalExport) (framework.External[*v1alpha1.FinalExport], error) {
	return func(context.Context, *v1alpha1.FinalExport) (framework.External[*v1alpha1.FinalExport], error) {
		return &external{client: copies.Client, uncached: copies.Uncached, claims: o.Claims, copies: copies, now: o.Clock.Now()}, nil
	}
}

func claimOf(mg *v1alpha1.FinalExport) framework.Claim {
	return framework.EnvironmentClaim(mg.Spec.ForProvider.Claim)
}

// toFinalExport maps a TenantExport to the FinalExport that created it.
func toFinalExport(_ context.Context, obj client.Object) []reconcile.Request {
	export, ok := obj.(*v1alpha1.TenantExport)
	if !ok || export.Spec.Trigger != v1alpha1.TriggerDeletion || len(export.Spec.Environments) != 1 {
		return nil
	}
	tenant, _ := names.TenantOf(export.Namespace)
	return framework.Requests(names.Environment(tenant, export.Spec.Environments[0]))
}

type external struct {
	framework.Requeue
	client client.Client
	// uncached bypasses the cache, so that a newly created export is not created twice.
	uncached client.Reader
	claims   *framework.ClaimReporter
	copies   secrets.Copies
	now      time.Time
	// replaced holds the failed exports that a newer export has superseded.
	replaced []v1alpha1.TenantExport
	// due is true if Apply has an export to delete or to create.
	due bool
}

// An exportState is the state of the export that a deletion waits for. The zero value allows the deletion to proceed.
type exportState struct {
	reason  xpv2.ConditionReason
	message string
}

// labelOf returns the label that selects the FinalExport's current exports. It changes with the spec and on deletion, because an export
// that began before either event is missing the latest writes.
func labelOf(mg *v1alpha1.FinalExport) map[string]string {
	if meta.WasDeleted(mg) {
		return map[string]string{names.LabelFinalExport: string(mg.UID) + "-deleted"}
	}
	return map[string]string{names.LabelFinalExport: fmt.Sprint(mg.UID, "-", mg.Generation)}
}

// Observe sets Ready once the deletion no longer has to wait for an export.
func (e *external) Observe(ctx context.Context, mg *v1alpha1.FinalExport) (framework.State, error) {
	switch {
	case meta.WasDeleted(mg):
		state, err := e.observeDeletion(ctx, mg)
		if err == nil && state == framework.Missing {
			err = e.copies.Delete(ctx, mg)
		}
		return state, err
	case mg.Spec.ForProvider.Idle():
		mg.Status.AtProvider = v1alpha1.FinalExportObservation{}
		framework.MarkReady(mg)
		return framework.Current, e.copies.Update(ctx, mg)
	case framework.IsReady(mg) && mg.GetCondition(xpv2.TypeReady).ObservedGeneration == mg.Generation:
		return framework.Current, nil
	}
	v, err := e.follow(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	if v.reason == "" {
		framework.MarkReady(mg)
	} else {
		framework.MarkNotReady(mg, v.reason, v.message)
	}
	return framework.CurrentIf(!e.due), nil
}

// follow evaluates the newest export, and records the work for Apply.
func (e *external) follow(ctx context.Context, mg *v1alpha1.FinalExport) (exportState, error) {
	l := &v1alpha1.TenantExportList{}
	if err := e.uncached.List(ctx, l, client.InNamespace(mg.Spec.ForProvider.Claim.Namespace), client.MatchingLabels(labelOf(mg))); err != nil {
		return exportState{}, errors.Wrap(err, "cannot list TenantExports")
	}
	exports := slices.DeleteFunc(l.Items, func(x v1alpha1.TenantExport) bool { return x.Spec.Trigger != v1alpha1.TriggerDeletion })
	seen := &mg.Status.AtProvider
	seen.Export = ""
	if len(exports) == 0 || seen.WaitingSince == nil {
		seen.WaitingSince = new(metav1.NewTime(e.now).Rfc3339Copy())
	}
	slices.SortFunc(exports, func(a, b v1alpha1.TenantExport) int { return cmp.Compare(b.Name, a.Name) })
	if len(exports) > 1 {
		e.replaced = slices.DeleteFunc(exports[1:], func(x v1alpha1.TenantExport) bool {
			return x.Status.Phase != v1alpha1.Failed || progressOf(&x).Sealed() // Keep a sealed bundle, even if data is missing from it.
		})
	}
	e.due = len(exports) == 0 || len(e.replaced) > 0
	if e.due {
		return exportState{reason: steading.ReasonExporting}, nil
	}
	return e.evaluate(seen, &exports[0]), nil
}

func progressOf(export *v1alpha1.TenantExport) *v1alpha1.EnvironmentExport {
	if len(export.Status.Environments) == 0 {
		return &v1alpha1.EnvironmentExport{}
	}
	return &export.Status.Environments[0]
}

func (e *external) evaluate(seen *v1alpha1.FinalExportObservation, export *v1alpha1.TenantExport) exportState {
	switch p := progressOf(export).Progress; {
	case p.Phase == v1alpha1.Complete:
		seen.Export = export.Name
		return exportState{}
	case failure.NothingToExport(p):
		return exportState{}
	case p.Phase == v1alpha1.Failed:
		left := nextTry(export, seen.WaitingSince.Time).Sub(e.now)
		e.RequeueAfter(left)
		e.due = left <= 0
		return exportState{steading.ReasonExportFailed, fmt.Sprintf("TenantExport %s failed, and will be retried: %s", export.Name, p.Message)}
	case p.Reason == steading.ReasonNoDestination:
		return exportState{steading.ReasonExportFailed, p.Message}
	default: // Omit the export's progress, because each change of the message would run the composition.
		return exportState{steading.ReasonExporting, "TenantExport " + export.Name + " is in progress"}
	}
}

// nextTry returns when a failed export is repeated.
func nextTry(export *v1alpha1.TenantExport, waitingSince time.Time) time.Time {
	p := progressOf(export)
	failedAt := cmp.Or(p.CompletedAt, &export.CreationTimestamp).Time
	if p.Defect != nil && (p.Defect.Reason == steading.ReasonVolumeLost || p.Defect.Reason == steading.ReasonRestoreUnfinished) {
		return failedAt.Add(retryAfterVolumeLoss)
	}
	return failedAt.Add(min(max(failedAt.Sub(waitingSince), firstRetry), lastRetry))
}

// Apply deletes the exports that were replaced, or else creates the next one.
func (e *external) Apply(ctx context.Context, mg *v1alpha1.FinalExport) error {
	e.RequeueNow()
	if len(e.replaced) > 0 {
		return ensure.Delete(ctx, e.client, &e.replaced[0])
	}
	p := mg.Spec.ForProvider
	err := e.client.Create(ctx, &v1alpha1.TenantExport{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Claim.Namespace, Name: names.FinalExport(p.Claim.Name, e.now), Labels: labelOf(mg)},
		Spec:       v1alpha1.TenantExportSpec{Environments: []string{p.Claim.Name}, Trigger: v1alpha1.TriggerDeletion, KeepFor: p.KeepFor},
	})
	return errors.Wrap(err, "cannot create a TenantExport")
}
