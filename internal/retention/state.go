// Package retention decides whether a backup may be deleted. Every controller and command that deletes backups, or advises deleting them,
// calls [State.Decide]. The callers only propose candidates and verify ownership.
//
// The package does no I/O, and does not read the clock. In doubt, it keeps the backup.
package retention

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// Grace is the length of a notice. It is also how long a failed clone can be retried, and how long missing files are awaited.
const Grace = 7 * 24 * time.Hour

// A Backup is one environment's entry in the status of a TenantExport. Changes to it apply to that status.
type Backup struct {
	*v1alpha1.EnvironmentExport
	// Export is an empty object for a folder in the bucket that has no TenantExport.
	Export *v1alpha1.TenantExport
}

// Folder returns a Backup that identifies only a folder in the bucket.
func Folder(id string) Backup {
	return Backup{&v1alpha1.EnvironmentExport{Progress: v1alpha1.Progress{Bundle: id}}, &v1alpha1.TenantExport{}}
}

// BackupsOf returns the backups in exports, newest first. An export without entries counts for the environments that it names.
func BackupsOf(exports []v1alpha1.TenantExport) (all []Backup) {
	for i := range exports {
		x := &exports[i]
		for j := range x.Status.Environments {
			all = append(all, Backup{&x.Status.Environments[j], x})
		}
		if len(x.Status.Environments) > 0 {
			continue
		}
		named := x.Spec.Environments
		if len(named) == 0 {
			named = []string{""}
		}
		for _, name := range named {
			e := &v1alpha1.EnvironmentExport{Name: name, Scheduled: x.Spec.Trigger == v1alpha1.TriggerSchedule}
			e.Phase = x.Status.Phase
			all = append(all, Backup{e, x})
		}
	}
	slices.SortFunc(all, newestFirst)
	return all
}

func newestFirst(a, b Backup) int {
	return cmp.Or(b.Began().Compare(a.Began()), strings.Compare(b.Export.Name, a.Export.Name), strings.Compare(a.Bundle, b.Bundle))
}

// Began returns when the backup was started, or else when it was requested.
func (b Backup) Began() time.Time { return cmp.Or(b.StartedAt, &b.Export.CreationTimestamp).Time }

// Period returns how long the Tenant's spec.backup.keepObsolete retains the backup once it is obsolete, or zero if the field does not apply.
func (b Backup) Period() time.Duration {
	if b.Obsolescence == nil {
		return 0
	}
	return b.Obsolescence.Period.Duration()
}

// A Key identifies an environment by its namespace and name. Several Environments may have had that name.
type Key struct{ Namespace, Name string }

// Key returns the key of the backup's environment.
func (b Backup) Key() Key { return Key{b.Export.Namespace, b.Name} }

// A State holds the facts on which the decisions rest. Build it with [ForController], [ForAdvice] or [ForOperator]. Any other State keeps
// every backup. Do not change Backups after the first call of a method.
type State struct {
	Now time.Time
	// Backups holds the result of [BackupsOf] for all TenantExports of one or more tenants.
	Backups []Backup
	Dependents

	// Stored holds the bundles that have a manifest in the bucket. If it is nil, the TenantExports are trusted.
	Stored map[string]bool
	// Needs maps bundles in the bucket to their bases. It adds the bundles that have no TenantExport.
	Needs map[string][]string

	// Uploading holds the folders that have changed too recently for the cause Abandoned.
	Uploading map[string]bool

	// causes lists the causes for which the state has the facts.
	causes []Cause
	tenant Tenant

	// [State.Leftovers] sets the following fields. deleted holds the last recorded deletion of each name. adoptFrom is the Tenant's annotation
	// with the UIDs of the Tenants whose backups it has adopted.
	deleted     map[Key]time.Time
	leftoverAge time.Duration
	adoptFrom   string

	index *index
}

type index struct {
	// byKey and byBase hold backups newest first. byBase maps a bundle to the backups that depend on it.
	byKey  map[Key][]Backup
	byBase map[string][]Backup
	// byExport holds the entries of each TenantExport.
	byExport map[*v1alpha1.TenantExport][]Backup
}

func (s *State) indexed() *index {
	if s.index != nil {
		return s.index
	}
	x := &index{byKey: map[Key][]Backup{}, byBase: map[string][]Backup{}, byExport: map[*v1alpha1.TenantExport][]Backup{}}
	for _, b := range s.Backups {
		x.byKey[b.Key()] = append(x.byKey[b.Key()], b)
		x.byExport[b.Export] = append(x.byExport[b.Export], b)
		for _, base := range b.bases() {
			x.byBase[base] = append(x.byBase[base], b)
		}
	}
	s.index = x
	return x
}

// bases returns the other bundles to which the backup's status refers.
func (b Backup) bases() (ids []string) {
	for _, store := range b.Stores {
		if store.Base != "" && store.Base != b.Bundle && !slices.Contains(ids, store.Base) {
			ids = append(ids, store.Base)
		}
	}
	return ids
}

// BasesOf returns the bundles that a backup depends on.
func (s *State) BasesOf(b Backup) []string { return append(b.bases(), s.Needs[b.Bundle]...) }

// Owner returns the UID of the Environment whose retention applies to a backup. That is the backup's own Environment, unless the
// environment was recreated from its backups under the same name, and has been backed up since.
func (s *State) Owner(b Backup) types.UID {
	if b.Obsolescence == nil {
		return b.UID
	}
	for _, other := range s.indexed().byKey[b.Key()] {
		if other.Obsolescence != nil && other.Obsolescence.CompositeUID == b.Obsolescence.CompositeUID {
			return other.UID
		}
	}
	return b.UID
}
