package placement

import (
	"testing"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func TestResourcesCreatedAfterTheDeletionAreDeleted(t *testing.T) {
	for name, claimDeleted := range map[string]bool{"with the claim": true, "only the Placement": false} {
		t.Run(name, func(t *testing.T) {
			claim := claimOf("dev", 0)
			claim.Finalizers = []string{finalizer}
			w := newWorld(t, homeOf(), claim, placementOf("dev"), placementOf("other"), boundaryOf("other"))
			w.reconcile()
			if claimDeleted {
				w.delete(claim)
			}
			w.delete(w.placement("dev"))
			w.create(boundaryOf("dev"), &v1alpha1.Release{ObjectMeta: metaOf("acme-dev", "dev")}, &backupv1.FinalExport{ObjectMeta: metaOf("acme-dev", "dev")})
			w.clock.SetTime(w.placement("dev").DeletionTimestamp.Time)

			if after := w.reconcile().RequeueAfter; claimDeleted && after > collectorGrace {
				t.Errorf("the next reconcile is after %s", after)
			}
			if !w.get(&v1alpha1.Boundary{}, "acme-dev") {
				t.Fatal("the Boundary was deleted before the garbage collector had time to do so")
			}
			w.clock.Step(collectorGrace)
			w.reconcile()
			w.reconcile()

			for kind, exists := range map[string]bool{
				"Boundary": w.get(&v1alpha1.Boundary{}, "acme-dev"), "Release": w.get(&v1alpha1.Release{}, "acme-dev"),
				"FinalExport": w.get(&backupv1.FinalExport{}, "acme-dev"), "Placement": w.get(&v1alpha1.Placement{}, "acme-dev"),
			} {
				if exists == claimDeleted {
					t.Errorf("the %s exists: %t", kind, exists)
				}
			}
			if !w.get(&v1alpha1.Boundary{}, "acme-other") {
				t.Error("another environment's Boundary was deleted")
			}
		})
	}
}
