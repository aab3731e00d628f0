package pendingbackups

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/fakes/apiserver"
)

// A fixture holds a deleted claim, its Boundary, and a backup that was running when the deletion arrived.
type fixture struct {
	claim     *steading.Environment
	boundary  *v1alpha1.Boundary
	placement *v1alpha1.Placement
	export    *backupv1.TenantExport
}

func newFixture() *fixture {
	deleted := new(metav1.Date(2027, 1, 2, 12, 0, 0, 0, time.UTC))
	f := &fixture{
		claim:     &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "dev", DeletionTimestamp: deleted, Finalizers: []string{names.Finalizer}}},
		boundary:  &v1alpha1.Boundary{ObjectMeta: metav1.ObjectMeta{DeletionTimestamp: deleted}},
		placement: &v1alpha1.Placement{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev"}},
		export:    &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "copy", CreationTimestamp: *deleted}},
	}
	f.export.Status.Environments = []backupv1.EnvironmentExport{{Name: "dev", Progress: backupv1.Progress{Phase: backupv1.Running}}}
	return f
}

func (f *fixture) fail() {
	f.export.Status.Environments[0].Progress = backupv1.Progress{
		Phase: backupv1.Failed, Message: "the bucket is full", CompletedAt: new(metav1.NewTime(f.boundary.DeletionTimestamp.Add(time.Second))),
	}
}

// spares evaluates the fixture, and reloads its claim.
func (f *fixture) spares(t *testing.T) bool {
	t.Helper()
	c := fake.NewClientBuilder().WithScheme(apiserver.New(t).Scheme()).WithObjects(f.claim, f.placement, f.export).WithStatusSubresource(f.claim).Build()
	e := Environment{
		Cache: c, Uncached: c, Identity: v1alpha1.Identity{Tenant: "acme", Environment: "dev", UID: "composite"},
		Claim: v1alpha1.ClaimReference{Namespace: "tenant-acme", Name: "dev"},
	}
	spared, err := e.SparesAndReports(t.Context(), f.boundary, framework.NewClaimReporter(c, c, record.NewFakeRecorder(10)))
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Get(t.Context(), client.ObjectKeyFromObject(f.claim), f.claim); err != nil {
		t.Fatal(err)
	}
	return spared
}

func TestWhichDeletionsWaitForARunningBackup(t *testing.T) {
	expire := func(f *fixture) {
		f.claim.DeletionTimestamp = nil
		f.placement.Status.AtProvider.Schedule = &steading.ScheduleStatus{State: steading.ScheduleExpired}
	}
	for name, tc := range map[string]struct {
		edit func(*fixture)
		want bool
	}{
		"DeletedClaim":     {func(*fixture) {}, true},
		"Expiry":           {expire, true},
		"RemovedComponent": {func(f *fixture) { f.claim.DeletionTimestamp = nil }, false},
		"RemovalHasBegun":  {func(f *fixture) { f.boundary.SetConditions(xpv2.Deleting()) }, false},
		"Abandoned":        {func(f *fixture) { f.claim.Annotations = map[string]string{names.AnnotationAbandon: "composite"} }, false},
	} {
		f := newFixture()
		tc.edit(f)
		if got := f.spares(t); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

func TestAFailedBackupBlocksTheDeletionUntilItIsReleased(t *testing.T) {
	for name, release := range map[string]func(*fixture){
		"SkipBackup": func(f *fixture) { f.claim.Annotations = map[string]string{names.AnnotationSkipFinalExport: "true"} },
		"RequestDeleted": func(f *fixture) {
			f.export = &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "other"}}
		},
	} {
		f := newFixture()
		want := func(spared bool, phase steading.EnvironmentPhase, message string) {
			t.Helper()
			if got := f.spares(t); got != spared || f.claim.Status.Phase != phase || !strings.Contains(f.claim.Status.Message, message) {
				t.Fatalf("%s: spared is %t, and the claim is %s: %s", name, got, f.claim.Status.Phase, f.claim.Status.Message)
			}
		}
		want(true, steading.EnvironmentDeleting, "waits for backup copy")
		f.fail()
		want(true, steading.EnvironmentDeletionBlocked, "kubectl steading delete acme/dev --skip-backup): the bucket is full")
		release(f)
		want(false, steading.EnvironmentDeleting, "")
	}
}
