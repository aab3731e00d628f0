package backups

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// archive is a chart whose uninstall would delete two volumes and their password.
const archive = `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ .Release.Name }}-files }
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: secret}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ .Release.Name }} }
spec:
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}
  selector: {matchLabels: {app: vault}}
  template:
    metadata: {labels: {app: vault}}
    spec:
      containers: [{name: vault, image: vault, volumeMounts: [{name: data, mountPath: /data}, {name: files, mountPath: /files}]}]
      volumes: [{name: files, persistentVolumeClaim: {claimName: {{ .Release.Name }}-files }}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

func testKeptVolumesAreFoundAndPurged(t *testing.T) {
	w := newWorld(t, "keptdata")
	suite.NewTenant(t, "keptdata", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "keptdata"}}})
	e, components := harness.Environment("keptdata", "dev"), []steading.Component{{Name: "vault", Chart: "archive", Version: "1.0.0"}}
	e.Spec.Components = components
	suite.Create(t, e)
	installed := func(e *steading.Environment) bool {
		return harness.Ready(e) && len(e.Status.Components) == 1 && e.Status.Components[0].State == steading.ComponentRunning
	}
	removeVault := func() []steading.KeptVolume {
		suite.WaitFor(t, e, "ready with its component", installed)
		harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Components = nil })
		return suite.WaitFor(t, e, "keeping two volumes", func(e *steading.Environment) bool { return len(e.Status.KeptVolumes) == 2 }).Status.KeptVolumes
	}
	first := removeVault()
	in := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "keptdata-dev", Name: name} }
	password := harness.Get(t, suite, &corev1.Secret{ObjectMeta: in("password")})
	export := NewExport("kept", e)
	w.Run(t, export, backupv1.Complete)
	if stores := export.Status.Environments[0].Stores; len(stores) != 3 || !slices.ContainsFunc(stores, func(s backupv1.StoreProgress) bool {
		return s.Describe() == "volume vault/data-0"
	}) {
		t.Errorf("the export has %+v", stores)
	}

	harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Components = components })
	if again := removeVault(); again[0].UID != first[0].UID || again[1].UID != first[1].UID {
		t.Errorf("the component had %+v, and then %+v", first, again)
	}
	me := NewOwner(t, suite, "keptdata")
	me.Want("status dev", 0, "Kept volume data-keptdata-vault-0, 1Gi, of the removed component vault keptdata-vault-files")
	me.Want("purge dev home", 1, "has no kept volume or removed component named home")
	me.Want("purge dev vault", 0, "data-keptdata-vault-0 of component vault is deleted")
	suite.WantGone(t, password)
	suite.WantGone(t, &corev1.PersistentVolumeClaim{ObjectMeta: in("keptdata-vault-files")})
	harness.Get(t, suite, &corev1.PersistentVolumeClaim{ObjectMeta: in(names.HomeClaim("keptdata"))})
}

// ask sets the Tenant's spec.backup, and waits until the retention period for deleted data has been propagated to the environment dev.
func (w world) ask(t *testing.T, b steading.TenantBackup) {
	t.Helper()
	b.Schedule = steading.NoBackupSchedule
	harness.Change(t, suite, harness.Tenant(w.tenant, steading.TenantSpec{}), func(x *steading.Tenant) { x.Spec.Backup = &b })
	p := &runtimev1.Placement{ObjectMeta: inSystem(names.Environment(w.tenant, "dev"))}
	until(t, p, func() bool { return p.Status.AtProvider.Tenant.KeepDeleted == b.KeepDeleted })
}

func testDeletionWaitsForItsExport(t *testing.T) {
	w := newWorld(t, "last")
	e := w.newEnvironment(t)
	w.ask(t, steading.TenantBackup{KeepDeleted: "30d", Recipients: []string{"age1nonsense"}})
	harness.Change(t, suite, e, func(e *steading.Environment) { e.Spec.Components = nil })
	suite.WaitFor(t, e, "holding the removal", func(e *steading.Environment) bool {
		return e.Status.GetCondition(steading.ConditionDeletionSaved).Reason == steading.ReasonExportFailed
	})
	if len(e.Status.Components) != 1 || e.Status.Components[0].State != steading.ComponentRunning {
		t.Errorf("while the export fails, the components are %+v", e.Status.Components)
	}
	w.ask(t, steading.TenantBackup{KeepDeleted: "30d"})
	removal := awaitExport(t, e.Namespace, func(x *backupv1.TenantExport) bool { return x.Spec.Trigger == backupv1.TriggerDeletion })
	suite.WantGone(t, &runtimev1.Release{ObjectMeta: inSystem(names.Component("last", "dev", "db"))})
	if saved := removal.Status.Environments[0]; !strings.Contains(saved.Claim, "chart: database") || time.Until(saved.ExpiresAt.Time) < 29*24*time.Hour {
		t.Errorf("the export expires at %s, and has the claim\n%s", saved.ExpiresAt, saved.Claim)
	}
}

// testDeletionIsUndone deletes a claim with its Secret, as a GitOps prune would, in a tenant without backup settings. It applies the claim
// again, and recovers the data. It then abandons a final backup that fails.
func testDeletionIsUndone(t *testing.T) {
	w := newWorld(t, "undone")
	applied := func(e *steading.Environment) {
		e.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: "{}"}
	}
	e := w.newEnvironment(t, applied, func(e *steading.Environment) { e.Annotations[names.AnnotationProtected] = "true" })
	harness.Change(t, suite, harness.Tenant(w.tenant, steading.TenantSpec{}), func(x *steading.Tenant) { x.Spec.Backup = nil })
	for _, guarded := range []client.Object{e, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: e.Namespace}}} {
		if err := suite.Admin.Delete(t.Context(), guarded, client.DryRunAll); !kerrors.IsForbidden(err) {
			t.Errorf("deleting %s gives %v", guarded.GetName(), err)
		}
	}
	harness.Change(t, suite, e, func(e *steading.Environment) { delete(e.Annotations, names.AnnotationProtected) })
	prepared := func(e *steading.Environment) bool { return e.Status.KeepDeleted == "30d" }
	suite.WaitFor(t, e, "prepared for its last backup", prepared)
	secret, _ := values(w.tenant)
	retained := &corev1.Secret{ObjectMeta: inSystem(names.ReferenceCopy(w.tenant, e.Name, "Secret", secret.Name))}
	harness.Eventually(t, "the Secret has a copy", func(ctx context.Context) error { return suite.Reload(ctx, retained) })
	remove(t, secret, e)
	suite.WantGone(t, retained)

	again := claim(w.tenant, e.Name, nil)
	applied(again)
	suite.Create(t, again)
	suite.WaitFor(t, again, "waiting for a decision on its last backup", func(e *steading.Environment) bool {
		return e.Status.GetCondition(steading.ConditionAdmitted).Reason == steading.ReasonLastBackupExists
	})
	me := NewOwner(t, suite, w.tenant)
	harness.Change(t, suite, again, func(e *steading.Environment) { e.Spec.From = &steading.BackupSource{} })
	w.Await(t, again, backupv1.Complete, "in backup dev-final-")
	w.wantData(t, suite.WaitFor(t, again, "prepared for its last backup", prepared), "one")
	if restored := harness.Get(t, suite, secret); !strings.Contains(string(restored.Data["values.yaml"]), password) {
		t.Error("the restored Secret does not have the password")
	}

	w.ask(t, steading.TenantBackup{KeepDeleted: "30d", Recipients: []string{"age1nonsense"}})
	me.Want("delete dev --wait=false", 0, "gets a final backup, which is kept for 30d")
	suite.WaitFor(t, again, "blocked by its last backup", func(e *steading.Environment) bool {
		return e.Status.GetCondition(steading.ConditionDeletionBlocked).Reason == steading.ReasonExportFailed
	})
	if ns := harness.Get(t, suite, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "undone-dev"}}); ns.DeletionTimestamp != nil {
		t.Error("the data goes without its last backup")
	}
	me.Want("delete dev --skip-backup", 0, "dev deleted", "kubectl steading clone undone/dev dev --from dev-final-")
}

func testExpiredEnvironmentIsCloned(t *testing.T) {
	w := newWorld(t, "outlived")
	e := w.newEnvironment(t, func(e *steading.Environment) { e.Spec.ExpireAfter = "1s" })
	w.ask(t, steading.TenantBackup{KeepDeleted: "30d"})
	expireNow(t, "outlived-dev")
	suite.WaitFor(t, e, "expired", func(e *steading.Environment) bool { return e.Status.Phase == steading.EnvironmentExpired })
	awaitExport(t, e.Namespace, func(x *backupv1.TenantExport) bool { return x.Spec.Trigger == backupv1.TriggerDeletion })
	me := NewOwner(t, suite, w.tenant)
	me.Want("restore dev", 1, "has expired")
	me.Want("clone dev again", 0, "Copying backup dev-final-")
	again := harness.Get(t, suite, &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "again"}})
	w.wantData(t, again, "one")

	me.Want("backup again --name brief --keep-for 1s --wait=false", 0)
	suite.WantGone(t, &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: e.Namespace, Name: "brief"}})
	me.Want("backups again --from brief --path .", 1, "there is no such bundle")
}

// expireNow makes the one-day notice period before a Placement expires end now, as an operator can.
func expireNow(t *testing.T, name string) {
	t.Helper()
	p := &runtimev1.Placement{ObjectMeta: inSystem(name)}
	annotate := func(why string) {
		harness.Change(t, suite, p, func(p *runtimev1.Placement) {
			metav1.SetMetaDataAnnotation(&p.ObjectMeta, names.AnnotationBreakGlass, why)
		})
	}
	annotate("to skip a day")
	patch := fmt.Appendf(nil, `{"status":{"atProvider":{"schedule":{"expiresAt":%q}}}}`, time.Now().Format(time.RFC3339))
	must(t, suite.Admin.Status().Patch(t.Context(), p, client.RawPatch(types.MergePatchType, patch)))
	annotate("to have it reconciled")
}
