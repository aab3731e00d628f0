package release

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/precedence"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func databaseWith(image string) string {
	return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: db}, spec: {template: {spec: {containers: [{name: db, image: '" + image + "'}]}}}}"
}

func backupStorage() *backupv1.ClusterProviderConfig {
	return &backupv1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}}
}

// upgradingPostgres returns a world in which PostgreSQL 16 runs, and whose Release now requests 17.
func upgradingPostgres(t *testing.T, objs ...client.Object) *world {
	t.Helper()
	w := newWorld(t, objs...)
	w.template = databaseWith("postgres:16")
	w.runs(nil)
	w.settle()
	w.template = databaseWith("postgres:17")
	w.want(fixture.Parameters("2"))
	return w
}

// wantExports reconciles, and expects a number of TenantExports and of Helm's records.
func (w *world) wantExports(exports, records int) []backupv1.TenantExport {
	w.t.Helper()
	w.settle()
	w.settle()
	l := &backupv1.TenantExportList{}
	must(w.t, w.List(w.t.Context(), l))
	if len(l.Items) != exports || len(w.records()) != records {
		w.t.Fatalf("there are %d backups and the records %q; the status is %+v", len(l.Items), w.records(), w.mg.Status.AtProvider)
	}
	return l.Items
}

func (w *world) finish(export backupv1.TenantExport, phase backupv1.Phase) {
	w.t.Helper()
	progress := backupv1.Progress{Phase: phase, Message: "the bucket is full", CompletedAt: &metav1.Time{Time: w.clock.Now()}}
	export.Status.Environments = []backupv1.EnvironmentExport{{Name: "dev", Progress: progress}}
	must(w.t, w.Update(w.t.Context(), &export))
}

func TestADatabaseIsBackedUpBeforeItsImageChanges(t *testing.T) {
	w := upgradingPostgres(t, backupStorage())
	export := w.wantExports(1, 1)[0]
	if waiting := precedence.Deploying([]v1alpha1.Release{*w.mg}); waiting != "" {
		t.Errorf("the backup would be %s", waiting)
	}
	w.restart()
	w.wantExports(1, 1)

	w.finish(export, backupv1.Complete)
	w.runs(new(fixture.WaitingFor("ImagePullBackOff", "not found", nil)))
	w.wantExports(1, 2)
	w.clock.Step(2 * time.Minute)
	w.settle()
	w.runs(nil)
	w.wantExports(1, 3)
	if st := w.mg.Status.AtProvider; st.State != v1alpha1.ReleaseRolledBack || !strings.Contains(st.Message, "kubectl steading restore acme/dev --from "+export.Name) {
		t.Errorf("the rollback does not name the backup: %+v", st)
	}

	w.want(fixture.Parameters("3")) // The previous version has written more data since.
	w.wantExports(2, 3)
}

func TestAFailedBackupHoldsTheChangeButNotAStop(t *testing.T) {
	w := upgradingPostgres(t, backupStorage())
	w.finish(w.wantExports(1, 1)[0], backupv1.Failed)
	w.wantExports(1, 1)
	if st := w.mg.Status.AtProvider; st.Reason != string(steading.ReasonDeployFailed) || !strings.Contains(st.Message, "the bucket is full") {
		t.Errorf("the status is %+v", st)
	}
	w.clock.Step(backupRetry)
	w.finish(w.wantExports(2, 1)[1], backupv1.Failed)

	w.want(fixture.Parameters("2", fixture.Stopped))
	w.runs(nil)
	w.wantExports(2, 2)
	w.want(fixture.Parameters("2"))
	w.wantExports(2, 2)
	if st := w.mg.Status.AtProvider; st.State != v1alpha1.ReleaseFailed {
		t.Errorf("the start without a backup has the status %+v", st)
	}
	w.clock.Step(backupRetry)
	w.wantExports(3, 2)
}

func TestChangesThatNeedNoBackup(t *testing.T) {
	child := metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}
	preview, updater := &v1alpha1.Placement{ObjectMeta: child}, &v1alpha1.Updater{ObjectMeta: child}
	preview.Status.AtProvider.Tenant = &v1alpha1.TenantSettings{DefaultBackupsSkipped: "Preview"}
	updater.Status.AtProvider.Attempt = &v1alpha1.UpdateAttempt{Step: v1alpha1.StepTrying}
	for name, objs := range map[string][]client.Object{
		"NoStorage": nil, "Preview": {backupStorage(), preview}, "AutomaticUpdate": {backupStorage(), updater},
	} {
		t.Run(name, func(t *testing.T) { upgradingPostgres(t, objs...).wantExports(0, 2) })
	}
	t.Run("SameImage", func(t *testing.T) {
		w := upgradingPostgres(t, backupStorage())
		w.template = databaseWith("postgres:16")
		w.wantExports(0, 2)
	})
	t.Run("Declined", func(t *testing.T) {
		w := upgradingPostgres(t, backupStorage())
		w.wantExports(1, 1)
		claim := &steading.Environment{}
		must(t, w.Get(t.Context(), client.ObjectKey(w.mg.Spec.ForProvider.Claim), claim))
		claim.Annotations = map[string]string{names.AnnotationSkipFinalExport: "true"}
		must(t, w.Update(t.Context(), claim))
		w.wantExports(1, 2)
	})
}
