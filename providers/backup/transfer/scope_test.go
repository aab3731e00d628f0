package transfer

import (
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// newStack returns a world with a database and its client, a service with files, a Redis without a volume, and two more components.
func newStack(t *testing.T) *world {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.runServices(server("pg", "postgres", "rows") + `{name: web}, {name: files, mounts: [{volume: files, path: /files}]}, {name: cache, image: redis}`)
	w.runtime.workloads = []runtimev1.FoundWorkload{
		{Ref: "Deployment/pg", Component: names.RuntimeContainer, Role: runtimev1.RoleRestartable},
		{Ref: "Deployment/web", Component: names.RuntimeContainer, Needs: []string{"Deployment/pg"}},
		{Ref: "Deployment/files", Component: names.RuntimeContainer},
		{Ref: "Deployment/cache", Component: names.RuntimeContainer, Role: runtimev1.RoleInMemory},
		{Ref: "StatefulSet/db", Component: "db", Role: runtimev1.RoleRestartable},
		{Ref: "Deployment/app", Component: "app"},
		{Ref: "Deployment/sessions", Component: "sessions", Role: runtimev1.RoleInMemory},
	}
	return w
}

// holdsOf finishes an export or a restore, and describes each distinct hold that it has requested.
func (w *world) holdsOf(obj client.Object, phase *v1alpha1.Phase) (all []string) {
	w.Helper()
	w.until(obj, func() bool {
		task := w.task()
		if task != nil && task.Spec.ForProvider.Hold != nil {
			hold, stops := task.Spec.ForProvider.Hold, "everything"
			if hold.Scope != nil {
				stops = strings.Join(hold.Scope.Stoppable, " ")
			}
			if hold.Freeze != "" {
				stops += ", with a freeze"
			}
			all = append(all, stops)
		}
		return phase.Final() && task == nil
	})
	return slices.Compact(all)
}

func TestOnlyALastBackupMayStopMoreThanDatabases(t *testing.T) {
	const databases = "Deployment/pg StatefulSet/db"
	final := func(p v1alpha1.FinalExportParameters) func(*world) {
		return func(w *world) {
			f := &v1alpha1.FinalExport{ObjectMeta: inSystem("acme-dev")}
			f.Spec.ForProvider = p
			w.must(w.api.Create(w.Context(), f))
		}
	}
	for name, tc := range map[string]struct {
		trigger v1alpha1.Trigger
		prepare func(*world)
		want    string
	}{
		"Requested": {v1alpha1.TriggerRequest, func(*world) {}, databases},
		"Scheduled": {v1alpha1.TriggerSchedule, func(*world) {}, databases},
		"Deleted":   {v1alpha1.TriggerDeletion, func(w *world) { w.deleteClaim() }, "everything"},
		"Expired":   {v1alpha1.TriggerDeletion, final(v1alpha1.FinalExportParameters{Expired: true}), "everything"},
		"Component": {v1alpha1.TriggerDeletion, final(v1alpha1.FinalExportParameters{Components: []steading.Component{{Name: "app"}}}), databases + " Deployment/app"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStack(t)
			tc.prepare(w)
			export := &v1alpha1.TenantExport{ObjectMeta: inTenant("first"), Spec: v1alpha1.TenantExportSpec{Environments: []string{"dev"}, Trigger: tc.trigger}}
			w.must(w.api.Create(t.Context(), export))
			if have := w.holdsOf(export, &export.Status.Phase); !slices.Equal(have, []string{tc.want + ", with a freeze"}) {
				t.Errorf("the pause may stop %q, want %s", have, tc.want)
			}
			w.want(v1alpha1.Progress{Phase: export.Status.Phase, Message: export.Status.Message}, v1alpha1.Complete, "recent keys of Deployment/sessions")
		})
	}
}

func TestALaterAttemptOfABackupStopsNoMoreThanTheFirst(t *testing.T) {
	w := newStack(t)
	w.runtime.busy = "Dump volume devops/home"
	w.runtime.fails[w.runtime.busy] = mover.Report{Reason: mover.CommandFailed}
	export := w.newExport("first")
	w.until(export, func() bool { return len(export.Status.Environments) > 0 && export.Status.Environments[0].Attempts == 2 })
	clear(w.runtime.fails)
	holds := w.holdsOf(export, &export.Status.Phase)
	if e := export.Status.Environments[0]; !slices.Equal(holds, []string{"Deployment/pg StatefulSet/db, with a freeze"}) || !e.Good() || e.Consistent() || e.Restarted != "" {
		t.Errorf("after the holds %q, the backup is %+v", holds, e)
	}
}

func TestABackupReportsFilesThatChangedDuringTheCopy(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	if e := w.export("idle"); !e.Consistent() {
		t.Errorf("without changes, the backup omits %+v", e.NotIncluded)
	}
	w.runtime.busy = "Dump volume devops/home"
	if e := w.exportLater("busy"); !e.Good() || e.Consistent() || len(e.NotIncluded) != 1 {
		t.Errorf("the backup is %+v", e)
	}
	w.runtime.busy = ""
	w.want(w.restore("undo", "busy").Progress, v1alpha1.Complete, "Restored: ", "no consistent copy of volume devops/home")
}

func TestABackupFailsInsteadOfStoppingTheOnlyPodThatCanMountAVolume(t *testing.T) {
	w := newStack(t)
	for i := range w.runtime.further {
		w.runtime.further[i].SinglePod = true
	}
	w.want(w.export("first").Progress, v1alpha1.Failed, "VolumeInUse", "volume files", "down: true")
}

func TestAPartialRestoreStopsAndSavesOnlyWhatItReplaces(t *testing.T) {
	for name, tc := range map[string]struct{ service, component, stops, saved string }{
		"Files":     {service: "files", stops: "Deployment/files", saved: "volume devops/volume-files"},
		"Database":  {service: "pg", stops: "Deployment/pg Deployment/web, with a freeze", saved: "volume devops/volume-rows"},
		"Component": {component: "db", stops: "StatefulSet/db Deployment/app, with a freeze", saved: "volume db/data"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newStack(t)
			w.exportLater("first")
			restore := w.newRestore("partial", "first")
			change(w, restore, func(r *v1alpha1.TenantRestore) {
				r.Spec.Service = tc.service
				r.Spec.Component = tc.component
			})
			holds := w.holdsOf(restore, &restore.Status.Phase)
			w.want(restore.Status.Progress, v1alpha1.Complete)
			if saved := restore.Status.Safety.Stores; !slices.Equal(holds, []string{tc.stops}) || len(saved) != 1 || saved[0].Describe() != tc.saved {
				t.Errorf("the pause may stop %q, and the safety copy has %+v", holds, saved)
			}

			undo := w.newRestore("undo", restore.Status.SafetyExport)
			if holds := w.holdsOf(undo, &undo.Status.Phase); slices.Contains(holds, "everything") {
				t.Errorf("the undo may stop %q", holds)
			}
			w.want(undo.Status.Progress, v1alpha1.Complete)
		})
	}
}
