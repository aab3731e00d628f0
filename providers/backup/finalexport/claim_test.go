package finalexport

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func emptyClaim() *steading.Environment {
	return &steading.Environment{ObjectMeta: metav1.ObjectMeta{
		Namespace: "tenant-acme", Name: "dev", Finalizers: []string{"finalizer.apiextensions.crossplane.io"},
	}}
}

func (w *world) claim() *steading.Environment {
	w.Helper()
	e := emptyClaim()
	w.must(w.claims.Get(w.Context(), client.ObjectKeyFromObject(e), e))
	return e
}

// idleWorld returns a fixture whose FinalExport has been idle for a month.
func idleWorld(t *testing.T, line *lostwrites.Line) *world {
	t.Helper()
	w := newWorld(t, line)
	w.mg.Spec.ForProvider.Expired = false
	w.must(w.api.Update(t.Context(), w.mg))
	if exports := w.after(30 * 24 * time.Hour); len(exports) > 0 || !framework.IsReady(w.mg) {
		t.Fatalf("there are %d exports, and the FinalExport has %+v", len(exports), w.mg.Status)
	}
	return w
}

// deleteClaim simulates how Crossplane and the garbage collector delete a claim.
func (w *world) deleteClaim() {
	w.Helper()
	e := w.claim()
	e.Status.Components = []steading.ComponentStatus{{Name: "db", State: steading.ComponentRolledBack}}
	w.must(w.claims.Status().Update(w.Context(), e))
	w.must(w.claims.Delete(w.Context(), e))
	w.must(w.api.Delete(w.Context(), w.mg))
}

func (w *world) wantHeld(held bool, phase steading.EnvironmentPhase, message string) {
	w.Helper()
	w.after(0)
	err := w.api.Get(w.Context(), client.ObjectKeyFromObject(w.mg), &v1alpha1.FinalExport{})
	if s := w.claim().Status; held != (err == nil) || s.Phase != phase || !strings.Contains(s.Message, message) {
		w.Fatalf("reading the FinalExport gives %v, and the claim is %s: %s", err, s.Phase, s.Message)
	}
	if known := len(w.claim().Status.Components) > 0; known != held {
		w.Fatalf("the claim has its components: %t; the backup needs them: %t", known, held)
	}
}

func TestADeletedClaimWaitsForItsLastBackupDespiteLostWrites(t *testing.T) {
	lostwrites.EachWrite(t, func(t *testing.T, line *lostwrites.Line) {
		w := idleWorld(t, line)
		w.deleteClaim()
		w.wantHeld(true, steading.EnvironmentDeleting, "waits for the last backup: TenantExport dev-final-20270131-000000 is in progress")
		w.report(v1alpha1.Progress{Phase: v1alpha1.Failed, Message: "the bucket is full"})
		w.wantHeld(true, steading.EnvironmentDeletionBlocked,
			"kubectl steading delete acme/dev --skip-backup): TenantExport dev-final-20270131-000000 failed, and will be retried: the bucket is full")
		w.after(firstRetry)
		w.report(v1alpha1.Progress{Phase: v1alpha1.Complete})
		w.wantHeld(false, steading.EnvironmentDeleting, "")
		w.wantCreated(2)
		var last string
		for len(w.events.Events) > 0 {
			last = <-w.events.Events
		}
		if !strings.HasSuffix(last, "kubectl steading clone acme/dev dev --from dev-final-20270131-000100") {
			t.Errorf("the last event is %q", last)
		}
	})
}

func TestAnAnnotationSkipsAFailingLastBackup(t *testing.T) {
	for _, tc := range []struct {
		key, value string
		held       bool
	}{
		{names.AnnotationSkipFinalExport, "true", false},
		{names.AnnotationSkipFinalExport, "false", true},
		{names.AnnotationAbandon, "composite", false},
		{names.AnnotationAbandon, "another", true},
	} {
		w := idleWorld(t, &lostwrites.Line{})
		w.deleteClaim()
		w.report(v1alpha1.Progress{Phase: v1alpha1.Failed})
		e := w.claim()
		e.Annotations = map[string]string{tc.key: tc.value}
		w.must(w.claims.Update(t.Context(), e))
		if tc.held {
			w.wantHeld(true, steading.EnvironmentDeletionBlocked, "failed")
		} else {
			w.wantHeld(false, steading.EnvironmentDeleting, "")
		}
	}
}

func TestAnExportBeforeTheDeletionIsNotTheLastBackup(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.report(v1alpha1.Progress{Phase: v1alpha1.Complete})
	w.deleteClaim()
	w.after(time.Second)
	w.wantHeld(true, steading.EnvironmentDeleting, "dev-final-20270101-000001 is in progress")
}

func TestADeletedFinalExportCreatesNoBackup(t *testing.T) {
	w := idleWorld(t, &lostwrites.Line{})
	w.must(w.api.Delete(t.Context(), w.mg))
	w.wantHeld(false, "", "")
	w.wantCreated(0)
}

func TestOnlyTheChangeOfAClaimFromAManifestUpdatesTheCopies(t *testing.T) {
	for _, applied := range []bool{false, true} {
		before := emptyClaim()
		if applied {
			before.ManagedFields = []metav1.ManagedFieldsEntry{{Operation: metav1.ManagedFieldsOperationApply}}
		}
		now := before.DeepCopy()
		now.Generation++
		if got := claimChanged(before, now); got != applied {
			t.Errorf("applied=%t: a change of the spec gives %t", applied, got)
		}
		now.DeletionTimestamp = new(metav1.Now())
		if !claimChanged(before, now) {
			t.Errorf("applied=%t: the deletion is ignored", applied)
		}
	}
}
