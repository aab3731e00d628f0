package schedule

import (
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/apiserver"
	"github.com/steading-dev/steading/test/fakes/backupdestination"
	"github.com/steading-dev/steading/test/fakes/s3memory"
)

// A world is a test fixture with a tenant that retains two bundles, and whose environment is exported at 3:00 Kolkata time.
type world struct {
	*testing.T
	api        *apiserver.Server
	catalog    *catalog.Catalog
	reconciler reconcile.Reconciler
	mg         *v1alpha1.BackupSchedule
}

func newWorld(t *testing.T) *world {
	t.Helper()
	t.Cleanup(func() { forget("acme") })
	w := &world{T: t, mg: &v1alpha1.BackupSchedule{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme"}}}
	w.mg.Spec.ForProvider.Identity.Tenant = "acme"
	w.mg.Spec.ForProvider.Settings = steading.TenantBackup{Schedule: "0 3 * * *", TimeZone: "Asia/Kolkata", Window: "4h", Keep: &steading.Retention{Last: 2}}
	dev := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev"}, Status: steading.EnvironmentStatus{Power: steading.PowerRunning}}
	dev.Labels = map[string]string{names.LabelRehearsal: "dev"} // Anyone can set this label, so it must have no effect.
	w.api = apiserver.New(t, append(backupdestination.Objects(t, s3memory.Start(t, nil)), w.mg, dev)...)
	catalogs := &catalog.Catalogs{Client: w.api}
	o := framework.Options{Log: logging.NewNopLogger(), Record: event.NewNopRecorder(), Clock: w.api.Clock, Poll: framework.Poll{Ready: 48 * time.Hour}}
	w.reconciler = framework.Managed[*v1alpha1.BackupSchedule]{Connect: Connector(w.api, o, catalogs, nil)}.Reconciler(w.api, o)
	var err error
	w.catalog, err = catalogs.Open(t.Context(), "acme")
	w.must(err)
	return w
}

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// reconcile reconciles once and returns the requeue delay.
func (w *world) reconcile() time.Duration {
	w.Helper()
	key := client.ObjectKeyFromObject(w.mg)
	result, err := w.reconciler.Reconcile(w.Context(), reconcile.Request{NamespacedName: key})
	w.must(err)
	w.must(w.api.Get(w.Context(), key, w.mg))
	return result.RequeueAfter
}

// night advances the clock by the controller's requeue delay, and completes the export that the controller then creates.
func (w *world) night() *v1alpha1.TenantExport {
	w.Helper()
	w.api.Clock.Step(w.reconcile())
	w.reconcile()
	w.reconcile()
	created := apiserver.Created[*v1alpha1.TenantExport](w.api)
	if len(created) == 0 || !created[len(created)-1].CreationTimestamp.Time.Equal(w.api.Clock.Now()) {
		w.Fatalf("no export begins at %s", w.api.Clock.Now())
	}
	return w.complete(created[len(created)-1].DeepCopy())
}

func (w *world) complete(export *v1alpha1.TenantExport) *v1alpha1.TenantExport {
	w.Helper()
	e := v1alpha1.EnvironmentExport{VerifiedAt: framework.Now(w.api.Clock)}
	catalog.Describe(backupdestination.Seal(w.T, w.catalog, export.Name, w.api.Clock.Now(), "notes"), &e)
	e.Scheduled = export.Spec.Trigger == v1alpha1.TriggerSchedule
	export.Status = v1alpha1.TenantExportStatus{Phase: v1alpha1.Complete, Environments: []v1alpha1.EnvironmentExport{e}}
	w.must(w.api.Status().Update(w.Context(), export))
	w.reconcile()
	return export
}

// wantKept expects these exports, and their bundles.
func (w *world) wantKept(want ...string) {
	w.Helper()
	var objects, bundles []string
	for _, left := range w.api.Left(w.T) {
		if name, ok := strings.CutPrefix(left, "TenantExport "); ok {
			objects = append(objects, name)
		}
	}
	entries, err := bundle.List(w.Context(), w.catalog.Bucket, "acme")
	w.must(err)
	for _, e := range entries {
		export, _, _ := names.BundleOf(e.ID)
		bundles = append(bundles, export)
	}
	if diff := cmp.Diff([][]string{want, want}, [][]string{objects, bundles}); diff != "" {
		w.Errorf("exports and bundles: -want, +have:\n%s", diff)
	}
}

func TestEachNightHasOneExportAndTheOldestExpire(t *testing.T) {
	w := newWorld(t)
	byHand := &v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "by-hand"}}
	w.must(w.api.Create(t.Context(), byHand))
	w.complete(byHand)
	if by := w.night().Annotations[v1alpha1.AnnotationStartBy]; by != "2027-01-02T01:30:00Z" {
		t.Errorf("the first has to start by %q", by)
	}
	for range 3 {
		w.night()
	}
	w.wantKept("by-hand", "dev-20270103-2130", "dev-20270104-2130")
	if s := w.mg.Status.AtProvider; !framework.IsReady(w.mg) || !s.LastSuccess.Time.Equal(w.api.Clock.Now()) || s.Next.Sub(s.LastSuccess.Time) != 24*time.Hour {
		t.Errorf("the status is %+v", w.mg.Status)
	}
}

func TestALostBackupDoesNotCountForRetention(t *testing.T) {
	w := newWorld(t)
	w.night()
	w.must(bundle.Delete(t.Context(), w.catalog.Bucket, w.night().Status.Environments[0].Bundle))
	w.night()
	lost := &v1alpha1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev-20270102-2130"}}
	w.must(w.api.Get(t.Context(), client.ObjectKeyFromObject(lost), lost))
	if lost.Status.Phase != v1alpha1.Failed {
		t.Errorf("the one without a bundle is %s", lost.Status.Phase)
	}
	w.must(w.api.Delete(t.Context(), lost))
	w.wantKept("dev-20270101-2130", "dev-20270103-2130")
}

func TestTheTenantsScheduleObeysFiles(t *testing.T) {
	w := newWorld(t)
	if w.night().Spec.Files {
		t.Error("an environment without spec.backup.files was backed up as files")
	}
	dev := &steading.Environment{}
	w.must(w.api.Get(t.Context(), client.ObjectKey{Namespace: "tenant-acme", Name: "dev"}, dev))
	dev.Spec.Backup = &steading.EnvironmentBackup{Files: true}
	w.must(w.api.Update(t.Context(), dev))
	if x := w.night(); !x.Spec.Files || !framework.IsReady(w.mg) {
		t.Errorf("the TenantExport has %+v, and the schedule has %+v", x.Spec, w.mg.Status)
	}
	if err := whyIgnored(*dev, &v1alpha1.BackupSchedule{}); err != nil {
		t.Errorf("an environment without a schedule gets the warning %q", err)
	}
}

func TestOnlySomeChangesOfAnEnvironmentAffectThePlan(t *testing.T) {
	for name, tc := range map[string]struct {
		edit func(*steading.Environment)
		want bool
	}{
		"a service":     {func(e *steading.Environment) { e.Spec.Services = []steading.Service{{Name: "web"}} }, false},
		"its schedule":  {func(e *steading.Environment) { e.Spec.Backup = &steading.EnvironmentBackup{Schedule: "0 3 * * *"} }, true},
		"its deletion":  {func(e *steading.Environment) { e.DeletionTimestamp = new(metav1.Now()) }, true},
		"its first run": {func(e *steading.Environment) { e.Status.Power = steading.PowerRunning }, true},
	} {
		now := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Generation: 2}}
		tc.edit(now)
		if got := affectsPlan(&steading.Environment{}, now); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
