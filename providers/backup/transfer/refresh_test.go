package transfer

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

const maskingHook = "hook afterRestore of db"

// seedExport returns the bucket objects of the export "seed". It has the data "one" of the environment main, which edit may change.
func seedExport(t *testing.T, edit func(*world, *steading.Environment)) map[string][]byte {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	seed := &steading.Environment{ObjectMeta: inTenant("main"), Spec: *w.claim.Spec.DeepCopy()}
	if edit != nil {
		edit(w, seed)
	}
	release := &runtimev1.Release{ObjectMeta: inSystem("acme-main"), Spec: *w.release.Spec.DeepCopy()}
	release.Spec.ForProvider.Claim.Name = seed.Name
	export := &v1alpha1.TenantExport{ObjectMeta: inTenant("seed"), Spec: v1alpha1.TenantExportSpec{Environments: []string{seed.Name}}}
	for _, obj := range []client.Object{seed, release, export} {
		w.must(w.api.Create(t.Context(), obj))
	}
	w.finish(export, &export.Status.Phase)
	w.want(export.Status.Environments[0].Progress, v1alpha1.Complete)
	return w.bucket.Objects()
}

// withMasking returns a world with the data "two", a hook on the database, and the one-off service migrate.
func withMasking(t *testing.T, seed map[string][]byte) *world {
	t.Helper()
	w := exported(t, &lostwrites.Line{}, seed)
	change(w, w.claim, func(e *steading.Environment) {
		e.Spec.Components[0].Hooks = &steading.ComponentHooks{Hooks: steading.Hooks{AfterRestore: []string{"mask"}}}
	})
	change(w, w.release, func(r *runtimev1.Release) {
		r.Spec.ForProvider.Workspace = &runtimev1.Workspace{Stack: &runtimev1.Stack{Services: []steading.Service{{Name: "migrate", Once: true}}}}
	})
	return w
}

func (w *world) newRefresh(name string, edits ...func(*v1alpha1.TenantRestoreSpec)) *v1alpha1.TenantRestore {
	w.Helper()
	restore := &v1alpha1.TenantRestore{ObjectMeta: inTenant(name), Spec: v1alpha1.TenantRestoreSpec{
		Environment: "dev", EnvironmentUID: w.claim.UID, From: steading.BackupSource{Environment: "main"}, Refresh: true,
	}}
	for _, edit := range edits {
		edit(&restore.Spec)
	}
	w.must(w.api.Create(w.Context(), restore))
	return restore
}

func (w *world) refresh(name string, edits ...func(*v1alpha1.TenantRestoreSpec)) v1alpha1.TenantRestoreStatus {
	w.Helper()
	restore := w.newRefresh(name, edits...)
	w.finish(restore, &restore.Status.Phase)
	return restore.Status
}

// failRefresh runs a refresh whose hook fails, and leaves the environment as provider-runtime and the composition do.
func (w *world) failRefresh(edits ...func(*v1alpha1.TenantRestoreSpec)) v1alpha1.TenantRestoreStatus {
	w.Helper()
	w.runtime.hookFails = maskingHook
	restore := w.newRefresh("failed", edits...)
	w.until(restore, func() bool { return restore.Status.Phase.Final() })
	w.runtime.unfinished = w.task().Spec.ForProvider.Overwrites
	w.finish(restore, &restore.Status.Phase)
	w.runtime.hookFails = ""
	w.stop()
	return restore.Status
}

func (w *world) wantRefreshed() {
	w.Helper()
	if home, db := w.runtime.data[names.RuntimeContainer], w.runtime.data["db"]; home != "two" || db != "one" {
		w.Errorf("the home has %q and the database %q, want the environment's home and the seed's database", home, db)
	}
}

func TestARefreshKeepsTheHomeAndResetsOneOffsBeforeTheHooks(t *testing.T) {
	volume := runtimev1.FoundStore{
		StoreReference: runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.PodVolume("project"), Kind: datastores.Volume},
		Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, VolumeClaim: "project", Capacity: 1 << 20,
	}
	// Only the seed has the synced volume, as with a preview.
	w := withMasking(t, seedExport(t, func(w *world, seed *steading.Environment) {
		seed.Spec.Volumes = []steading.Volume{{Name: "project", Synced: true}}
		w.runtime.further = []runtimev1.FoundStore{volume}
	}))
	status := w.refresh("refresh")
	w.want(status.Progress, v1alpha1.Complete, "Restored: restored from environment main in backup seed")
	w.wantRefreshed()
	loaded := w.runtime.ran[slices.Index(w.runtime.ran, "Restore postgres db/rows"):]
	if diff := cmp.Diff([]string{"Restore postgres db/rows", "Empty volume devops/home", "Check postgres db/rows", maskingHook}, loaded); diff != "" {
		t.Errorf("steps: -want, +got:\n%s", diff)
	}
	if want := names.StepVolume + "/.steading-services/of/migrate/.steading%2Fonce"; !slices.Equal(w.runtime.emptied, []string{want}) {
		t.Errorf("%q were emptied, want %s", w.runtime.emptied, want)
	}
	if variables := w.runtime.called[0].Variables; !slices.Contains(variables, "STEADING_RESTORE=clone") {
		t.Errorf("the hook got %q, so a hook for clones would not mask the data", variables)
	}
	if status.Safety.Obsolescence == nil {
		t.Error("the Tenant's period does not apply to the safety copy")
	}

	w.runtime.data[names.RuntimeContainer] = "three"
	undo := w.refresh("undo", func(s *v1alpha1.TenantRestoreSpec) { s.From = steading.BackupSource{Export: status.SafetyExport} })
	w.want(undo.Progress, v1alpha1.Complete)
	if want := map[string]string{names.RuntimeContainer: "three", "db": "two"}; !maps.Equal(w.runtime.data, want) {
		t.Errorf("after the undo, the data is %v, want %v", w.runtime.data, want)
	}
}

func TestARestoreWithoutRefreshStillReplacesTheHome(t *testing.T) {
	w := withMasking(t, seedExport(t, func(_ *world, seed *steading.Environment) { seed.Spec.Network = &steading.Network{Isolated: true} }))
	w.want(w.failRefresh(func(s *v1alpha1.TenantRestoreSpec) { s.Refresh = false }).Progress, v1alpha1.Failed, "to roll back, restore from export")
	w.wantData("one")
	if w.runtime.unfinished.KeepsStopped() || len(w.runtime.emptied) > 0 || !slices.Contains(w.runtime.called[0].Variables, "STEADING_RESTORE=restore") {
		t.Errorf("the record is %+v, %q were emptied, and the hook got %q", w.runtime.unfinished, w.runtime.emptied, w.runtime.called[0].Variables)
	}
}

func TestNoBackupContainsTheDataOfAFailedRefresh(t *testing.T) {
	w := withMasking(t, seedExport(t, nil))
	failed := w.failRefresh()
	w.want(failed.Progress, v1alpha1.Failed, "HookFailed", "stays stopped", "kubectl steading why acme/dev")
	record := w.runtime.unfinished
	if diff := cmp.Diff(&runtimev1.UnfinishedRefresh{Source: "main", Hooks: []string{"db"}}, record.Refresh); diff != "" || len(record.Stores) != 2 {
		t.Errorf("the record has %v, want the dump and its volume; refresh: -want, +got:\n%s", record.Stores, diff)
	}

	w.runtime.ran = nil
	w.want(w.export("later").Progress, v1alpha1.Failed, "RestoreUnfinished", "may not be masked")
	second := w.refresh("second")
	w.want(second.Progress, v1alpha1.Complete)
	w.wantRefreshed()
	w.want(w.restore("undo", failed.SafetyExport).Progress, v1alpha1.Complete)
	w.wantData("two")
	if second.SafetyExport != failed.SafetyExport || slices.ContainsFunc(w.runtime.ran, func(step string) bool { return strings.HasPrefix(step, "Dump") }) {
		t.Errorf("the safety copy is %s, want %s and no new dump in %q", second.SafetyExport, failed.SafetyExport, w.runtime.ran)
	}
}

func TestAFailedRefreshIsNotRepeatedWithoutItsHook(t *testing.T) {
	w := withMasking(t, seedExport(t, nil))
	failed := w.failRefresh()
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Components[0].Hooks = nil })
	w.want(w.refresh("second").Progress, v1alpha1.Failed, maskingHook+" was removed", "no data was changed")
	w.want(w.restore("undo", failed.SafetyExport).Progress, v1alpha1.Complete)
}

func TestAFailedRefreshWithoutASafetyCopyNeedsConsentAgain(t *testing.T) {
	w := withMasking(t, seedExport(t, nil))
	skip := func(s *v1alpha1.TenantRestoreSpec) { s.From.SkipSafetyCopy = true }
	w.failRefresh(skip)
	w.want(w.refresh("second").Progress, v1alpha1.Failed, "--skip-safety-copy", "no data was changed")
	w.want(w.refresh("third", skip).Progress, v1alpha1.Complete)
}

func TestALessRestrictedEnvironmentGetsNoData(t *testing.T) {
	restricted := &steading.Network{Isolated: true, Egress: &steading.Egress{Presets: []steading.EgressPreset{"npm"}}}
	for name, tc := range map[string]struct{ saved, current *steading.Network }{"InTheBackup": {saved: restricted}, "SinceTheBackup": {current: restricted}} {
		t.Run(name, func(t *testing.T) {
			w := withMasking(t, seedExport(t, func(_ *world, seed *steading.Environment) { seed.Spec.Network = tc.saved }))
			w.must(w.api.Create(t.Context(), &steading.Environment{ObjectMeta: inTenant("main"), Spec: steading.EnvironmentSpec{Network: tc.current}}))
			refused := w.refresh("refused")
			w.want(refused.Progress, v1alpha1.Failed, "dev is less restricted than main", "kubectl patch environment dev -n tenant-acme --type json -p '")
			w.wantData("two")

			patch := strings.Split(refused.Message, "'")[1]
			if !json.Valid([]byte(patch)) {
				t.Fatalf("the patch is %s", patch)
			}
			w.must(w.api.Patch(t.Context(), w.claim, client.RawPatch(types.JSONPatchType, []byte(patch))))
			w.want(w.refresh("allowed").Progress, v1alpha1.Complete)
		})
	}
}

func TestARefreshComparesGeneratedSecretsBeforeItReadsTheBundle(t *testing.T) {
	seed := seedExport(t, func(w *world, _ *steading.Environment) { w.runtime.generated = map[string][]byte{"A": []byte("one")} })
	for key, content := range seed {
		if strings.Contains(key, "/postgres/") && strings.HasSuffix(key, ".age") {
			content[len(content)-1]++
		}
	}
	w := withMasking(t, seed)
	w.runtime.generated = map[string][]byte{"A": []byte("two")}
	w.want(w.refresh("refused").Progress, v1alpha1.Failed, "another value of A than", "up acme/NEW --data-from main", "no data was changed")
	w.runtime.generated = map[string][]byte{"A": []byte("one")}
	w.want(w.refresh("damaged").Progress, v1alpha1.Failed, mover.BundleDamaged, "no data was changed")
	if w.runtime.pauses > 0 || len(w.runtime.ran) > 0 {
		t.Errorf("the environment was paused %d times, and %q ran", w.runtime.pauses, w.runtime.ran)
	}
}

func TestALongVerificationDoesNotFailARefresh(t *testing.T) {
	w := withMasking(t, seedExport(t, nil))
	restore := w.newRefresh("refresh")
	w.until(restore, func() bool { return strings.HasPrefix(restore.Status.Message, "reading") })
	w.api.Clock.Step(time.Hour)
	w.finish(restore, &restore.Status.Phase)
	w.want(restore.Status.Progress, v1alpha1.Complete)
}

func TestARefreshOfOnlyTheHomeIsRejected(t *testing.T) {
	w := withMasking(t, seedExport(t, nil))
	status := w.refresh("refresh", func(s *v1alpha1.TenantRestoreSpec) { s.Component = names.RuntimeContainer })
	w.want(status.Progress, v1alpha1.Failed, "only on the home", "no data was changed")
}

func TestARefreshWaitsForARequestedBackupOfItsSeed(t *testing.T) {
	w := withMasking(t, nil)
	request := func(name string, environments ...string) *v1alpha1.TenantExport {
		x := &v1alpha1.TenantExport{ObjectMeta: inTenant(name), Spec: v1alpha1.TenantExportSpec{Environments: environments}}
		w.must(w.api.Create(t.Context(), x))
		return x
	}
	restore := w.newRefresh("refresh")
	w.api.Clock.Step(time.Minute)
	newest := request("newest", "main")
	w.until(restore, func() bool { return strings.Contains(restore.Status.Message, "waiting for backup newest of main") })

	request("queued-behind-the-refresh", "dev", "main")
	w.must(w.api.Delete(t.Context(), newest))
	w.until(restore, func() bool { return !strings.Contains(restore.Status.Message, "waiting for backup") })
}
