package boundary

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/deletionblockers"
)

// observeDeletion tracks the namespace's deletion. It returns Missing only if the namespace is confirmed gone or drained, belongs to
// someone else, or was abandoned.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.Boundary, ns *corev1.Namespace, err error) (framework.State, error) {
	p := mg.Spec.ForProvider
	claim := framework.EnvironmentClaim(p.Claim)
	if hasProxy(mg) {
		if err := e.credentials.release(ctx, mg); err != nil {
			return framework.Unknown, err
		}
	}
	if err != nil {
		return e.unreachable(ctx, mg, err)
	}
	if ns == nil {
		mg.Status.AtProvider.Blockers = nil
		return framework.Missing, e.clearDeletionBlocked(ctx, mg)
	}
	if err := e.o.Claims.Ours(ctx, ns, p.Identity, claim); err != nil {
		if errors.As(err, new(*framework.NotOursError)) {
			return framework.Missing, nil
		}
		return framework.Current, err
	}
	e.namespace = ns
	if mg.GetCondition(xpv2.TypeReady).Reason != xpv2.ReasonDeleting {
		// Report the deletion on the Environment during the first reconcile, because the deletion may take a long time.
		if err := e.o.Claims.Leaving(ctx, claim); err != nil {
			return framework.Current, err
		}
	}
	if ns.DeletionTimestamp == nil {
		if err := e.wait(ctx, mg); err != nil || e.waiting || mg.GetCondition(steading.ConditionDeletionBlocked).Status != corev1.ConditionTrue {
			return framework.Current, err
		}
		return e.removeAgain(ctx, mg, ns)
	}
	f := deletionblockers.Find(ctx, ns, e.metadata, e.mapper, e.o.Clock.Now())
	mg.Status.AtProvider.Blockers = f.Lines
	e.requeueFor(f)
	if !f.Blocked && e.drained(ctx, mg, ns) {
		return framework.Missing, e.clearDeletionBlocked(ctx, mg)
	}
	if !f.Blocked {
		return framework.Current, e.clearDeletionBlocked(ctx, mg)
	}
	e.RequeueAfter(e.o.Deletion.Next(ns.DeletionTimestamp.Time, e.o.Clock.Now()))
	return framework.Current, e.o.Claims.DeletionBlocked(ctx, mg, claim, steading.ReasonNamespaceBlocked, f.Message(ns.Name))
}

// wait sets e.waiting while the environment still has Releases.
func (e *external) wait(ctx context.Context, mg *v1alpha1.Boundary) error {
	p := mg.Spec.ForProvider
	standing, err := e.dependents.StandingBefore(ctx, mg, names.LabelComposite, string(p.Identity.UID))
	if err != nil {
		return err
	}
	e.waiting = len(standing) > 0
	if e.waiting {
		mg.Status.AtProvider.Blockers = []string{"waiting for " + standing.String()}
		// This requeue is only a fallback: the deletion of a Release enqueues the Boundary.
		e.RequeueAfter(e.o.Deletion.Next(mg.GetDeletionTimestamp().Time, e.o.Clock.Now()))
		if e.pull, err = e.sourceOfPullSecret(ctx, p); err != nil {
			// Ignore the error: the pull Secret may be gone already, and uninstalling the Releases does not need it.
			e.pull = nil
		}
		return nil
	}
	mg.Status.AtProvider.Blockers = nil
	return nil
}

// removeAgain retries a failed deletion of the namespace. A rejected request is handled like an unreachable cluster.
func (e *external) removeAgain(ctx context.Context, mg *v1alpha1.Boundary, ns *corev1.Namespace) (framework.State, error) {
	if err := e.remove(ctx, ns); err != nil {
		return e.unreachable(ctx, mg, err)
	}
	e.namespace = nil // Delete has nothing left to do.
	return framework.Current, nil
}

// requeueFor requeues the Boundary, because a slow deletion counts as blocked after deletionblockers.Timeout, and no watch event marks
// that moment.
func (e *external) requeueFor(f deletionblockers.Finding) {
	after := e.o.Poll.After(false)
	if f.Settled > 0 {
		after = min(after, f.Settled+time.Second)
	}
	e.RequeueAfter(after)
}

// clearDeletionBlocked clears DeletionBlocked and updates the claim.
func (e *external) clearDeletionBlocked(ctx context.Context, mg *v1alpha1.Boundary) error {
	if !framework.MarkDeletionUnblocked(mg) {
		return nil
	}
	return e.o.Claims.Deleting(ctx, claimOf(mg))
}

// unreachable reports the deletion as blocked by err, until the cluster is reachable or an operator abandons the cluster.
func (e *external) unreachable(ctx context.Context, mg *v1alpha1.Boundary, err error) (framework.State, error) {
	p := mg.Spec.ForProvider
	claim := framework.EnvironmentClaim(p.Claim)
	abandoned, herr := clusterclient.ReportBlocked(ctx, e.o.Claims, mg, claim, p.Identity.UID, fmt.Sprintf("namespace %s cannot be deleted yet", p.Namespace), err)
	switch {
	case herr != nil:
		return framework.Unknown, herr
	case abandoned:
		e.o.Claims.Event(ctx, claim, event.Warning("Abandoned", errors.Errorf("the cluster of context %s was abandoned; namespace %s and its contents may remain on that cluster", p.Context, p.Namespace)))
		return framework.Missing, nil
	}
	return framework.Unknown, err
}
