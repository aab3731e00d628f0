package catalog

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
)

// lineageAnnotation holds [v1alpha1.EnvironmentExport.Lineage] in a manifest, with commas between the UIDs. Releases before v0.10.0 ignore
// it.
const lineageAnnotation = "lineage"

// inheritedUntilAnnotation holds [v1alpha1.EnvironmentExport.InheritedUntil] in a manifest, as JSON. Releases before v0.11.0 ignore it.
const inheritedUntilAnnotation = "inheritedUntil"

// maxLineage is the maximum number of UIDs in a lineage.
const maxLineage = 32

// MarkLineage records in a manifest the environment's composite, and the deleted environments whose scheduled backups it has inherited. The
// inheritance then outlives the environment and the TenantExports.
func (c *Catalog) MarkLineage(ctx context.Context, m *bundle.Manifest, composite types.UID) error {
	exports := &v1alpha1.TenantExportList{}
	if err := c.client.List(ctx, exports, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant)), client.UnsafeDisableDeepCopy); err != nil {
		return errors.Wrap(err, "cannot list TenantExports")
	}
	lineage, until := []string{string(composite)}, map[types.UID]metav1.Time{}
	for _, b := range retention.BackupsOf(exports.Items) {
		inherited := b.Obsolescence != nil && b.Obsolescence.CompositeUID == composite && len(b.Lineage) > 0
		if inherited && len(lineage) < maxLineage && !slices.Contains(lineage, string(b.Lineage[0])) {
			lineage = append(lineage, string(b.Lineage[0]))
			until[b.Lineage[0]] = metav1.NewTime(b.Began()) // The newest backup comes first.
		}
	}
	if m.Annotations == nil {
		m.Annotations = map[string]string{}
	}
	m.Annotations[lineageAnnotation] = strings.Join(lineage, ",")
	if len(until) == 0 {
		return nil
	}
	text, err := json.Marshal(until)
	m.Annotations[inheritedUntilAnnotation] = string(text)
	return err
}

func inheritedUntilOf(m bundle.Manifest) (until map[types.UID]metav1.Time) {
	_ = json.Unmarshal([]byte(m.Annotations[inheritedUntilAnnotation]), &until) // Most manifests do not have the annotation.
	return until
}

// precedes reports whether a scheduled backup is no newer than the data that a later backup has inherited from its environment. Before
// v0.11.0, an environment inherited all backups.
func precedes(e, later *v1alpha1.EnvironmentExport) bool {
	until, limited := later.InheritedUntil[originOf(e)]
	return !limited || !until.Before(e.StartedAt)
}

func lineageOf(m bundle.Manifest) (lineage []types.UID) {
	for uid := range strings.FieldsFuncSeq(m.Annotations[lineageAnnotation], func(r rune) bool { return r == ',' }) {
		lineage = append(lineage, types.UID(uid))
	}
	return lineage[:min(len(lineage), maxLineage)]
}

// originOf returns the composite of the environment that a scheduled backup was taken of. For a backup from before v0.10.0, it returns the
// environment that the backup belonged to at the upgrade.
func originOf(e *v1alpha1.EnvironmentExport) types.UID {
	if len(e.Lineage) == 0 {
		return e.Obsolescence.CompositeUID
	}
	return e.Lineage[0]
}

// reassign makes a scheduled backup part of another environment's history, and cancels its period. The backup still stays until the date
// that users have seen.
func reassign(e *v1alpha1.EnvironmentExport, composite types.UID) {
	if end := e.End(); !end.IsZero() {
		retention.Hold(e, end)
	}
	if len(e.Lineage) == 0 {
		e.Lineage = []types.UID{originOf(e)}
	}
	e.Obsolescence.CompositeUID = composite
	e.Obsolescence.Since = nil
}

// findSuccessors returns, for each composite, the backups whose lineage names it as a predecessor.
func (t *tenantState) findSuccessors() map[types.UID][]retention.Backup {
	successors := map[types.UID][]retention.Backup{}
	for _, b := range t.Backups {
		for i := 1; i < len(b.Lineage); i++ {
			successors[b.Lineage[i]] = append(successors[b.Lineage[i]], b)
		}
	}
	return successors
}

// successorOf returns the composite of the newest environment that has inherited a scheduled backup according to its lineage, or "".
func (t *tenantState) successorOf(e *v1alpha1.EnvironmentExport) types.UID {
	for _, b := range t.successors[e.Obsolescence.CompositeUID] {
		if precedes(e, b.EnvironmentExport) {
			return b.Lineage[0]
		}
	}
	return ""
}

// An heir is an existing environment into which a whole backup has been restored.
type heir struct {
	name       string
	composite  types.UID
	restoredAt time.Time
	inPlace    bool
	// restored is the backup that was restored.
	restored *v1alpha1.EnvironmentExport
	// predecessors holds the composites of the backup's environment, and of the environments that it was recreated from.
	predecessors []types.UID
}

// continues reports whether the heir's data descends from that of a scheduled backup. A backup that is newer than the restored one has
// data that the heir never had.
func (h heir) continues(e *v1alpha1.EnvironmentExport) bool {
	current := e.Obsolescence.CompositeUID
	return h.composite != current && !h.restored.StartedAt.Before(e.StartedAt) && precedes(e, h.restored) &&
		(slices.Contains(h.predecessors, current) || slices.Contains(h.predecessors, originOf(e)))
}

// findHeirs returns one heir for each complete clone, and for each complete restore in place of all data.
func (t *tenantState) findHeirs() (all []heir) {
	add := func(id runtimev1.Identity, request client.Object, p v1alpha1.Progress, inPlace bool) {
		// A restore leaves external buckets alone unless it is told otherwise, so their data is still there.
		omits := slices.ContainsFunc(p.NotIncluded, func(o runtimev1.Omission) bool { return o.Reason != decide.ExternalBucket })
		if p.Phase != v1alpha1.Complete || p.Bundle == "" || omits || t.existing(id.Environment) == nil {
			return
		}
		// The backup may be of any kind, such as a last backup, but must have all of the environment's data.
		if i := slices.IndexFunc(t.Backups, func(b retention.Backup) bool { return b.Bundle == p.Bundle && b.Phase == v1alpha1.Complete }); i >= 0 {
			restored := t.Backups[i].EnvironmentExport
			all = append(all, heir{id.Environment, id.UID, request.GetCreationTimestamp().Time, inPlace, restored, t.compositesOf(restored)})
		}
	}
	for _, o := range t.origins {
		add(o.Spec.ForProvider.Identity, &o, o.Status.AtProvider, false)
	}
	for _, release := range t.Releases() {
		id := release.Spec.ForProvider.Identity
		claim := t.existing(id.Environment)
		if claim == nil || release.Name != names.Environment(id.Tenant, id.Environment) {
			continue
		}
		for _, r := range t.restores {
			if r.Spec.EnvironmentUID == claim.UID && r.Spec.Selection == (v1alpha1.Selection{}) && r.Spec.Service == "" && !r.Spec.Refresh {
				add(id, &r, r.Status.Progress, true)
			}
			for _, e := range r.Status.Environments {
				if e.UID == claim.UID {
					add(id, &r, e.Progress, true)
				}
			}
		}
	}
	return all
}

// compositesOf returns the composites of a backup's environment and its predecessors. A bundle from before v0.10.0 has no lineage, so the
// scheduled backups supply its composite.
func (t *tenantState) compositesOf(restored *v1alpha1.EnvironmentExport) (all []types.UID) {
	for e := range t.backups {
		if restored.UID != "" && e.UID == restored.UID && e.Obsolescence != nil {
			all = append(all, originOf(e))
		}
	}
	return append(all, restored.Lineage...)
}
