package placement

import (
	"context"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/admission"
	"github.com/steading-dev/steading/providers/runtime/usage"
)

// reconciled reports whether a Workload exists and its status reflects its current generation.
func reconciled(w *enginev1.Workload) bool {
	return w != nil && w.GetCondition(xpv2.TypeReady).ObservedGeneration == w.Generation
}

// serves reports whether a Workload is ready at its current generation.
func serves(w *enginev1.Workload) bool { return reconciled(w) && framework.IsReady(w) }

// halted reports whether a Workload has stopped as its spec requests.
func halted(w *enginev1.Workload) bool {
	return serves(w) && w.Spec.ForProvider.Power() == steading.PowerStopped
}

// limitedTo reports whether a Workload's spec has these caps, and its machine reports no higher limits.
func limitedTo(w *enginev1.Workload, caps steading.Resources) bool {
	if !reconciled(w) || !w.Spec.ForProvider.Environment.Caps.Equal(caps) || w.Status.AtProvider.StaleSince != nil {
		return false
	}
	has := w.Status.AtProvider.Resources
	return has == nil || has.CPU.MilliValue() <= caps.CPU.MilliValue() && has.Memory.Value() <= caps.Memory.Value()
}

// releaseOnMachines releases the reservation that remains after a size was lowered, once the container has the lower limits.
func (p *reconciliation) releaseOnMachines(ctx context.Context, granted map[types.UID]*admission.Allocation) error {
	for i := range p.placements {
		h, composite := granted[p.placements[i].UID], p.placements[i].Spec.ForProvider.Identity.UID
		if h == nil || h.Reserved == nil || !limitedTo(p.workloads[composite], *h.Grant.Caps) {
			continue
		}
		// Read the Workload again without the cache, which may be older than the Ledger.
		fresh, err := p.engines.workloads(ctx, p.reader, client.MatchingLabels{names.LabelComposite: string(composite)})
		if err != nil {
			return err
		}
		if limitedTo(fresh[composite], *h.Grant.Caps) {
			h.Reserved = nil
		}
	}
	return nil
}

// recordServed records a ready Workload's usage events, and then stores the deployment in the Placement's status.
func (p *reconciliation) recordServed(ctx context.Context, pl *v1alpha1.Placement) error {
	id, o := pl.Spec.ForProvider.Identity, &pl.Status.AtProvider
	w := p.workloads[id.UID]
	if !serves(w) || o.Grant == nil {
		return nil
	}
	asked := w.Spec.ForProvider
	now := v1alpha1.Deployed{
		Version: asked.Environment.Version, Power: asked.Power(), Caps: *asked.Environment.Caps.DeepCopy(),
		Revision: w.Generation, Made: w.CreationTimestamp.DeepCopy(),
	}
	for _, t := range usage.Transitions(o.Deployed, now) {
		err := p.usage.Record(ctx, usage.Entry{
			Identity: id, Transition: t, Revision: now.Revision, Made: now.Made.Time, Time: p.clock.Now(),
			Version: now.Version, Context: o.Grant.Context, Caps: now.Caps.DeepCopy(),
		})
		if err != nil {
			return err
		}
	}
	if o.Deployed == nil {
		o.FirstDeployedAt = framework.Now(p.clock)
	}
	o.Deployed = &now
	return nil
}
