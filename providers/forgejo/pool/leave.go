package pool

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// deletionTimeout is how long a deleted pool waits for its runners before it reports DeletionBlocked. It exceeds the two minutes after
// which runners, by default, give up on an unreachable server.
const deletionTimeout = 3 * time.Minute

// leave advances a pool's deletion. It removes the runners, then the cache, the job namespace's policy objects, the token's
// RoleBinding and the finalizer. No step waits for the server.
func (p *reconciliation) leave(ctx context.Context) (reconcile.Result, error) {
	if !controllerutil.ContainsFinalizer(p.pool, names.Finalizer) {
		return reconcile.Result{}, nil
	}
	p.assignments.Leave(p.key)
	forgetQueue(p.key)
	standing, err := p.deleteRunners(ctx)
	if err != nil {
		return reconcile.Result{}, err
	}
	if len(standing) > 0 {
		return reconcile.Result{RequeueAfter: p.poll.After(false)}, p.reportRemaining(ctx, standing)
	}
	p.sweepLast(ctx)
	if err := errors.Join(p.sweepCaches(ctx), p.sweepRestrictions(ctx)); err != nil {
		return reconcile.Result{}, errors.Join(err, p.blocked(ctx, steading.ReasonGuardRailsNotWritten, err.Error()))
	}
	if len(p.memory.restricted) > 0 { // The cache server is still terminating.
		return reconcile.Result{RequeueAfter: time.Second}, nil
	}
	if err := p.policies.Release(ctx, p.pool); err != nil {
		return reconcile.Result{}, errors.Join(errors.Wrap(err, "cannot remove the quota and policies from the job namespace"), p.blocked(ctx, steading.ReasonGuardRailsNotWritten, err.Error()))
	}
	if err := p.rights.Revoke(ctx, tokenReader(p.pool)); err != nil {
		return reconcile.Result{}, err
	}
	before := p.pool.DeepCopy()
	controllerutil.RemoveFinalizer(p.pool, names.Finalizer)
	err = p.client.Patch(ctx, p.pool, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	if client.IgnoreNotFound(err) != nil {
		return reconcile.Result{}, errors.Wrap(err, "cannot remove the finalizer")
	}
	p.forget(ctx, p.key)
	return reconcile.Result{}, nil
}

// deleteRunners deletes all runners and returns those that still exist. It reads uncached, so that it misses no new one.
func (p *reconciliation) deleteRunners(ctx context.Context) (framework.Standing, error) {
	all, err := p.list(ctx, p.uncached)
	if err != nil {
		return nil, err
	}
	var standing framework.Standing
	for n := range all {
		i := &all[n]
		standing = append(standing, i.Name)
		if i.DeletionTimestamp != nil {
			continue
		}
		if err := p.client.Delete(ctx, i, client.Preconditions{UID: &i.UID}); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrapf(err, "cannot delete RunnerInstance %s", i.Name)
		}
	}
	slices.Sort(standing)
	return standing, nil
}

// reportRemaining names the remaining runners in the Runner's status. After deletionTimeout, it also names them in the RunnerPool's status.
func (p *reconciliation) reportRemaining(ctx context.Context, standing framework.Standing) error {
	message := fmt.Sprintf("waiting for the runners %s to be deleted", standing)
	leaving := xpv2.Deleting().WithMessage(message).WithObservedGeneration(p.pool.Generation)
	if !p.pool.GetCondition(leaving.Type).Equal(leaving) {
		p.pool.SetConditions(leaving)
		if err := p.put(ctx, &p.pool.Status); err != nil {
			return err
		}
	}
	if p.now.Sub(p.pool.DeletionTimestamp.Time) < deletionTimeout {
		return p.report.Deleting(ctx, claimOf(p.pool))
	}
	return p.blocked(ctx, steading.ReasonWaitingForDependents, message)
}

func (p *reconciliation) blocked(ctx context.Context, reason xpv2.ConditionReason, message string) error {
	return p.report.Blocked(ctx, claimOf(p.pool), reason, message)
}

// sweepLast removes leftover registrations and objects. Failures are only logged, so they do not block the deletion.
func (p *reconciliation) sweepLast(ctx context.Context) {
	p.session = p.memory.session
	if listing, _ := p.listing(); listing != nil {
		if err := p.sweepRegistrations(ctx, listing); err != nil {
			p.log.Info("Cannot clean up the registrations of a deleted pool", "pool", p.key.Name, "error", framework.Clean(err))
		}
	}
	for _, namespace := range p.pool.JobNamespaces() {
		if _, err := p.sweepNamespace(ctx, namespace); err != nil {
			p.log.Info("Cannot clean up a job namespace of a deleted pool", "pool", p.key.Name, "namespace", namespace, "error", framework.Clean(err))
		}
	}
}
