package placement

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// finalizer retains a Placement until its environment is gone. It is Crossplane's standard finalizer for managed resources.
const finalizer = managed.FinalizerName

// addFinalizers adds the finalizer to the tenant's Placements. It runs before any grant, so that a Placement with a grant cannot disappear
// unnoticed.
func (p *reconciliation) addFinalizers(ctx context.Context) error {
	for i := range p.placements {
		pl := &p.placements[i]
		if meta.WasDeleted(pl) || meta.IsPaused(pl) || !controllerutil.AddFinalizer(pl, finalizer) {
			continue
		}
		err := p.client.Update(ctx, pl)
		if kerrors.IsNotFound(err) {
			p.gone[i] = true
			continue
		}
		if err != nil {
			return errors.Wrapf(err, "cannot add the finalizer to Placement %s", pl.Name)
		}
	}
	return nil
}

// tearDown finds the deleted or expired Placements whose environment is gone, and records their usage events.
func (p *reconciliation) tearDown(ctx context.Context) error {
	deleted := false
	for i := range p.placements {
		deleted = deleted || needsTeardown(&p.placements[i])
	}
	if !deleted {
		return nil
	}
	dependents := p.dependents
	if slices.ContainsFunc(p.placements, func(pl v1alpha1.Placement) bool { return pl.Status.AtProvider.Grant.OnMachine() }) {
		dependents.Kinds = append(slices.Clone(dependents.Kinds), enginev1.GroupVersion.WithKind(enginev1.WorkloadKind))
	}
	standing, err := dependents.StandingBy(ctx, names.LabelTenant, p.tenant, names.LabelComposite)
	if err != nil {
		return err
	}
	for i := range p.placements {
		pl := &p.placements[i]
		if !needsTeardown(pl) {
			continue
		}
		if s := standing[string(pl.Spec.ForProvider.Identity.UID)]; len(s) > 0 {
			p.standing[i] = s
			if err := p.deleteStragglers(ctx, pl, dependents.Kinds); err != nil {
				return err
			}
			continue
		}
		if err := p.recordDeleted(ctx, pl); err != nil {
			return err
		}
		p.gone[i] = meta.WasDeleted(pl)
	}
	return nil
}

// needsTeardown reports whether a Placement is deleted and not paused, or has expired and still has a grant.
func needsTeardown(pl *v1alpha1.Placement) bool {
	return meta.WasDeleted(pl) && !meta.IsPaused(pl) || expired(pl) && pl.Status.AtProvider.Grant != nil
}

// expired reports whether a Placement's schedule state is Expired. An expired Placement is not deleted, but loses its grant once its
// environment is gone.
func expired(pl *v1alpha1.Placement) bool {
	return pl.Status.AtProvider.Schedule.Is(steading.ScheduleExpired)
}

// recordDeleted records the usage event Deleted if the environment was ever provisioned.
func (p *reconciliation) recordDeleted(ctx context.Context, pl *v1alpha1.Placement) error {
	if !controllerutil.ContainsFinalizer(pl, finalizer) {
		return nil
	}
	id := pl.Spec.ForProvider.Identity
	// Use the values from the recorded usage events, because the last grant may never have been deployed.
	ran, err := p.usage.Provisioned(ctx, id.UID)
	if err != nil || ran == nil {
		return err
	}
	return p.usage.Record(ctx, usage.Entry{
		Identity: id, Transition: v1alpha1.TransitionDeleted, Time: p.clock.Now(),
		Version: ran.Version, Context: ran.Context, Caps: ran.Caps, Class: ran.Class, ExtendedResources: ran.ExtendedResources,
	})
}

// removeFinalizer removes a Placement's finalizer. Its Ledger entry must be gone first.
func (p *reconciliation) removeFinalizer(ctx context.Context, pl *v1alpha1.Placement) error {
	if !controllerutil.RemoveFinalizer(pl, finalizer) {
		return nil
	}
	if err := p.client.Update(ctx, pl); err != nil {
		return client.IgnoreNotFound(err)
	}
	decisions.WithLabelValues("deleted", "").Inc()
	return nil
}
