package transfer

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// maxAttempts is how often a transfer is begun before it fails.
const maxAttempts = 3

// Reasons of exports and restores, in addition to those of bundles, units and Tasks.
const (
	reasonNoEnvironment xpv2.ConditionReason = "NoEnvironment"
	reasonNoData        xpv2.ConditionReason = "NoData"
	// ReasonNotOnKubernetes skips an environment on a machine.
	ReasonNotOnKubernetes xpv2.ConditionReason = "NotOnKubernetes"
	reasonClaimDiffers    xpv2.ConditionReason = "ClaimDiffers"
	reasonNoPath          xpv2.ConditionReason = "NoPath"
)

// A failedError ends an attempt. Other errors are tried again within it.
type failedError struct {
	reason  xpv2.ConditionReason
	message string
}

func (f *failedError) Error() string { return f.message }

func fail(reason xpv2.ConditionReason, format string, args ...any) error {
	return &failedError{reason, fmt.Sprintf(format, args...)}
}

// reasonOf returns the reason of an error that ends an attempt, or "" for other errors.
func reasonOf(err error) xpv2.ConditionReason {
	var failed *failedError
	switch {
	case errors.As(err, &failed):
		return failed.reason
	case errors.Is(err, catalog.ErrNoBundle):
		return xpv2.ConditionReason(bundle.BundleNotFound)
	case errors.Is(err, catalog.ErrNoKey):
		return xpv2.ConditionReason(bundle.WrongKey)
	case errors.Is(err, catalog.ErrNoPath):
		return reasonNoPath
	case errors.Is(err, bucket.ErrUploadLost):
		return runtimev1.ReasonInterrupted
	default:
		return xpv2.ConditionReason(bundle.ReasonOf(err))
	}
}

// A run is one environment's export or restore during one reconcile.
type run struct {
	*transfers
	*v1alpha1.Progress
	// owner is the object that requested the run, and kind is its kind.
	owner       client.Object
	kind        string
	environment runtimev1.ClaimReference

	now     time.Time
	catalog *catalog.Catalog
	claim   *steading.Environment
	// runtime is the Release of the environment's runtime.
	runtime *runtimev1.Release
	// task is the desired Task, and taskBefore the Task as it was read.
	task, taskBefore *runtimev1.Task
	// taken is the store of the step that was taken last, if it has one.
	taken *runtimev1.FoundStore
	// stepLimit is how long a step may take that begins before the hold.
	stepLimit time.Duration
	// again is the time until the next step.
	again time.Duration
}

// advance takes one step, writes the Task, and notes in the progress what went wrong.
func (r *run) advance(ctx context.Context, step func(context.Context) error) time.Duration {
	r.now, r.again, r.Phase, r.Reason = r.o.Clock.Now(), atOnce, cmp.Or(r.Phase, v1alpha1.Pending), ""
	err := step(ctx)
	if err == nil {
		err = r.writeTask(ctx)
	}
	switch reason := reasonOf(err); {
	case err == nil, kerrors.IsConflict(err):
	case reason == "":
		r.wait(kit.CleanMessage(err.Error()))
		if r.task != nil { // The environment may be paused meanwhile.
			r.again = 2 * time.Second
		}
	case (reason == runtimev1.ReasonInterrupted || reason == mover.StoreUnreachable && r.PausedSeconds > 0) && r.Attempts < maxAttempts:
		r.Task, r.Message = "", "starting again: "+err.Error()
		r.o.Record.Event(r.owner, event.Warning(event.Reason(reason), err))
	default:
		r.finish(v1alpha1.Failed, reason, err.Error())
		r.o.Claims.Event(ctx, kit.EnvironmentClaim(r.environment), event.Warning(event.Reason(reason), errors.Wrapf(err, "%s failed", r.purpose())))
	}
	return r.again
}

func (r *run) purpose() string { return r.kind + " " + r.owner.GetName() }

// wait says what the next step waits for.
func (r *run) wait(message string) { r.Message, r.again = message, poll }

func (r *run) finish(phase v1alpha1.Phase, reason xpv2.ConditionReason, message string) {
	r.Phase, r.Reason, r.Message, r.Task, r.CompletedAt = phase, reason, message, "", new(metav1.NewTime(r.now))
}

// openCatalog opens the catalog of the environment's tenant.
func (r *run) openCatalog(ctx context.Context) (err error) {
	tenant, _ := names.TenantOf(r.environment.Namespace)
	if r.catalog, err = r.catalogs.Open(ctx, tenant); err != nil {
		r.Reason = steading.ReasonNoDestination
		return err
	}
	r.useOwnersKeys()
	return nil
}

// readEnvironment reads the claim, and the runtime's Release if there is one. If uid is set, the claim must have it.
func (r *run) readEnvironment(ctx context.Context, uid types.UID) error {
	r.claim, r.runtime = &steading.Environment{}, &runtimev1.Release{}
	key := client.ObjectKey(r.environment)
	err := r.client.Get(ctx, key, r.claim)
	if err != nil || cmp.Or(uid, r.claim.UID) != r.claim.UID {
		err = r.uncached.Get(ctx, key, r.claim)
	}
	switch {
	case kerrors.IsNotFound(err) || meta.WasDeleted(r.claim):
		return fail(reasonNoEnvironment, "there is no Environment %s in namespace %s", key.Name, key.Namespace)
	case err != nil:
		return err
	case cmp.Or(uid, r.claim.UID) != r.claim.UID:
		return fail(reasonNoEnvironment, "this was meant for the Environment with UID %.40s, and %s has UID %s", uid, key.Name, r.claim.UID)
	}
	return cmp.Or(r.addRemoved(ctx), client.IgnoreNotFound(r.client.Get(ctx, r.taskKey(), r.runtime)))
}

// withoutData says why the environment has no data to copy or to replace.
func (r *run) withoutData() error {
	switch {
	case r.runtime.Name == "" && r.claim.Status.Power != "":
		return fail(ReasonNotOnKubernetes, "it runs on a machine without Kubernetes, which backups do not reach")
	case r.runtime.Name == "":
		return fail(reasonNoData, "nothing of it is deployed")
	case r.claim.Spec.From != nil && r.claim.Status.GetCondition(steading.ConditionRestored).Status != corev1.ConditionTrue:
		return fail(reasonNoData, "its spec.from is not restored yet")
	default:
		return nil
	}
}
