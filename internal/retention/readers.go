package retention

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A reader is a clone or a restore that still needs a backup.
type reader struct {
	// Name describes the reader for a message, and Cancel is the command that cancels it.
	Name, Cancel string
	// Until is zero for an unfinished reader. For a failed clone, it is when a retry can no longer rely on the backup.
	Until time.Time

	// bundle is empty until the reader has accepted a backup. source and export are what it has requested.
	bundle string
	source Key
	export string
	// refused is true if the platform has rejected the request. A clone then tries again indefinitely.
	refused bool
}

// readersOf returns the readers among restores and clones.
func readersOf(restores []v1alpha1.TenantRestore, origins []v1alpha1.Origin) (all []reader) {
	for i := range restores {
		all = append(all, readersOfRestore(&restores[i])...)
	}
	for i := range origins {
		o := &origins[i]
		p, claim := &o.Status.AtProvider, o.Spec.ForProvider.Claim
		if p.Phase.Final() && (p.Phase != v1alpha1.Failed || p.Bundle == "") || o.DeletionTimestamp != nil {
			continue
		}
		r := newReader(p, o.Spec.ForProvider.From, Key{claim.Namespace, claim.Name})
		tenant, _ := names.TenantOf(claim.Namespace)
		r.Name = fmt.Sprintf("the clone %s/%s", tenant, claim.Name)
		r.Cancel = fmt.Sprintf("kubectl steading delete %s/%s --skip-backup", tenant, claim.Name)
		if p.Phase == v1alpha1.Failed {
			r.Until = cmp.Or(p.CompletedAt, &o.CreationTimestamp).Add(Grace)
		}
		all = append(all, r)
	}
	return all
}

func readersOfRestore(restore *v1alpha1.TenantRestore) (all []reader) {
	add := func(p *v1alpha1.Progress, environment string) {
		if !p.Phase.Final() && !restore.Status.Phase.Final() {
			r := newReader(p, restore.Spec.From, Key{restore.Namespace, environment})
			r.Name = fmt.Sprintf("the restore %s of environment %s", restore.Name, environment)
			r.Cancel = fmt.Sprintf("kubectl delete tenantrestore %s -n %s", restore.Name, restore.Namespace)
			all = append(all, r)
		}
	}
	if restore.Spec.All == nil {
		add(&restore.Status.Progress, restore.Spec.Environment)
	}
	for i, e := range restore.Status.Environments {
		add(&restore.Status.Environments[i].Progress, e.Name)
	}
	return all
}

func newReader(p *v1alpha1.Progress, from steading.BackupSource, target Key) reader {
	source := Key{target.Namespace, cmp.Or(from.Environment, target.Name)}
	if from.Tenant != "" {
		source.Namespace = names.TenantNamespace(from.Tenant)
	}
	return reader{bundle: p.Bundle, source: source, export: from.Export, refused: p.Reason == steading.ReasonBundleRefused}
}

// selects reports whether the reader has accepted a backup, or has requested it by name.
func (r *reader) selects(b Backup) bool {
	if r.bundle != "" {
		return r.bundle == b.Bundle
	}
	return !r.refused && r.source == b.Key() && b.isNamed(r.export)
}

// isNamed reports whether a backup belongs to the named export.
func (b Backup) isNamed(export string) bool {
	original, _, _ := names.BundleOf(b.Bundle) // A rediscovered backup's TenantExport has another name.
	return export != "" && (export == b.Export.Name || export == original)
}

// holds reports whether the reader delays the automatic deletion of a backup.
func (s *State) holds(r *reader, b Backup) bool {
	obsolete := b.Obsolescence != nil && b.Obsolescence.Since != nil
	switch {
	case r.selects(b):
		return true
	case r.source != b.Key():
		return false
	case r.bundle == "": // The reader may be verifying any backup that has a date. The newest backup never rotates.
		return obsolete || !r.refused && r.export == "" && !b.End().IsZero()
	default: // A reader that recreates a deleted environment inherits all of its scheduled backups.
		return obsolete && b.Scheduled && slices.ContainsFunc(s.indexed().byKey[b.Key()], func(read Backup) bool {
			return read.Bundle == r.bundle && (s.Owner(read) == s.Owner(b) || slices.Contains(read.Lineage, b.Obsolescence.CompositeUID))
		})
	}
}
