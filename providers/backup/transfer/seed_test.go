package transfer

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// withSeed returns a world with the backup "filled" of dev, which a user requested as files, and the newer backup "later" with the
// given trigger.
func withSeed(t *testing.T, files bool, trigger v1alpha1.Trigger) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	change(w, w.claim, func(e *steading.Environment) { e.Spec.Backup = &steading.EnvironmentBackup{Files: files} })
	filled := &v1alpha1.TenantExport{ObjectMeta: inTenant("filled"), Spec: v1alpha1.TenantExportSpec{Trigger: v1alpha1.TriggerRequest, Files: true}}
	w.must(w.api.Create(t.Context(), filled))
	w.finish(filled, &filled.Status.Phase)
	w.api.Clock.Step(time.Hour)
	later := &v1alpha1.TenantExport{ObjectMeta: inTenant("later"), Spec: v1alpha1.TenantExportSpec{Trigger: trigger}}
	w.must(w.api.Create(t.Context(), later))
	w.finish(later, &later.Status.Phase)
	return w
}

func TestAManifestWithoutABackupNameStartsFromTheSeedsFilesBackup(t *testing.T) {
	for name, tc := range map[string]struct {
		files  bool
		target string
		from   steading.BackupSource
		want   []string
	}{
		"a seed":               {true, "preview", steading.BackupSource{Environment: "dev"}, []string{"in backup filled", "the newer backup later was skipped"}},
		"without the field":    {false, "preview", steading.BackupSource{Environment: "dev"}, []string{"in backup later"}},
		"a named backup":       {true, "preview", steading.BackupSource{Environment: "dev", Export: "later"}, []string{"in backup later"}},
		"the seed's own claim": {true, "dev", steading.BackupSource{Environment: "dev"}, []string{"in backup later"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := withSeed(t, tc.files, v1alpha1.TriggerSchedule)
			if tc.target != w.claim.Name {
				w.addCopy(tc.target)
			}
			origin := w.newOrigin()
			change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = tc.from })
			w.finish(origin, &origin.Status.AtProvider.Phase)
			w.want(origin.Status.AtProvider, v1alpha1.Complete, tc.want...)
		})
	}
}

func TestACopyGetsARequestedDumpThatIsNewerThanTheFiles(t *testing.T) {
	w := withSeed(t, true, v1alpha1.TriggerRequest)
	w.addCopy("preview")
	origin := w.newOrigin()
	change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = steading.BackupSource{Environment: "dev"} })
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "in backup later")
}

func TestACopyWaitsForARequestedBackupOfItsSeed(t *testing.T) {
	w := withSeed(t, false, v1alpha1.TriggerRequest)
	newest := &v1alpha1.TenantExport{ObjectMeta: inTenant("newest"), Spec: v1alpha1.TenantExportSpec{Environments: []string{"dev"}}}
	w.must(w.api.Create(t.Context(), newest))
	w.addCopy("preview")
	origin := w.newOrigin()
	change(w, origin, func(o *v1alpha1.Origin) { o.Spec.ForProvider.From = steading.BackupSource{Environment: "dev"} })
	for range 5 {
		w.reconcile(origin)
	}
	if p := origin.Status.AtProvider; p.Bundle != "" || !strings.Contains(p.Message, "waiting for backup newest of dev") {
		t.Fatalf("the copy has accepted bundle %q: %s", p.Bundle, p.Message)
	}
	w.must(w.api.Delete(t.Context(), newest))
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Complete, "in backup later")
}

// addCopy creates another environment with the spec of dev, and makes it the world's environment.
func (w *world) addCopy(name string) {
	w.Helper()
	w.claim = &steading.Environment{ObjectMeta: inTenant(name), Spec: w.claim.Spec}
	parameters := w.release.Spec.ForProvider
	parameters.Identity.Environment = name
	parameters.Identity.UID = "copy"
	parameters.Claim.Name = name
	w.release = &runtimev1.Release{ObjectMeta: inSystem("acme-" + name)}
	w.release.Labels = framework.Labels(parameters.Identity)
	w.release.Spec.ForProvider = parameters
	w.release.SetConditions(xpv2.Available())
	component := w.release.DeepCopy()
	component.Name += "-db"
	w.must(w.api.Create(w.Context(), w.claim))
	w.must(w.api.Create(w.Context(), w.release))
	w.must(w.api.Create(w.Context(), component))
}
