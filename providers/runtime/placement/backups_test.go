package placement

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// builtInStore returns provider-backup's config for the built-in object store.
func builtInStore(publicURL string) *backupv1.ClusterProviderConfig {
	config := &backupv1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
	config.Spec.ObjectStore = &backupv1.Destination{Endpoint: "http://" + names.ObjectStoreHost + ":9000", PublicEndpoint: publicURL, Bucket: "backups"}
	return config
}

func TestAnEnvironmentGetsALastBackupByDefault(t *testing.T) {
	preview := metav1.ObjectMeta{Annotations: map[string]string{names.AnnotationPullRequest: "https://git.example.com/acme/shop/pulls/1"}}
	agent := metav1.ObjectMeta{Labels: map[string]string{names.LabelAgent: "agent"}}
	private, public := builtInStore(""), builtInStore("https://store.example.com")
	for name, tc := range map[string]struct {
		store          *backupv1.ClusterProviderConfig
		claim          metav1.ObjectMeta
		context        string
		explicit, want steading.Period
		skipped        steading.BackupSkipReason
	}{
		"Default":                {store: private, want: "30d"},
		"NoStorage":              {},
		"TurnedOff":              {store: private, explicit: steading.NoLastBackup},
		"ExplicitWithoutStorage": {explicit: "7d", want: "7d"},
		"Preview":                {store: private, claim: preview, skipped: steading.SkippedPreview},
		"ExplicitForAPreview":    {store: private, claim: preview, explicit: "7d", want: "7d", skipped: steading.SkippedPreview},
		"Agent":                  {store: private, claim: agent, skipped: steading.SkippedAgent},
		"StoreUnreachable":       {store: private, context: "remote", skipped: steading.SkippedStoreUnreachable},
		"StoreWithAPublicURL":    {store: public, context: "remote", want: "30d"},
	} {
		t.Run(name, func(t *testing.T) {
			claim, pl := claimOf("dev", 0), placementOf("dev")
			claim.Labels = tc.claim.Labels
			claim.Annotations = tc.claim.Annotations
			if tc.context != "" {
				pl.Status.AtProvider = v1alpha1.PlacementObservation{DecidedGeneration: 1, Grant: &v1alpha1.Grant{Context: tc.context, Caps: small()}}
			}
			home := homeOf()
			if tc.explicit != "" {
				home.Spec.ForProvider.Settings.Backup = &steading.TenantBackup{KeepDeleted: tc.explicit}
			}
			w := newWorld(t, home, claim, pl)
			if tc.store != nil {
				w.create(tc.store.DeepCopy())
			}
			w.reconcile()
			if got := w.placement("dev").Status.AtProvider.Tenant; got.KeepDeleted != tc.want || got.DefaultBackupsSkipped != tc.skipped {
				t.Errorf("keepDeleted is %q and the skip reason is %q, want %q and %q", got.KeepDeleted, got.DefaultBackupsSkipped, tc.want, tc.skipped)
			}
			if got := w.home().Status.AtProvider.BackupStorage; got != (tc.store != nil) {
				t.Errorf("the Home reports backup storage: %t", got)
			}
		})
	}
}

// lastBackupOf returns the TenantExport of a last backup that was taken the given time after the epoch.
func lastBackupOf(environment string, after time.Duration) *backupv1.TenantExport {
	at := epoch.Add(after)
	x := &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: names.FinalExport(environment, at)}}
	x.Status.Environments = []backupv1.EnvironmentExport{{Name: environment, UID: "deleted", Progress: backupv1.Progress{
		Phase: backupv1.Complete, Bundle: names.Bundle("acme", x.Name, environment, at, "uid"), StartedAt: &metav1.Time{Time: at},
	}}}
	return x
}

func TestAClaimThatReturnsAfterAPruneWaitsForItsLastBackup(t *testing.T) {
	type fixture struct {
		claim  *steading.Environment
		want   *v1alpha1.PlacementParameters
		backup *backupv1.EnvironmentExport
	}
	earlier, last := lastBackupOf("dev", 0).Name, lastBackupOf("dev", time.Hour).Name
	for name, tc := range map[string]struct {
		edit     func(fixture)
		waitsFor string
	}{
		"Flux": {func(fixture) {}, last},
		"KubectlApply": {func(f fixture) {
			f.claim.Labels = nil
			f.claim.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
		}, last},
		"CreatedByUp":            {func(f fixture) { f.claim.Labels = nil }, ""},
		"FromBackup":             {func(f fixture) { f.want.FromBackup = true }, ""},
		"StartEmpty":             {func(f fixture) { f.want.StartEmpty = last }, ""},
		"StartEmptyOfAnOldPrune": {func(f fixture) { f.want.StartEmpty = earlier }, last},
		"AdoptsItsData":          {func(f fixture) { f.claim.Annotations = map[string]string{names.AnnotationAdoptFrom: "uid"} }, ""},
		"LastBackupIsLost":       {func(f fixture) { f.backup.Phase = backupv1.Failed }, earlier},
	} {
		t.Run(name, func(t *testing.T) {
			claim, pl, backup := claimOf("dev", 0), placementOf("dev"), lastBackupOf("dev", time.Hour)
			claim.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"}
			tc.edit(fixture{claim, &pl.Spec.ForProvider, &backup.Status.Environments[0]})
			w := newWorld(t, homeOf(), builtInStore(""), claim, pl, backup, lastBackupOf("dev", 0), lastBackupOf("dev-2", 2*time.Hour))
			w.reconcile()
			seen := w.placement("dev").Status.AtProvider
			if (seen.Grant == nil) != (tc.waitsFor != "") {
				t.Fatalf("the grant is %+v, and the refusal is %+v", seen.Grant, seen.Refusal)
			}
			if r := seen.Refusal; r != nil && (r.Reason != string(steading.ReasonLastBackupExists) || !strings.Contains(r.Message, "spec.from: {}") ||
				!strings.HasSuffix(r.Message, "dev -n tenant-acme steading.dev/start-empty="+tc.waitsFor)) {
				t.Errorf("the refusal is %+v", r)
			}
		})
	}
}

func TestALastBackupDoesNotAffectAnEnvironmentThatExists(t *testing.T) {
	claim := claimOf("dev", 0)
	claim.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "apps"}
	w := newWorld(t, homeOf(), builtInStore(""), claim, placementOf("dev"))
	w.reconcile()
	w.create(lastBackupOf("dev", 0)).ask("dev", version("2.0.0"))
	w.reconcile()
	if seen := w.placement("dev").Status.AtProvider; seen.Refusal != nil || seen.Grant.Version != "2.0.0" {
		t.Errorf("the change was refused: %+v", seen.Refusal)
	}
}

func TestAClaimThatIsAppliedDuringAMoveWaitsForTheBackupOfTheMove(t *testing.T) {
	for _, endedAt := range []*metav1.Time{nil, {Time: epoch}} {
		claim, backup := claimOf("dev", 0), lastBackupOf("dev", 0)
		claim.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
		backup.Annotations = map[string]string{names.AnnotationMove: `{"state": "Running"}`}
		backup.Status.Environments[0].Bundle = names.Bundle("acme", names.MoveExport("dev", epoch), "dev", epoch, "uid")
		backup.Status.Environments[0].MoveEndedAt = endedAt
		w := newWorld(t, homeOf(), builtInStore(""), claim, placementOf("dev"), backup)
		w.reconcile()
		if refusal := w.placement("dev").Status.AtProvider.Refusal; (refusal != nil) != (endedAt == nil) {
			t.Errorf("the move ended at %v, and the refusal is %+v", endedAt, refusal)
		}
	}
}
