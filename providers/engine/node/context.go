package node

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/credential"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// tenantNode handles one reconcile of an EngineNode that belongs to a Context. In addition to the logic for any node, it manages the
// Context's credential and status.
type tenantNode struct {
	*external
	credentials

	kept *corev1.Secret // the last working credential, or nil if none has worked yet
}

func claimOf(n *v1alpha1.EngineNode) framework.Claim {
	return framework.ContextClaim(cmp.Or(n.Spec.ForProvider.Context, &v1alpha1.NodeContext{}).Claim)
}

// tenantOf returns a node's tenant, or "" for an operator's node.
func tenantOf(n *v1alpha1.EngineNode) string {
	return cmp.Or(n.Spec.ForProvider.Context, &v1alpha1.NodeContext{}).Identity.Tenant
}

func (e *tenantNode) Observe(ctx context.Context, n *v1alpha1.EngineNode) (_ framework.State, err error) {
	e.kept, err = e.keeper.Read(ctx, contextOf(n))
	if err != nil {
		return framework.Unknown, err
	}
	if meta.WasDeleted(n) {
		if e.workloads, err = workloadsOn(ctx, e.uncached, n.Name); err != nil {
			return framework.Unknown, err
		}
		if len(e.workloads) == 0 {
			return e.remains(ctx, n)
		}
	}
	// Renew the credential even if the node is being deleted, because removing its workloads may need the new credential.
	refused := e.renew(ctx, n)
	if refused != nil {
		e.RequeueAfter(pingInterval)
	}
	if e.kept != nil {
		n.Status.AtProvider.CredentialWarning, n.Status.AtProvider.CredentialExpiresAt = credential.ExpiryWarning(e.kept.Data, time.Now())
	}
	// Do not fall back to the stored credential at a new endpoint, because it may have been sealed for the old endpoint only.
	if refused != nil && (e.kept == nil || unverified(n)) {
		report(n, refused)
		return framework.Current, nil
	}
	if _, err := e.external.Observe(ctx, n); err != nil {
		return framework.Current, err
	}
	e.pruneImages(ctx, n)
	if refused == nil || meta.WasDeleted(n) {
		return framework.Current, nil
	}
	_, advice := explain(refused, n.Spec.ForProvider.Endpoint)
	return framework.Unknown, fmt.Errorf("the Context's current settings do not work, so the last good credential stays in use: %s%w", advice, refused)
}

// remains returns Current if the stored credential or the RoleBinding of a deleted node still exists, and Missing otherwise.
func (e *tenantNode) remains(ctx context.Context, n *v1alpha1.EngineNode) (framework.State, error) {
	right, found, err := ensure.Find(ctx, e.uncached, readerBindingOf(n))
	if e.kept != nil || found && right.GetDeletionTimestamp() == nil && framework.Ours(right, contextOf(n).Identity, "") == nil {
		return framework.Current, err
	}
	return framework.Missing, err
}

func (e *tenantNode) Delete(ctx context.Context, n *v1alpha1.EngineNode) error {
	if len(e.workloads) > 0 {
		return e.waitForEnvironments(ctx, n)
	}
	if err := e.release(ctx, n); err != nil {
		return err
	}
	e.RequeueNow()
	framework.MarkDeletionUnblocked(n)
	return e.claims.Deleting(ctx, claimOf(n))
}

// waitForEnvironments lists the machine's remaining environments in the Context's status. It reports the deletion as blocked if a user
// still has to delete any of them.
func (e *tenantNode) waitForEnvironments(ctx context.Context, n *v1alpha1.EngineNode) error {
	var all, staying framework.Standing
	for _, name := range e.workloads {
		w := &v1alpha1.Workload{}
		if err := e.engines.client.Get(ctx, client.ObjectKey{Namespace: n.Namespace, Name: name}, w); err != nil {
			return client.IgnoreNotFound(err) // On NotFound, the next reconcile follows after the backoff.
		}
		name = cmp.Or(w.Labels[names.LabelEnvironment], "an operator's Workload "+name)
		if all = append(all, name); !meta.WasDeleted(w) {
			staying = append(staying, name)
		}
	}
	if len(staying) == 0 {
		framework.MarkDeletionUnblocked(n)
		return e.claims.WaitingFor(ctx, claimOf(n), "waiting for the deletion of the environments on this context: "+all.String())
	}
	return e.claims.DeletionBlocked(ctx, n, claimOf(n), steading.ReasonWaitingForDependents,
		fmt.Sprintf("the context cannot be deleted while environments are on it: %s; machines have no backups, so save their files with kubectl steading cp, and then delete them", staying))
}
