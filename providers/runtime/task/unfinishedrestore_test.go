package task

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

func unfinished(id, safety string, stores ...v1alpha1.StoreReference) *v1alpha1.UnfinishedRestore {
	return &v1alpha1.UnfinishedRestore{ID: v1alpha1.UnfinishedRestorePrefix + id, Export: "nightly", SafetyExport: safety, Stores: stores}
}

// overwriting returns a world in which a restore is replacing data. The home's PersistentVolumeClaim had the given annotations before.
func overwriting(t *testing.T, annotations map[string]string, r *v1alpha1.UnfinishedRestore) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	home := w.claim("acme-devops-home")
	home.Annotations = annotations
	w.must(w.api.Update(w.Context(), home))
	w.ask(func(p *v1alpha1.TaskParameters) { p.Expected = []v1alpha1.StoreReference{homeStore, rowsStore} })
	w.until("listed", func() bool { return w.seen().Inventory != nil })
	w.ask(func(p *v1alpha1.TaskParameters) { p.Overwrites = r })
	w.start("load", homeStore, hold())
	return w
}

func (w *world) wantUnfinished(want *v1alpha1.UnfinishedRestore) {
	w.Helper()
	got := volumetracking.UnfinishedRestore("acme", []corev1.PersistentVolumeClaim{*w.claim("acme-devops-home")})
	if diff := cmp.Diff(want, got); diff != "" {
		w.Errorf("record: -want, +got:\n%s", diff)
	}
}

// Regression test for velero-io/velero#9190.
func TestCancelledRestoresStayRecordedWithTheFirstSafetyCopy(t *testing.T) {
	w := overwriting(t, nil, unfinished("1", "first", homeStore, rowsStore))
	w.deleteTask()
	w.wantUnfinished(unfinished("1", "first", homeStore, rowsStore))

	w = overwriting(t, w.claim("acme-devops-home").Annotations, unfinished("2", "second", homeStore))
	w.deleteTask()
	w.wantUnfinished(unfinished("2", "first", homeStore, rowsStore))
}

func TestARefusedRestoreLeavesNoRecord(t *testing.T) {
	w := overwriting(t, nil, unfinished("1", "first", homeStore))
	w.ask(func(p *v1alpha1.TaskParameters) { p.Overwrites = nil })
	w.deleteTask()
	w.wantUnfinished(nil)
}

func TestACompletedRestoreClearsOnlyTheDataThatItReplaced(t *testing.T) {
	files := v1alpha1.StoreReference{Component: "db", Name: "data-0", Kind: datastores.Volume}
	for name, tc := range map[string]struct{ earlier, completed, want *v1alpha1.UnfinishedRestore }{
		"NoEarlierRestore":  {completed: unfinished("2", "", homeStore)},
		"FilesReplaceDump":  {earlier: unfinished("1", "", homeStore, rowsStore), completed: unfinished("2", "", homeStore, files)},
		"DumpReplacesFiles": {earlier: unfinished("1", "", files), completed: unfinished("2", "", rowsStore)},
		"OtherComponent": {
			earlier: unfinished("1", "first", homeStore, rowsStore), completed: unfinished("2", "second", homeStore), want: unfinished("1", "first", rowsStore),
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := overwriting(t, map[string]string{names.AnnotationRestoredFrom: "bundle"}, tc.earlier)
			w = overwriting(t, w.claim("acme-devops-home").Annotations, tc.completed)
			w.finish("load")
			w.ask(func(p *v1alpha1.TaskParameters) { p.RestoredFrom = "bundle" })
			w.until("recorded", func() bool { return w.seen().RestoredFrom == "bundle" })
			w.deleteTask()
			w.wantUnfinished(tc.want)
		})
	}
}

func TestImageVolumesStayRecordedUntilTheyAreReplaced(t *testing.T) {
	of := func(service string) v1alpha1.StoreReference {
		return v1alpha1.StoreReference{Component: names.RuntimeContainer, Name: service, Kind: datastores.ImageVolumes}
	}
	dump := v1alpha1.StoreReference{Component: names.RuntimeContainer, Name: "queue", Kind: datastores.Redis}
	e := &external{want: v1alpha1.TaskParameters{Identity: v1alpha1.Identity{Tenant: "acme"}}, seen: &v1alpha1.TaskObservation{Inventory: &v1alpha1.Inventory{
		ImageVolumes: []v1alpha1.ImageVolume{{Service: "queue", Workload: "Deployment/queue"}},
		Stores: []v1alpha1.FoundStore{
			{StoreReference: homeStore, VolumeClaim: names.HomeClaim("acme")}, {StoreReference: dump, Host: "queue", Workload: "Deployment/queue"},
		},
	}}}
	for restored, want := range map[v1alpha1.StoreReference]bool{of("queue"): true, homeStore: true, dump: true, of("wiki"): false, rowsStore: false} {
		e.want.Overwrites = unfinished("2", "", restored)
		if got := e.replacesImageVolumes(of("queue")); got != want || !e.replacesImageVolumes(of("removed")) {
			t.Errorf("after a restore of %s, got %t", restored.Describe(), got)
		}
	}
}
