package placement

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/admission"
)

// release sets each allocation's reservation to what its namespace may still use above the granted size: the room that the Boundary keeps
// for a rollback, and the usage that it reports. If the Boundary's status is not current, as during an outage, the reservation is unchanged.
func (p *reconciliation) release(ctx context.Context, granted map[types.UID]*admission.Allocation) error {
	boundaries, err := p.boundaries(ctx, p.client)
	if err != nil {
		return err
	}
	if !reservesAny(granted, boundaries) {
		return nil
	}
	// Read the Boundaries again without the cache, which may be older than the Ledger.
	if boundaries, err = p.boundaries(ctx, p.reader); err != nil {
		return err
	}
	for i := range p.placements {
		pl := &p.placements[i]
		h, b := granted[pl.UID], boundaries[pl.Spec.ForProvider.Identity.UID]
		if h != nil && b != nil && countedWith(b, h.Grant) {
			h.Settle(b.Spec.ForProvider.Caps, b.Status.AtProvider.Quota.InUse)
		}
	}
	return nil
}

// reservedAnew reports whether this reconcile added or changed a reservation. The tenant must then be requeued to release it later. If a
// size was raised and immediately lowered again, the Boundary never changed, so no watch event would cause that reconcile.
func (p *reconciliation) reservedAnew() bool {
	for i, d := range p.decisions {
		before := p.state.Applicants[i].Granted
		if d.Granted != nil && d.Granted.Reserved != nil && (before == nil || before.Reserved == nil || !before.Reserved.Equal(*d.Granted.Reserved)) {
			return true
		}
	}
	return false
}

// boundaries lists the tenant's Boundaries by composite UID.
func (p *reconciliation) boundaries(ctx context.Context, from client.Reader) (map[types.UID]*v1alpha1.Boundary, error) {
	l := &v1alpha1.BoundaryList{}
	err := from.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: p.tenant})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the Boundaries of tenant %s", p.tenant)
	}
	all := make(map[types.UID]*v1alpha1.Boundary, len(l.Items))
	for i := range l.Items {
		all[l.Items[i].Spec.ForProvider.Identity.UID] = &l.Items[i]
	}
	return all, nil
}

func reservesAny(granted map[types.UID]*admission.Allocation, boundaries map[types.UID]*v1alpha1.Boundary) bool {
	for _, h := range granted {
		if h.Reserved != nil {
			return true
		}
	}
	for _, b := range boundaries {
		if q := b.Status.AtProvider.Quota; q != nil && q.InUse != nil {
			return true
		}
	}
	return false
}

// countedWith reports whether the Boundary's quota status is current, and its caps cover the granted caps.
func countedWith(b *v1alpha1.Boundary, g v1alpha1.Grant) bool {
	q, caps := b.Status.AtProvider.Quota, b.Spec.ForProvider.Caps
	return q != nil && q.Generation == b.Generation && g.Caps != nil && caps.Max(*g.Caps).Equal(caps)
}
