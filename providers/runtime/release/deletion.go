package release

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/pendingbackups"
)

// uninstallAttempts is the number of failed uninstalls after which the controller gives up, if the namespace is about to be deleted.
// Deleting the namespace then removes the release.
const uninstallAttempts = 3

// spared reports whether the release must stay installed for a backup of the deleted environment.
func (c *connector) spared(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	p := mg.Spec.ForProvider
	return pendingbackups.Environment{Cache: c.client, Uncached: c.system, Identity: p.Identity, Claim: p.Claim}.Spares(ctx, mg)
}

// observeDeletion tracks the uninstall. It returns Missing once Helm has no record that belongs to this environment, or the namespace is
// gone or terminating.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.Release, ns *corev1.Namespace, err error) (framework.State, error) {
	if err != nil {
		return e.unreachable(ctx, mg, err)
	}
	op := e.operations.of(keyOf(mg))
	if op != nil && op.running {
		e.operations.interrupt(keyOf(mg))
		e.deleting(mg, "")
		return framework.Current, nil
	}
	p := mg.Spec.ForProvider
	if ns == nil || ns.DeletionTimestamp != nil || !framework.Stamped(ns, p.Identity) {
		return framework.Missing, e.forget(ctx, mg)
	}
	h, err := e.readHistory(ctx, mg)
	if err != nil && !errors.As(err, new(*framework.NotOursError)) {
		return e.unread(ctx, mg, err)
	}
	last := h.Last()
	if last == nil {
		return framework.Missing, e.forget(ctx, mg)
	}
	if err := e.ours(ctx, p, *last); err != nil {
		if errors.As(err, new(*framework.NotOursError)) {
			return framework.Missing, e.forget(ctx, mg)
		}
		return framework.Current, err
	}
	if standing, err := e.dependents(ctx, mg); err != nil || len(standing) > 0 {
		e.deleting(mg, "waiting for "+standing.String())
		// This requeue is only a fallback: the Edge's deletion enqueues the Release.
		e.RequeueAfter(e.o.Deletion.Next(mg.GetDeletionTimestamp().Time, e.o.Clock.Now()))
		return framework.Current, err
	}
	switch t, err := e.blockingTask(ctx, mg); {
	case err != nil:
		return framework.Current, err
	case t != nil && p.Component != nil: // The Task may be copying the component's data.
		e.deleting(mg, "waiting for "+t.Spec.ForProvider.Purpose)
		return framework.Current, nil
	}
	if !op.failed(uninstalling, "") {
		e.verdict.uninstall = true
		e.deleting(mg, "")
		return framework.Current, nil
	}
	return e.uninstallAgain(ctx, mg, op)
}

// dependents lists the environment's remaining Edges. They must be deleted before the runtime's Release, so that no hostname points at a
// deleted Service. The Release of a component does not wait for them, because a component can be removed while the Edge stays.
func (e *external) dependents(ctx context.Context, mg *v1alpha1.Release) (framework.Standing, error) {
	if mg.Spec.ForProvider.Component != nil {
		return nil, nil
	}
	d := framework.Dependents{Reader: e.system, Kinds: []schema.GroupVersionKind{v1alpha1.GroupVersion.WithKind(v1alpha1.EdgeKind)}}
	return d.StandingBefore(ctx, mg, names.LabelComposite, string(mg.Spec.ForProvider.Identity.UID))
}

// uninstallAgain retries a failed uninstall with backoff. After uninstallAttempts failures, it gives up if the namespace is about to be
// deleted, and otherwise reports the deletion as blocked.
func (e *external) uninstallAgain(ctx context.Context, mg *v1alpha1.Release, op *operation) (framework.State, error) {
	claim := claimOf(mg)
	why := framework.CleanMessage(op.err.Error())
	if left, err := e.leftToNamespace(ctx, mg, op); left || err != nil {
		return framework.Missing, err
	}
	e.deleting(mg, why)
	if wait := op.retry(e.o.Clock.Now()); wait > 0 {
		e.RequeueAfter(wait)
	} else {
		e.verdict.uninstall = true
	}
	if op.attempts < uninstallAttempts {
		return framework.Current, nil
	}
	return framework.Current, e.o.Claims.DeletionBlocked(ctx, mg, claim, steading.ReasonDeployFailed, why)
}

// unread handles a failure to read Helm's records during deletion. The failure blocks the deletion as an unreachable cluster does, and
// counts as a failed uninstall.
func (e *external) unread(ctx context.Context, mg *v1alpha1.Release, err error) (framework.State, error) {
	op := e.operations.fail(keyOf(mg), uninstalling, err)
	if left, err := e.leftToNamespace(ctx, mg, op); left || err != nil {
		return framework.Missing, err
	}
	e.deleting(mg, framework.CleanMessage(err.Error()))
	return e.unreachable(ctx, mg, err)
}

// leftToNamespace reports whether the controller stops trying to uninstall the release. It stops after uninstallAttempts failures if the
// namespace is about to be deleted, which removes the release too.
func (e *external) leftToNamespace(ctx context.Context, mg *v1alpha1.Release, op *operation) (bool, error) {
	if op.attempts < uninstallAttempts {
		return false, nil
	}
	due, err := e.namespaceIsDue(ctx, mg)
	if err != nil || !due {
		return false, err
	}
	e.o.Claims.Event(ctx, claimOf(mg), event.Warning("UninstallFailed", errors.Errorf("%s; the remaining objects will be deleted with the namespace", framework.CleanMessage(op.err.Error()))))
	return true, e.forget(ctx, mg)
}

// namespaceIsDue reports whether the namespace is about to be deleted, which also deletes all objects of the release.
func (e *external) namespaceIsDue(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	b := &v1alpha1.Boundary{}
	id := mg.Spec.ForProvider.Identity
	err := e.system.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, b)
	if kerrors.IsNotFound(err) {
		return true, nil
	}
	return b.DeletionTimestamp != nil, errors.Wrap(err, "cannot read the environment's Boundary")
}

func (e *external) deleting(mg *v1alpha1.Release, why string) {
	st := &mg.Status.AtProvider
	st.State, st.Reason, st.Message = v1alpha1.ReleaseDeleting, "", why
}

// forget drops a deleted Release's in-memory state, watches and read permissions.
func (e *external) forget(ctx context.Context, mg *v1alpha1.Release) error {
	e.operations.forget(keyOf(mg))
	e.meters.forget(keyOf(mg))
	e.gatherer.Forget(mg.Spec.ForProvider.Namespace)
	e.inspections.Delete(keyOf(mg))
	e.listeners.Delete(keyOf(mg))
	if err := e.values.unfollow(ctx, mg); err != nil {
		return err
	}
	if mg.GetCondition(steading.ConditionDeletionBlocked).Status != corev1.ConditionTrue {
		return nil
	}
	return e.o.Claims.Deleting(ctx, claimOf(mg))
}

// unreachable reports the deletion as blocked by err, until the cluster is reachable or an operator abandons the cluster.
func (e *external) unreachable(ctx context.Context, mg *v1alpha1.Release, err error) (framework.State, error) {
	p := mg.Spec.ForProvider
	what := fmt.Sprintf("release %s in namespace %s cannot be uninstalled yet", p.ReleaseName, p.Namespace)
	abandoned, herr := clusterclient.ReportBlocked(ctx, e.o.Claims, mg, claimOf(mg), p.Identity.UID, what, err)
	switch {
	case herr != nil:
		return framework.Unknown, herr
	case abandoned:
		return framework.Missing, e.forget(ctx, mg)
	}
	return framework.Unknown, err
}

// Delete starts to uninstall the release in the background.
func (e *external) Delete(_ context.Context, mg *v1alpha1.Release) error {
	if !e.verdict.uninstall {
		return nil
	}
	p, key := *mg.Spec.ForProvider.DeepCopy(), keyOf(mg)
	e.operations.begin(key, uninstalling, "", func(ctx context.Context) (*steading.ChosenImage, error) { //nolint:contextcheck // The operation outlives the reconcile.
		h, err := e.cluster.helm(ctx, p)
		if err != nil {
			return nil, err
		}
		e.saveBeforeStop(ctx, key, p, nil)
		return nil, h.Uninstall()
	})
	return nil
}
