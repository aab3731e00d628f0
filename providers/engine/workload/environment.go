package workload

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
	"k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/node"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// minReady is how long an environment's container without a readiness check must run to be ready. This keeps a container that exits
// immediately from being reported as ready.
const minReady = 5 * time.Second

// ofEnvironment handles one reconcile of a Workload that belongs to an Environment. It also reports the progress of a deletion in the
// Environment's status.
type ofEnvironment struct {
	*external
	visits *cache.Expiring // the last inspection of each Workload, by UID
}

// ownImage reports whether an environment runs a custom image instead of the default runtime image. It checks p.User, which is set only for
// the default image.
func ownImage(p v1alpha1.WorkloadParameters) bool { return p.Environment != nil && p.User == "" }

func claimOf(w *v1alpha1.Workload) framework.Claim {
	return framework.EnvironmentClaim(cmp.Or(w.Spec.ForProvider.Environment, &v1alpha1.WorkloadEnvironment{}).Claim)
}

// shareOf returns the name of a workload's group for [framework.Managed.Share], which limits how many of the controller's workers a group
// can occupy. The workloads on all of a tenant's machines form one group, so that slow machines do not delay other tenants.
func shareOf(w *v1alpha1.Workload) string {
	if env := w.Spec.ForProvider.Environment; env != nil {
		return "tenant " + env.Identity.Tenant
	}
	return node.NameOf(w)
}

func (e ofEnvironment) Observe(ctx context.Context, w *v1alpha1.Workload) (framework.State, error) {
	if meta.WasDeleted(w) {
		return e.observeDeletion(ctx, w)
	}
	before := w.GetCondition(xpv2.TypeReady)
	state, err := e.external.Observe(ctx, w)
	switch {
	case err != nil || e.engine == nil: // Keep the last observed status.
	case e.have.State != engine.Running:
		w.Status.AtProvider.Listening = nil
	case framework.IsReady(w) && e.want.next(e.have) == nothing:
		if reason, message := e.unready(ctx, w, before); reason != "" {
			w.SetConditions(before) // This keeps the transition time if the condition is unchanged.
			framework.MarkNotReady(w, reason, message)
		}
	}
	return state, err
}

// unready returns the reason and message for a container that is running but not ready. The reason is empty if the container is ready.
func (e ofEnvironment) unready(ctx context.Context, w *v1alpha1.Workload, before xpv2.Condition) (xpv2.ConditionReason, string) {
	v, wasReady := e.inspectIfDue(ctx, w), before.Status == corev1.ConditionTrue
	switch ran := e.now().Sub(e.have.StartedAt); {
	case w.Spec.ForProvider.Environment.Setup != nil && (v.findings == nil && !wasReady || v.findings != nil && v.findings.SettingUp):
		return steading.ReasonSettingUp, "running the set-up steps"
	case w.Spec.ForProvider.Environment.Ready != nil:
		if v.failures == 0 || wasReady && before.ObservedGeneration == w.Generation && v.failures < maxFailures {
			return "", ""
		}
		return steading.ReasonCheckFailing, framework.CleanMessage(fmt.Sprintf(
			"the check in spec.runtime.ready does not pass, because %.400s: wait if the application is still starting, or %s", v.failure, termsFor(w).log))
	case !wasReady && ran.Abs() < minReady: // Abs, because the node's clock may be ahead.
		e.RequeueAfter(minReady - ran)
		return v1alpha1.ReasonUpdating, "the container is starting"
	default:
		return "", ""
	}
}

// observeDeletion observes a deleted Workload. If the container cannot be removed and an operator has set the abandon annotation, it stops
// waiting and reports the container as missing.
func (e ofEnvironment) observeDeletion(ctx context.Context, w *v1alpha1.Workload) (framework.State, error) {
	if w.GetCondition(steading.ConditionDeletionBlocked).Status == corev1.ConditionTrue {
		abandoned, err := e.claims.Abandoned(ctx, claimOf(w), w.Spec.ForProvider.Environment.Identity.UID)
		if err != nil {
			return framework.Unknown, err
		}
		if abandoned {
			e.claims.Event(ctx, claimOf(w), event.Warning("Abandoned",
				fmt.Errorf("container %s, its network and its volume may be left on the machine", names.Container(w.Namespace, w.Name))))
			return framework.Missing, nil
		}
	}
	state, err := e.observe(ctx, w)
	if err != nil {
		e.engine = nil
		return framework.Current, e.blocked(ctx, w, err)
	}
	return state, nil
}

func (e ofEnvironment) Delete(ctx context.Context, w *v1alpha1.Workload) error {
	if e.engine == nil {
		return nil
	}
	if err := e.claims.Leaving(ctx, claimOf(w)); err != nil {
		return err
	}
	if err := e.external.Delete(ctx, w); err != nil {
		return errors.Join(err, e.blocked(ctx, w, err))
	}
	return e.claims.Deleting(ctx, claimOf(w))
}

func (e ofEnvironment) blocked(ctx context.Context, w *v1alpha1.Workload, why error) error {
	return e.claims.DeletionBlocked(ctx, w, claimOf(w), steading.ReasonTargetUnreachable, fmt.Sprintf(
		"the container cannot be removed (%.500s). If the machine is permanently gone, ask an operator to set the annotation %s: %s on the Environment",
		why, names.AnnotationAbandon, w.Spec.ForProvider.Environment.Identity.UID))
}
