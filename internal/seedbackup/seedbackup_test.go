package seedbackup

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// requested returns a good backup of the seed that a user requested as files.
func requested(name string, second int64) backupv1.TenantExport {
	x := backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: backupv1.TenantExportSpec{Trigger: backupv1.TriggerRequest, Files: true}}
	x.Status.Environments = []backupv1.EnvironmentExport{{
		Name: "seed", UID: "1", DataAt: new(metav1.Unix(second, 0)), Progress: backupv1.Progress{Phase: backupv1.Complete},
	}}
	return x
}

func newSeed() *steading.Environment {
	return &steading.Environment{
		ObjectMeta: metav1.ObjectMeta{Name: "seed", UID: "1"}, Spec: steading.EnvironmentSpec{Backup: &steading.EnvironmentBackup{Files: true}},
	}
}

func TestNoBackupOlderThanTheNewestRequestIsChosen(t *testing.T) {
	type export = backupv1.TenantExport
	skipped, ignored, newest := Choice{Export: "first", Newer: "second"}, Choice{Export: "first"}, Choice{}
	for name, tc := range map[string]struct {
		edit func(*export)
		want Choice
	}{
		"requested as files":  {func(*export) {}, Choice{Export: "second"}},
		"with dumps":          {func(x *export) { x.Spec.Files = false }, newest},
		"found in the bucket": {func(x *export) { x.Spec = backupv1.TenantExportSpec{Trigger: backupv1.TriggerFound} }, newest},
		"with a user's key":   {func(x *export) { x.Status.Environments[0].Encryption = &backupv1.Encryption{} }, newest},
		"defective":           {func(x *export) { x.Status.Environments[0].Defect = &backupv1.Defect{} }, newest},
		"scheduled":           {func(x *export) { x.Spec = backupv1.TenantExportSpec{Trigger: backupv1.TriggerSchedule} }, skipped},
		"for a clone":         {func(x *export) { x.Annotations = map[string]string{backupv1.AnnotationForClone: "true"} }, skipped},
		"unfinished":          {func(x *export) { x.Status.Environments[0].Phase = backupv1.Verifying }, ignored},
		"a safety copy":       {func(x *export) { x.Status.Environments[0].SafetyOf = "undo" }, ignored},
		"another environment": {func(x *export) { x.Status.Environments[0].Name = "other" }, ignored},
		"another UID":         {func(x *export) { x.Status.Environments[0].UID = "2" }, ignored},
	} {
		t.Run(name, func(t *testing.T) {
			second := requested("second", 2)
			tc.edit(&second)
			if got := Choose(newSeed(), []export{requested("first", 1), second}); got != tc.want {
				t.Errorf("got %+v, want %+v", got, tc.want)
			}
		})
	}
}

func TestOnlyAnExistingSeedWithTheFieldPrefersFiles(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*steading.Environment)
		want string
	}{
		"with the field":    {func(*steading.Environment) {}, "first"},
		"without the field": {func(e *steading.Environment) { e.Spec.Backup = nil }, ""},
		"expired":           {func(e *steading.Environment) { e.Status.Phase = steading.EnvironmentExpired }, ""},
		"being deleted":     {func(e *steading.Environment) { e.DeletionTimestamp = new(metav1.Unix(2, 0)) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			seed := newSeed()
			tc.edit(seed)
			if got := Choose(seed, []backupv1.TenantExport{requested("first", 1)}); got.Export != tc.want {
				t.Errorf("got %+v, want %q", got, tc.want)
			}
		})
	}
}
