package tenant

import (
	"cmp"
	"encoding/json"
	"fmt"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// backup is the name of the BackupSchedule among the children.
const backup = "backup"

// backupSettings returns the settings for the tenant's BackupSchedule, or nil if the tenant needs none. provider-backup applies the
// defaults. Without backup storage, only a Tenant that requests backups gets a BackupSchedule, which then reports the missing storage.
func backupSettings(xr *steading.Tenant, h *runtimev1.Home) *steading.TenantBackup {
	switch {
	case h != nil && h.Status.AtProvider.BackupStorage:
		return cmp.Or(xr.Spec.Backup, &steading.TenantBackup{})
	case xr.Spec.Backup == nil, xr.Spec.Backup.Schedule == steading.NoBackupSchedule:
		return nil
	default:
		return xr.Spec.Backup
	}
}

// emitBackup adds the BackupSchedule and copies its status. Backups do not affect the tenant's readiness.
func emitBackup(in compose.Input, m compose.Machinery, xr *steading.Tenant, settings *steading.TenantBackup, out *compose.Output, status *steading.TenantStatus) error {
	const t = steading.ConditionBackedUp
	if settings == nil {
		if xr.Status.GetCondition(t).Reason != "" {
			out.Conditions = append(out.Conditions, compose.False(t, steading.ReasonSuspended, ""))
		}
		return nil
	}
	observed, err := compose.DecodeChild[backupv1.BackupSchedule](in, backup)
	if err != nil {
		return err
	}
	id := runtimev1.Identity{Tenant: m.Name, UID: m.UID}
	out.Add(backup, compose.Child{Ready: true, Object: &backupv1.BackupSchedule{
		TypeMeta:   metav1.TypeMeta{APIVersion: backupv1.GroupVersion.String(), Kind: backupv1.BackupScheduleKind},
		ObjectMeta: compose.ObjectMeta(names.Home(m.Name), id),
		Spec: backupv1.BackupScheduleSpec{ForProvider: backupv1.BackupScheduleParameters{
			Identity: id, Claim: runtimev1.ClaimReference{Namespace: m.Namespace, Name: m.Name}, Settings: *settings,
		}},
	}})
	c := compose.False(t, steading.ReasonPendingDecision, "waiting for provider-backup")
	if observed != nil && len(observed.Status.Conditions) > 0 {
		status.Backup, c = &observed.Status.AtProvider.BackupStatus, compose.NotReady(t, observed)
		if _, failed := compose.Failure(observed); !failed && observed.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue {
			c = compose.True(t, steading.ReasonOnSchedule, "")
		}
	}
	out.Conditions = append(out.Conditions, c)
	if c.Reason != steading.ReasonNoSchedule { // The Tenant has turned the schedule off, so that is not a problem.
		status.Message = cmp.Or(status.Message, c.Message)
	}
	if observed == nil || observed.Status.AtProvider.Scratch == nil {
		return nil
	}
	return emitScratch(m.Name, *observed.Status.AtProvider.Scratch, out)
}

// emitScratch adds the Environment of a rehearsal. Crossplane deletes it once the BackupSchedule no longer names it.
func emitScratch(tenant string, s backupv1.Scratch, out *compose.Output) error {
	e := &steading.Environment{
		TypeMeta: metav1.TypeMeta{APIVersion: steading.GroupVersion.String(), Kind: steading.EnvironmentKind},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: names.TenantNamespace(tenant), Name: s.Name, Labels: map[string]string{names.LabelRehearsal: s.Of},
			Annotations: map[string]string{names.AnnotationSkipFinalExport: "true"}, // No final backup: the data is only a copy of a backup.
		},
	}
	if err := json.Unmarshal([]byte(s.Spec), &e.Spec); err != nil {
		return fmt.Errorf("cannot read the temporary environment %s: %w", s.Name, err)
	}
	out.Add(s.Name, compose.Child{Ready: true, Object: e})
	return nil
}
