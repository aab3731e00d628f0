package cluster

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/clusterclient"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// observeDeletion is Observe during deletion. The stored credential stays in use, because the environments need it for their own
// deletion.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.Cluster) (framework.State, error) {
	if e.stored != nil {
		if err := e.use(ctx, mg); err != nil {
			return framework.Current, err
		}
		e.observeRenewal(ctx, mg)
		return framework.Current, nil
	}
	standing, err := e.dependents(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	reads, err := e.mayRead(ctx, mg)
	if err != nil {
		return framework.Unknown, err
	}
	if len(standing.names) > 0 || reads {
		return framework.Current, nil
	}
	e.releaseResources(ctx, mg)
	return framework.Missing, nil
}

// observeRenewal accepts a new working credential for the same cluster during deletion, because the deletion may be unable to finish with
// the old credential.
func (e *external) observeRenewal(ctx context.Context, mg *v1alpha1.Cluster) {
	of, err := e.offered(ctx, mg)
	_, e.unread = split(err)
	e.hold(ctx, mg, of)
	if of == nil || of.endpoint.sameConnection(e.stored.endpoint) {
		return
	}
	if e.try(mg, of).up() && !e.stored.moves(of) {
		e.proof = of
	}
}

// Delete waits for the context's environments, removes the roles and policies from the cluster, and cleans up the control plane.
func (e *external) Delete(ctx context.Context, mg *v1alpha1.Cluster) error {
	if e.proof != nil {
		return e.renew(ctx, mg)
	}
	again := e.o.Deletion.Next(mg.DeletionTimestamp.Time, e.o.Clock.Now())
	if e.unread != nil {
		again = retryInterval
	}
	e.RequeueAfter(again)
	standing, err := e.dependents(ctx, mg)
	if err != nil {
		return err
	}
	if len(standing.names) > 0 {
		e.repairGuard(ctx, mg)
		return e.wait(ctx, mg, standing)
	}
	if e.stored != nil {
		if done, err := e.unguard(ctx, mg); err != nil || !done {
			return err
		}
		e.warnUnclaimed(ctx, mg)
	}
	return e.clear(ctx, mg)
}

// repairGuard keeps the admission policies up to date while environments remain. The policies let only the credential's user delete the
// environments' namespaces, and a renewed credential may have a different user. Errors are ignored, because the environments report the
// resulting failures.
func (e *external) repairGuard(ctx context.Context, mg *v1alpha1.Cluster) {
	if e.observeGuard(ctx, mg) != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	e.guard.install(ctx, e.stale, &e.faults)
}

// wait reports on the Context which environments remain. The deletion counts as blocked if any of these environments is not being deleted.
func (e *external) wait(ctx context.Context, mg *v1alpha1.Cluster, standing dependents) error {
	if len(standing.staying) == 0 {
		framework.MarkDeletionUnblocked(mg)
		return e.o.Claims.WaitingFor(ctx, claimOf(mg), fmt.Sprintf("waiting for the deletion of the environments on the context: %s", standing.leaving))
	}
	return e.blocked(ctx, mg, steading.ReasonWaitingForDependents, fmt.Sprintf(
		"the context cannot be deleted while environments are on it: %s; move them to another context with kubectl steading move", standing.staying))
}

// unguard removes the context from the cluster's roles and admission policies. It reports whether the deletion can continue, because the
// removal is done or was given up.
func (e *external) unguard(ctx context.Context, mg *v1alpha1.Cluster) (bool, error) {
	if !e.seen.tried {
		return false, nil // The monitor enqueues the Cluster after its first probe.
	}
	err := e.removeGuard(ctx, mg)
	if err == nil || kerrors.IsConflict(err) {
		return err == nil, err
	}
	if why, may := refused(err); may {
		e.warnLeftovers(ctx, mg, why)
		return true, nil
	}
	given, aerr := e.abandoned(ctx, mg, err)
	if given || aerr != nil || e.seen.problem != nil {
		return given, aerr
	}
	return false, err // Retry, because no watch fires when the removal becomes possible.
}

// removeGuard removes the context's objects from the stored endpoint's cluster. A failed step does not skip the other steps.
func (e *external) removeGuard(ctx context.Context, mg *v1alpha1.Cluster) error {
	if e.seen.problem != nil {
		return e.seen.problem
	}
	g, err := guardOf(mg, e.monitors.get(mg.Name, e.stored.endpoint))
	if err != nil {
		return err
	}
	var errs []error
	for _, uninstall := range []func(context.Context, client.Client) error{gateconfig.Uninstall, egressproxy.RemoveNamespace} {
		step, cancel := context.WithTimeout(ctx, requestTimeout)
		// Ignore Forbidden: a credential that may not read these objects cannot have created them.
		if err := uninstall(step, g.client); !kerrors.IsForbidden(err) {
			errs = append(errs, err)
		}
		cancel()
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return decisive(append(errs, g.remove(ctx)))
}

// abandoned reports whether an operator has abandoned the cluster. If the operator has not, it marks the deletion as blocked.
func (e *external) abandoned(ctx context.Context, mg *v1alpha1.Cluster, why error) (bool, error) {
	f := mg.Spec.ForProvider
	given, err := e.o.Claims.Abandoned(ctx, framework.ContextClaim(f.Claim), f.Identity.UID)
	if err != nil {
		return false, err
	}
	if given {
		e.warnLeftovers(ctx, mg, "the cluster was abandoned: "+why.Error())
		return true, nil
	}
	return false, e.blocked(ctx, mg, clusterclient.ReasonOf(why), fmt.Sprintf(
		"the admission policies and roles cannot be removed from the cluster: %s. If this cannot be fixed, ask an operator to set the annotation %s: %s on the Context", why, names.AnnotationAbandon, f.Identity.UID))
}

// warnLeftovers warns that roles and policies may remain on the cluster.
func (e *external) warnLeftovers(ctx context.Context, mg *v1alpha1.Cluster, why string) {
	e.o.Claims.Event(ctx, claimOf(mg), event.Warning("Abandoned", errors.Errorf(
		"roles and admission policies with the label %s=%s may be left on %s: %s", names.LabelManagedBy, names.ManagedBy, e.stored.endpoint.Server, why)))
}

// warnUnclaimed warns that the namespaces of abandoned environments remain on the cluster. Their volumes may hold the only copy of the data.
func (e *external) warnUnclaimed(ctx context.Context, mg *v1alpha1.Cluster) {
	if left := mg.Status.AtProvider.Unclaimed.GetNamespaces(); len(left) > 0 {
		e.o.Claims.Event(ctx, claimOf(mg), event.Warning("Abandoned", errors.Errorf(
			"the namespaces of abandoned environments are left on %s, with their volumes: %s", e.stored.endpoint.Server, framework.Standing(left))))
	}
}

// clear deletes the Cluster's objects on the control plane. The stored credential is deleted last, so that the Cluster still counts as
// existing and is retried if an earlier step fails.
func (e *external) clear(ctx context.Context, mg *v1alpha1.Cluster) error {
	p := mg.Spec.ForProvider
	e.informed.Of(ctx, mg.Name)
	if err := e.offers.Unrequest(ctx, claimed(mg)); err != nil {
		return err
	}
	if err := e.readAccess().Revoke(ctx, reader(p)); err != nil {
		return err
	}
	if e.stored != nil {
		if err := e.keeper.Forget(ctx, e.stored.secret); err != nil {
			return err
		}
	}
	e.RequeueNow()
	return e.clearDeletionBlocked(ctx, mg)
}

// mayRead reports whether the RoleBinding that lets the provider read the tenant's Secrets still exists.
func (e *external) mayRead(ctx context.Context, mg *v1alpha1.Cluster) (bool, error) {
	p := mg.Spec.ForProvider
	b := &rbacv1.RoleBinding{}
	err := e.reader.Get(ctx, client.ObjectKeyFromObject(reader(p)), b)
	if kerrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, errors.Wrap(err, "cannot check for the permission to read the context's credential")
	}
	// A RoleBinding that is already being deleted, for example together with its namespace, counts as gone.
	return b.DeletionTimestamp == nil && framework.Ours(b, p.Identity, "") == nil, nil
}

// releaseResources releases the Cluster's monitors, watches and clients.
func (e *external) releaseResources(ctx context.Context, mg *v1alpha1.Cluster) {
	e.monitors.drop(mg.Name)
	e.informed.Of(ctx, mg.Name)
	e.registered.forget(mg.Name)
	e.clusterSet.Remove(clusterOf(mg))
}

func (e *external) blocked(ctx context.Context, mg *v1alpha1.Cluster, reason xpv2.ConditionReason, message string) error {
	return e.o.Claims.DeletionBlocked(ctx, mg, claimOf(mg), reason, message)
}

// clearDeletionBlocked clears DeletionBlocked and updates the claim.
func (e *external) clearDeletionBlocked(ctx context.Context, mg *v1alpha1.Cluster) error {
	framework.MarkDeletionUnblocked(mg)
	return e.o.Claims.Deleting(ctx, claimOf(mg))
}
