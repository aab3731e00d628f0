package seedbackup

import (
	"testing"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
)

func TestACopyWaitsOnlyForUnfinishedRequests(t *testing.T) {
	entries := func(seed backupv1.Phase) []backupv1.EnvironmentExport {
		return []backupv1.EnvironmentExport{{Name: "seed", Progress: backupv1.Progress{Phase: seed}}, {Name: "other"}}
	}
	for name, tc := range map[string]struct {
		change func(*backupv1.TenantExport)
		want   bool
	}{
		"a new request":         {func(*backupv1.TenantExport) {}, true},
		"a running request":     {func(x *backupv1.TenantExport) { x.Status.Environments = entries(backupv1.Running) }, true},
		"all environments":      {func(x *backupv1.TenantExport) { x.Spec.Environments = nil }, true},
		"a last backup":         {func(x *backupv1.TenantExport) { x.Spec.Trigger = backupv1.TriggerDeletion }, true},
		"another environment":   {func(x *backupv1.TenantExport) { x.Spec.Environments = []string{"other"} }, false},
		"only another one left": {func(x *backupv1.TenantExport) { x.Status.Environments = entries(backupv1.Complete) }, false},
		"a failed request":      {func(x *backupv1.TenantExport) { x.Status.Phase = backupv1.Failed }, false},
		"a scheduled backup":    {func(x *backupv1.TenantExport) { x.Spec.Trigger = backupv1.TriggerSchedule }, false},
		"a backup for a clone":  {func(x *backupv1.TenantExport) { x.Annotations = map[string]string{backupv1.AnnotationForClone: "true"} }, false},
	} {
		x := &backupv1.TenantExport{Spec: backupv1.TenantExportSpec{Environments: []string{"seed"}, Trigger: backupv1.TriggerRequest}}
		tc.change(x)
		if got := Unfinished(x, "seed"); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
