// Package seedbackup selects the backup of a seed, which is an environment that provides the data of other environments. The clients and
// provider-backup share this rule, so that a command and a manifest get the same data.
package seedbackup

import (
	"cmp"
	"slices"
	"time"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Choice names the TenantExports of a seed's backups. The zero value means that the newest good backup applies.
type Choice struct {
	// Export is the newest backup that a user requested.
	Export string
	// Newer is the seed's newest good backup. It is empty if that backup is Export.
	Newer string
}

// Choose returns the newest backup of seed that a user requested, if the seed sets spec.backup.files and that backup has files. It never
// returns an earlier request, because a later one may correct the data.
//
// An environment that has expired or is being deleted is not a seed, because a copy of it must recover its latest data.
func Choose(seed *steading.Environment, exports []backupv1.TenantExport) Choice {
	if !seed.Spec.Backup.GetFiles() || seed.Status.Phase == steading.EnvironmentExpired || seed.DeletionTimestamp != nil {
		return Choice{}
	}
	all := backupsOf(seed, exports)
	i := slices.IndexFunc(all, func(b backup) bool { return b.requested })
	if i < 0 || !all[i].good || !all[i].files {
		return Choice{}
	}
	choice := Choice{Export: all[i].export}
	if newer := slices.IndexFunc(all[:i], func(b backup) bool { return b.good }); newer >= 0 {
		choice.Newer = all[newer].export
	}
	return choice
}

type backup struct {
	export    string
	asOf      time.Time
	good      bool
	requested bool
	// files is true if the backup has the files of databases, and the platform has its key.
	files bool
}

// backupsOf returns the finished backups of seed, newest first. It omits safety copies, and the backups of earlier environments with the
// same name.
func backupsOf(seed *steading.Environment, exports []backupv1.TenantExport) (all []backup) {
	for _, x := range exports {
		for _, e := range x.Status.Environments {
			if e.Name != seed.Name || e.UID != seed.UID || !e.Sealed() || e.SafetyOf != "" {
				continue
			}
			all = append(all, backup{
				export: x.Name, asOf: cmp.Or(e.DataAt, e.StartedAt, &x.CreationTimestamp).Time, good: e.Good(),
				requested: !e.Scheduled && x.Spec.Trigger != backupv1.TriggerSchedule && x.Annotations[backupv1.AnnotationForClone] == "",
				files:     x.Spec.Files && e.Encryption == nil,
			})
		}
	}
	slices.SortFunc(all, func(a, b backup) int { return cmp.Or(b.asOf.Compare(a.asOf), cmp.Compare(b.export, a.export)) })
	return all
}
