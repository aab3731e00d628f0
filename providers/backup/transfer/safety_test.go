package transfer

import (
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// cloneFrom recreates the environment as a clone of a source.
func (w *world) cloneFrom(from steading.BackupSource) v1alpha1.OriginStatus {
	w.Helper()
	origin := w.newOrigin()
	change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = from })
	w.finish(origin, &origin.Status.AtProvider.Phase)
	return origin.Status
}

func TestObjectsThatACloneReplacesCanBeRestored(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, exportedWithBucket(t))
	w.useBucket("dev", "late")
	clone := w.cloneFrom(steading.BackupSource{RestoreExternalBuckets: true})
	w.want(clone.AtProvider, v1alpha1.Complete, "restore acme/dev --from "+clone.SafetyExport+" --restore-external-buckets")
	w.wantOnce("Reach", "Fit postgres db/rows", "Dump s3 app/uploads",
		"Restore volume devops/home", "Restore s3 app/uploads", "Restore postgres db/rows", "Check postgres db/rows")
	w.wantObjects("one")
	w.want(w.restoreFrom("back", steading.BackupSource{Export: clone.SafetyExport, RestoreExternalBuckets: true}).Progress, v1alpha1.Complete)
	w.wantObjects("late")
	w.wantData("one")
}

// Regression test for restic/restic#3582.
func TestAFullBucketNamesTheWayToRestore(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, firstExport(t))
	w.bucket.Fill()
	w.want(w.export("second").Progress, v1alpha1.Failed, "the bucket is full")
	w.want(w.restore("plain", "").Progress, v1alpha1.Failed, "the bucket is full", "--skip-safety-copy", "no data was changed")
	w.wantData("two")

	done := w.restoreFrom("skipping", steading.BackupSource{SkipSafetyCopy: true})
	w.want(done.Progress, v1alpha1.Complete)
	w.wantData("one")
	dumped := slices.ContainsFunc(w.runtime.ran, func(step string) bool { return strings.HasPrefix(step, "Dump") })
	if done.SafetyExport != "" || w.runtime.key != "key of one" || dumped {
		t.Errorf("it has the safety copy %q and the %s after %q", done.SafetyExport, w.runtime.key, w.runtime.ran)
	}
}

func TestNothingIsReplacedAfterAFailedSafetyCopy(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, exportedWithBucket(t))
	w.useBucket("dev", "late")
	w.runtime.fails["Dump s3 app/uploads"] = mover.Report{Reason: mover.StoreRefused, Message: "the bucket is full"}
	w.want(w.cloneFrom(steading.BackupSource{RestoreExternalBuckets: true}).AtProvider, v1alpha1.Failed, "the bucket is full", "--skip-safety-copy")
	w.wantObjects("late")
}

func TestAFailedRestoreReportsThatThereIsNoSafetyCopy(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, firstExport(t))
	w.runtime.fails["Restore postgres db/rows"] = mover.Report{Reason: mover.CommandFailed, Changed: true}
	w.want(w.restoreFrom("undo", steading.BackupSource{SkipSafetyCopy: true}).Progress, v1alpha1.Failed, "db/rows may be incomplete; there is no safety copy")
}

func TestALostVolumeIsRestoredInPlace(t *testing.T) {
	w := exported(t, &lostwrites.Line{}, firstExport(t))
	w.stop()
	w.loseVolume()
	done := w.restore("undo", "")
	w.want(done.Progress, v1alpha1.Complete, "Restored: ", "the safety copy is incomplete, since it has no volume cache")
	if w.wantData("one"); done.SafetyExport == "" || done.Safety.Good() || w.runtime.mark != done.Bundle {
		t.Errorf("the safety copy %q is %+v, and the home has the mark %q", done.SafetyExport, done.Safety, w.runtime.mark)
	}
}

func TestOnlyScheduledBackupsAndSafetyCopiesRecordThePeriod(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	change(w, &steading.Tenant{ObjectMeta: inSystem("acme")}, func(x *steading.Tenant) { x.Spec.Backup = &steading.TenantBackup{KeepObsolete: "30d"} })
	if o := w.export("first").Obsolescence; o != nil {
		t.Errorf("a requested backup has %+v", o)
	}
	nightly := &v1alpha1.TenantExport{ObjectMeta: inTenant("nightly"), Spec: v1alpha1.TenantExportSpec{Trigger: v1alpha1.TriggerSchedule}}
	w.must(w.api.Create(t.Context(), nightly))
	w.finish(nightly, &nightly.Status.Phase)
	want := v1alpha1.Obsolescence{TenantUID: "tenant", CompositeUID: "composite", MinPeriod: "30d", Period: "30d", DefaultsApply: true}
	for _, e := range []v1alpha1.EnvironmentExport{nightly.Status.Environments[0], *w.restore("undo", "first").Safety} {
		if e.Obsolescence == nil || *e.Obsolescence != want || !e.End().IsZero() {
			t.Errorf("%s has %+v and ends at %s, want %+v and no end", e.Bundle, e.Obsolescence, e.End(), want)
		}
	}
}
