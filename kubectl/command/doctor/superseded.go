package doctor

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// A series identifies the backups that supersede each other. An environment that reuses a name has different data, and a backup with
// copied database files is a seed that a backup with dumps does not replace.
type series struct {
	namespace, environment string
	uid                    types.UID
	files                  bool
}

// A backup is one environment's entry in a TenantExport.
type backup struct {
	backupv1.EnvironmentExport
	series series
	began  time.Time
}

// chooseSuperseded chooses stored bundles whose deletion frees the wanted number of bytes, or as many as possible. It chooses only backups
// that are older than a good backup of the same environment, and a full backup only together with all of its incremental backups.
func chooseSuperseded(exports []backupv1.TenantExport, stored map[string]bool, wanted int64) (ids []string, size int64) {
	all := backupsOf(exports)
	dependents := map[string][]backup{}
	for _, b := range all {
		for _, s := range b.Stores {
			if s.Base != "" && (stored[b.Bundle] || !b.Phase.Final()) {
				dependents[s.Base] = append(dependents[s.Base], b)
			}
		}
	}
	all = slices.DeleteFunc(all, func(b backup) bool { return !stored[b.Bundle] })
	candidates := superseded(all)
	deletable, chosen := map[string]bool{}, map[string]bool{}
	for _, b := range candidates {
		deletable[b.Bundle] = true
	}
	for _, b := range candidates {
		group := withDependents(b, dependents)
		if size >= wanted || slices.ContainsFunc(group, func(member backup) bool { return !deletable[member.Bundle] }) {
			continue
		}
		for _, member := range group {
			if !chosen[member.Bundle] {
				chosen[member.Bundle] = true
				ids = append(ids, member.Bundle)
				size += member.Size
			}
		}
	}
	return ids, size
}

func backupsOf(exports []backupv1.TenantExport) (all []backup) {
	for _, x := range exports {
		for _, e := range x.Status.Environments {
			if e.StartedAt != nil {
				all = append(all, backup{EnvironmentExport: e, series: series{x.Namespace, e.Name, e.UID, x.Spec.Files}, began: e.StartedAt.Time})
			}
		}
	}
	return all
}

// superseded returns the backups that are older than the newest good backup of their series, in the order in which to delete them: the
// oldest first, but the valuable ones last. A backup is valuable if a user requested it, or if data may have been lost since it was taken.
// Safety copies are never superseded, because an interrupted restore may still need one.
func superseded(all []backup) []backup {
	all = slices.DeleteFunc(slices.Clone(all), func(b backup) bool { return b.SafetyOf != "" })
	newest := map[series]backup{}
	for _, b := range all {
		if b.Good() && b.began.After(newest[b.series].began) {
			newest[b.series] = b
		}
	}
	value := func(b backup) int {
		if !b.Scheduled || b.WholeSize > 0 && newest[b.series].WholeSize <= b.WholeSize/2 {
			return 1
		}
		return 0
	}
	older := slices.DeleteFunc(all, func(b backup) bool { return !b.began.Before(newest[b.series].began) })
	slices.SortFunc(older, func(a, b backup) int {
		return cmp.Or(cmp.Compare(value(a), value(b)), a.began.Compare(b.began), cmp.Compare(a.Bundle, b.Bundle))
	})
	return older
}

// withDependents returns a backup, and the backups that depend on it directly or indirectly.
func withDependents(b backup, dependents map[string][]backup) []backup {
	group := []backup{b}
	for i := 0; i < len(group); i++ {
		for _, d := range dependents[group[i].Bundle] {
			if !slices.ContainsFunc(group, func(member backup) bool { return member.Bundle == d.Bundle }) {
				group = append(group, d)
			}
		}
	}
	return group
}
