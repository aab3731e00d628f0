package transfer

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func TestTheLastBackupCopiesADeletedEnvironmentButAScheduledOneDoesNot(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.deleteClaim()
	for trigger, phase := range map[v1alpha1.Trigger]v1alpha1.Phase{v1alpha1.TriggerSchedule: v1alpha1.Failed, v1alpha1.TriggerDeletion: v1alpha1.Complete} {
		export := &v1alpha1.TenantExport{
			ObjectMeta: inTenant(strings.ToLower(string(trigger))), Spec: v1alpha1.TenantExportSpec{Environments: []string{"dev"}, Trigger: trigger},
		}
		w.must(w.api.Create(t.Context(), export))
		w.finish(export, &export.Status.Phase)
		w.want(export.Status.Environments[0].Progress, phase)
	}
}

// deleteClaim deletes the claim, and returns when. The claim's finalizer retains it.
func (w *world) deleteClaim() time.Time {
	w.Helper()
	change(w, w.claim, func(e *steading.Environment) { e.Finalizers = []string{names.Finalizer} })
	w.must(w.api.Delete(w.Context(), w.claim))
	w.must(w.api.Get(w.Context(), client.ObjectKeyFromObject(w.claim), w.claim))
	return w.claim.DeletionTimestamp.Time
}

func TestABackupThatPrecedesTheDeletionCompletes(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	export := w.newExport("earlier")
	w.deleteClaim()
	w.finish(export, &export.Status.Phase)
	w.want(export.Status.Environments[0].Progress, v1alpha1.Complete)
}

// failExport returns the result of an export that fails because it has missed its deadline. between runs after the request.
func (w *world) failExport(name string, between func()) v1alpha1.Progress {
	w.Helper()
	export := &v1alpha1.TenantExport{ObjectMeta: inTenant(name)}
	export.Annotations = map[string]string{v1alpha1.AnnotationStartBy: "2000-01-01T00:00:00Z"}
	w.must(w.api.Create(w.Context(), export))
	between()
	w.finish(export, &export.Status.Phase)
	return export.Status.Environments[0].Progress
}

func TestAFailureIsDatedAfterTheDeletionThatWaitsForIt(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	var deleted time.Time
	p := w.failExport("earlier", func() { deleted = w.deleteClaim() })
	w.want(p, v1alpha1.Failed, "could not start")
	if !p.CompletedAt.After(deleted) {
		t.Errorf("the backup failed at %s, and the deletion arrived at %s", p.CompletedAt, deleted)
	}
}

func TestACloneReportsItsFailedBackupAndNamesAnother(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.want(w.export("nightly").Progress, v1alpha1.Complete)
	w.failExport("first", func() {})
	origin := w.newOrigin()
	w.until(origin, func() bool { return origin.Status.AtProvider.Reason == steading.ReasonBundleRefused })
	w.want(origin.Status.AtProvider, v1alpha1.Pending, "backup first of dev failed: the backup could not start", "kubectl steading clone acme/dev dev --from nightly")
}
