package precedence

import (
	"cmp"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// reasonNoData is the reason of an export that found nothing to copy.
const reasonNoData = "NoData"

// A Deletion is the deletion or the expiry of an environment.
type Deletion struct {
	Environment string
	UID         types.UID
	// Arrived is when the deletion was requested. It is zero if there is no deletion.
	Arrived time.Time
}

// DeletionOf returns the deletion of a claim, given one of its managed resources. An expiry deletes only the managed resources.
func DeletionOf(claim, resource metav1.Object) Deletion {
	d := Deletion{Environment: claim.GetName(), UID: claim.GetUID()}
	for _, at := range []*metav1.Time{claim.GetDeletionTimestamp(), resource.GetDeletionTimestamp()} {
		if at != nil && (d.Arrived.IsZero() || at.Time.Before(d.Arrived)) {
			d.Arrived = at.Time
		}
	}
	return d
}

// An AwaitedBackup is the part of a TenantExport that a deletion waits for.
type AwaitedBackup struct {
	Export string
	v1alpha1.Progress
}

// Blocks reports whether the deletion cannot proceed unless a user or an operator acts.
func (b AwaitedBackup) Blocks() bool {
	return b.Phase == v1alpha1.Failed || b.Reason == steading.ReasonNoDestination
}

// Awaited returns the backups that delay the deletion, with the failed ones last. These are the backups of users and clones that were
// unfinished when the deletion arrived. After one of them has failed, a new request is awaited too, and its success releases the deletion.
func (d Deletion) Awaited(exports []v1alpha1.TenantExport) []AwaitedBackup {
	exports = slices.Clone(exports)
	slices.SortFunc(exports, func(a, b v1alpha1.TenantExport) int {
		return cmp.Or(a.CreationTimestamp.Compare(b.CreationTimestamp.Time), cmp.Compare(a.Name, b.Name))
	})
	var unfinished, failed []AwaitedBackup
	for i := range exports {
		x := &exports[i]
		p, included := d.progressIn(x)
		late := x.CreationTimestamp.After(d.Arrived)
		switch {
		case !included, late && len(failed) == 0:
		case !p.Phase.Final():
			unfinished = append(unfinished, AwaitedBackup{x.Name, p})
		case p.Phase == v1alpha1.Complete && late:
			failed = nil
		case p.Phase == v1alpha1.Failed && p.Reason != reasonNoData && p.CompletedAt != nil && p.CompletedAt.After(d.Arrived):
			failed = slices.Insert(failed, 0, AwaitedBackup{x.Name, p})
		}
	}
	return append(unfinished, failed...)
}

// progressIn returns the environment's progress in an export. It returns false unless a user has requested the export for this environment.
func (d Deletion) progressIn(x *v1alpha1.TenantExport) (v1alpha1.Progress, bool) {
	if cmp.Or(x.Spec.Trigger, v1alpha1.TriggerRequest) != v1alpha1.TriggerRequest || isForUpdate(x.Name, d.Environment) {
		return v1alpha1.Progress{}, false
	}
	for _, e := range x.Status.Environments {
		if e.Name == d.Environment {
			return e.Progress, cmp.Or(e.UID, d.UID) == d.UID
		}
	}
	selected := len(x.Spec.Environments) == 0 || slices.Contains(x.Spec.Environments, d.Environment)
	return v1alpha1.Progress{}, selected && len(x.Status.Environments) == 0 && !x.Status.Phase.Final()
}

// isForUpdate reports whether an export precedes an automatic update, which a deletion makes pointless.
func isForUpdate(export, environment string) bool {
	at, err := time.Parse("-update-20060102-150405", strings.TrimPrefix(export, environment))
	return err == nil && export == names.UpdateExport(environment, at)
}
