package placement

import (
	"cmp"
	"context"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// writePlacements writes the decisions to the Placements. It returns false after a write conflict, in which case admission must run again.
func (p *reconciliation) writePlacements(ctx context.Context) (settled bool, err error) {
	decided := make(map[types.UID]admission.Decision, len(p.decisions))
	for _, d := range p.decisions {
		decided[d.UID] = d
	}
	settled = true
	for i := range p.placements {
		err := p.writePlacement(ctx, i, decided[p.placements[i].UID])
		if kerrors.IsConflict(err) {
			settled = false
			continue
		}
		if err != nil {
			return false, errors.Wrapf(err, "cannot write Placement %s", p.placements[i].Name)
		}
	}
	return settled, nil
}

func (p *reconciliation) writePlacement(ctx context.Context, i int, d admission.Decision) error {
	pl := &p.placements[i]
	if p.gone[i] {
		return p.removeFinalizer(ctx, pl)
	}
	if meta.IsPaused(pl) {
		return nil
	}
	before := pl.Status.DeepCopy()
	switch {
	case meta.WasDeleted(pl):
		markDeleting(pl, p.standing[i])
	case d.Undecided:
		return nil
	default:
		p.mark(pl, d)
		if err := p.recordServed(ctx, pl); err != nil {
			return err
		}
	}
	if equality.Semantic.DeepEqual(before, &pl.Status) {
		return nil
	}
	if err := p.client.Status().Update(ctx, pl); err != nil {
		return client.IgnoreNotFound(err)
	}
	countDecision(before.AtProvider, pl.Status.AtProvider)
	return nil
}

// mark copies a decision into a Placement's status.
func (p *reconciliation) mark(pl *v1alpha1.Placement, d admission.Decision) {
	o := &pl.Status.AtProvider
	o.DecidedGeneration = pl.Generation
	o.Refusal = d.Refusal
	o.Plan = d.Plan
	o.PlanVerdict = d.PlanVerdict
	if !expired(pl) {
		o.Schedule = d.Schedule
	}
	if d.Granted != nil && d.Granted.Grant.Context != "" && (o.Grant == nil || o.Grant.Context == "") {
		o.PlacedAt = framework.Now(p.clock)
	}
	o.Grant = nil
	if d.Granted != nil {
		o.Grant = d.Granted.Grant.DeepCopy()
	}
	place := cmp.Or(o.Grant, &v1alpha1.Grant{Context: d.PlannedContext}) // A dry run has no grant, but reports the URLs that the environment would get.
	o.Exposure = p.exposure(place)
	o.Outage = p.outage(o.Grant, o.Outage)
	o.Certificates = o.Exposure != nil && p.config != nil && p.config.Certificates != nil &&
		(p.config.Certificates.Challenge != v1alpha1.ChallengeHTTP01 || place.Context == steading.PlatformContext)
	o.MCPURL = p.mcpURL(pl)
	if p.home != nil {
		s, before := p.home.Spec.ForProvider.Settings, o.Tenant
		o.Tenant = &v1alpha1.TenantSettings{Owners: s.Owners, Registry: s.Registry, Operations: s.Operations}
		o.Tenant.WhileStopped = p.state.PolicyFor(pl.Spec.ForProvider.Request).WhileStopped
		o.Tenant.Expose, o.Tenant.Reserved = p.state.Policy.Expose, class.Reserved(p.state.Classes)
		o.Tenant.UpdateWindow = p.state.Policy.UpdateWindow
		o.Tenant.Team = s.Team()
		o.Tenant.Network = s.Network
		p.markBackups(pl)
		p.allowImages(o.Tenant, before)
	}
	pl.Status.ObservedGeneration = pl.Generation
	pl.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(pl.Generation))
	if d.Refusal != nil {
		framework.MarkNotReady(pl, xpv2.ConditionReason(d.Refusal.Reason), d.Refusal.Message)
		return
	}
	framework.MarkReady(pl)
}

// mcpURL returns the URL at which coding agents work in an environment, or "" if the login service does not serve MCP.
func (p *reconciliation) mcpURL(pl *v1alpha1.Placement) string {
	if p.config == nil || p.config.Gate == nil || !p.config.Gate.MCP || p.config.Gate.LoginURL == "" || pl.Spec.ForProvider.Request.Builder {
		return ""
	}
	id := pl.Spec.ForProvider.Identity
	return p.config.Gate.LoginURL + names.EnvironmentMCPPath(id.Tenant, id.Environment)
}

// markDeleting reports in a deleted Placement's conditions which resources it waits for.
func markDeleting(pl *v1alpha1.Placement, s framework.Standing) {
	message := "waiting for the deletion of " + s.String()
	if len(s) == 1 && strings.HasPrefix(s[0], v1alpha1.BoundaryKind+" ") {
		message += ", which is the namespace with its pods and volumes"
	}
	pl.SetConditions(
		xpv2.Deleting().WithMessage(message).WithObservedGeneration(pl.Generation),
		xpv2.ReconcileSuccess().WithObservedGeneration(pl.Generation),
	)
}

// countDecision increments the decision metric if the decision changed the Placement's status.
func countDecision(before, now v1alpha1.PlacementObservation) {
	switch {
	case now.Refusal != nil && (before.Refusal == nil || before.Refusal.Reason != now.Refusal.Reason):
		decisions.WithLabelValues("refused", now.Refusal.Reason).Inc()
	case now.Refusal == nil && len(now.Plan) > 0 && len(before.Plan) == 0:
		decisions.WithLabelValues("planned", "").Inc()
	case now.Grant != nil && !equality.Semantic.DeepEqual(before.Grant, now.Grant):
		decisions.WithLabelValues("granted", string(steading.ReasonGranted)).Inc()
	}
}
