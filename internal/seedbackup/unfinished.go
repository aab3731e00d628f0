package seedbackup

import (
	"slices"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// Unfinished reports whether a TenantExport has yet to take a backup of an environment that a copy must wait for. Such a backup was
// requested by a user or by the environment's deletion, so any finished backup may have outdated data.
func Unfinished(x *backupv1.TenantExport, environment string) bool {
	switch {
	case x.Spec.Trigger == backupv1.TriggerSchedule, x.Spec.Trigger == backupv1.TriggerFound, x.Annotations[backupv1.AnnotationForClone] != "":
		return false
	case x.Status.Phase.Final(), x.DeletionTimestamp != nil:
		return false
	case len(x.Status.Environments) == 0:
		return len(x.Spec.Environments) == 0 || slices.Contains(x.Spec.Environments, environment)
	default:
		return slices.ContainsFunc(x.Status.Environments, func(e backupv1.EnvironmentExport) bool { return e.Name == environment && !e.Phase.Final() })
	}
}

// Waiting returns the progress message of a copy that waits for an [Unfinished] backup.
func Waiting(x *backupv1.TenantExport, environment string) string {
	return "waiting for backup " + x.Name + " of " + environment + ", which is in progress"
}
