package transfer

import (
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func (w *world) exportWith(annotation, value string) v1alpha1.EnvironmentExport {
	w.Helper()
	export := &v1alpha1.TenantExport{ObjectMeta: inTenant("first")}
	export.Annotations = map[string]string{annotation: value}
	w.must(w.api.Create(w.Context(), export))
	w.finish(export, &export.Status.Phase)
	return export.Status.Environments[0]
}

func TestACheckListsTheOmissionsOfAStoppedEnvironmentWithoutAPause(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.further = []runtimev1.FoundStore{{
		StoreReference: runtimev1.StoreReference{Component: "cache", Name: "keys", Kind: datastores.Redis},
		Declaration:    steading.Store{Name: "keys", Recipe: datastores.Redis}, Host: "cache", Workload: "Deployment/cache",
	}}
	e := w.exportWith(names.AnnotationCheckOnly, "true")
	w.want(e.Progress, v1alpha1.Skipped, string(move.ReasonChecked))
	if lost := move.Losses(e.NotIncluded, false); len(lost) != 1 || lost[0].Name != "redis cache/keys" {
		t.Errorf("the losses are %+v", lost)
	}
	if w.runtime.pauses > 0 || !slices.Equal(w.runtime.ran, []string{"Reach"}) || e.Bundle != "" {
		t.Errorf("the check has paused %d times, and has run %q", w.runtime.pauses, w.runtime.ran)
	}
}

func TestAMoveRestoresRetainedVolumes(t *testing.T) {
	for name, created := range map[string]bool{"the volumes are created": true, "a missing volume is a gap": false} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, &lostwrites.Line{})
			w.stop()
			volume := func(name string) runtimev1.FoundStore {
				return runtimev1.FoundStore{
					StoreReference: runtimev1.StoreReference{Component: name, Name: "data", Kind: datastores.Volume},
					Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, VolumeClaim: name, Capacity: 1 << 20,
				}
			}
			w.runtime.further = []runtimev1.FoundStore{volume("removed"), volume("unlabeled")}
			w.runtime.further[0].Retained = &runtimev1.RetainedVolume{Name: "removed", Component: "removed", Size: resource.MustParse("1Mi")}
			w.runtime.data["removed"], w.runtime.data["unlabeled"] = "kept", "kept"
			w.want(w.exportWith(names.AnnotationMove, (&move.Record{State: steading.StateRunning}).String()).Progress, v1alpha1.Complete)
			w.runtime.data["removed"] = ""
			if !created {
				w.runtime.further = nil
			}

			origin := w.newOrigin()
			w.until(origin, func() bool { return w.task() != nil })
			for _, name := range []string{"removed", "unlabeled"} {
				if !slices.ContainsFunc(w.task().Spec.ForProvider.Retained, func(v runtimev1.RetainedVolume) bool { return v.Name == name }) {
					t.Errorf("the Task does not create the volume %s", name)
				}
			}
			w.finish(origin, &origin.Status.AtProvider.Phase)
			w.wantGaps(origin.Status.AtProvider, !created)
			if restored := w.runtime.data["removed"] == "kept"; restored != created {
				t.Errorf("the volume is restored: %t", restored)
			}
		})
	}
}

func TestOnlyTheBackupOfAMoveIncludesExcludedFiles(t *testing.T) {
	for annotation, want := range map[string][]string{names.AnnotationMove: nil, v1alpha1.AnnotationForClone: {"/uploads"}} {
		w := newWorld(t, &lostwrites.Line{})
		w.stop()
		w.runtime.further = []runtimev1.FoundStore{{
			StoreReference: runtimev1.StoreReference{Component: "app", Name: "data", Kind: datastores.Volume},
			Declaration:    steading.Store{Name: "data", Recipe: datastores.Volume, Options: map[string]string{"exclude": "/uploads"}},
			VolumeClaim:    "app", Capacity: 1 << 20,
		}}
		w.runtime.data["app"] = "kept"
		w.want(w.exportWith(annotation, (&move.Record{State: steading.StateRunning}).String()).Progress, v1alpha1.Complete)
		if !slices.Equal(w.runtime.excluded, want) {
			t.Errorf("a backup with the annotation %s excludes %q, want %q", annotation, w.runtime.excluded, want)
		}
	}
}

func TestTheHooksOfAMoveDoNotTreatItAsAClone(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.stop()
	w.declareHooks()
	w.want(w.exportWith(names.AnnotationMove, (&move.Record{State: steading.StateRunning}).String()).Progress, v1alpha1.Complete)
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	if len(w.runtime.called) == 0 || !slices.Contains(w.runtime.called[0].Variables, "STEADING_RESTORE=restore") {
		t.Errorf("the hooks are %+v", w.runtime.called)
	}
}
