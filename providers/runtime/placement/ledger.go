package placement

import (
	"cmp"
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// writeLedger stores the current grants in the Ledger if they changed. The write carries the resourceVersion that was read, so it fails if
// another writer changed the Ledger in the meantime.
func (p *reconciliation) writeLedger(ctx context.Context) error {
	entries := p.entries()
	switch {
	case p.ledger == nil && len(entries) == 0:
		return nil
	case p.ledger == nil:
		return p.createLedger(ctx, entries)
	case p.home == nil && len(p.placements) == 0:
		return p.deleteLedger(ctx)
	case equality.Semantic.DeepEqual(p.ledger.Entries, entries):
		return nil
	}
	p.ledger.Entries = entries
	return errors.Wrapf(p.client.Update(ctx, p.ledger), "cannot write the Ledger of tenant %s", p.tenant)
}

func (p *reconciliation) createLedger(ctx context.Context, entries []v1alpha1.LedgerEntry) error {
	p.ledger = &v1alpha1.Ledger{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.SystemNamespace,
			Name:      names.Home(p.tenant),
			Labels:    map[string]string{names.LabelTenant: p.tenant, names.LabelManagedBy: names.ManagedBy},
		},
		Entries: entries,
	}
	return errors.Wrapf(p.client.Create(ctx, p.ledger), "cannot create the Ledger of tenant %s", p.tenant)
}

func (p *reconciliation) deleteLedger(ctx context.Context) error {
	err := p.client.Delete(ctx, p.ledger, client.Preconditions{UID: &p.ledger.UID, ResourceVersion: &p.ledger.ResourceVersion})
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot delete the Ledger of tenant %s", p.tenant)
}

// entries returns the desired Ledger entries, sorted by Placement.
func (p *reconciliation) entries() []v1alpha1.LedgerEntry {
	name := make(map[types.UID]string, len(p.placements))
	for i := range p.placements {
		name[p.placements[i].UID] = p.placements[i].Name
	}
	var entries []v1alpha1.LedgerEntry
	for _, d := range p.decisions {
		if d.Granted == nil {
			continue
		}
		request := d.Granted.Request
		// Clear Stopped and DryRun, which are not part of a grant.
		request.Stopped, request.DryRun = false, false
		// Clear these fields to save space. The grant already identifies the components and the workspace.
		request.Components, request.Workspace, request.Schedule, request.ClusterOnly = nil, nil, nil, nil
		entries = append(entries, v1alpha1.LedgerEntry{UID: d.UID, Placement: name[d.UID], Grant: d.Granted.Grant, Reserved: d.Granted.Reserved, Request: &request})
	}
	slices.SortFunc(entries, func(a, b v1alpha1.LedgerEntry) int {
		return cmp.Or(cmp.Compare(a.Placement, b.Placement), cmp.Compare(a.UID, b.UID))
	})
	return entries
}
