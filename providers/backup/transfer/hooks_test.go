package transfer

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness/slow"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

type calledHook struct {
	runtimev1.HookCall
	hold runtimev1.Hold
}

func (w *world) completeInventory(in *runtimev1.Inventory, want runtimev1.TaskParameters) {
	in.Stores = append(in.Stores, w.runtime.further...)
	in.URL = w.runtime.url
	for _, name := range slices.Sorted(maps.Keys(want.DeclaredHooks)) {
		in.Hooks = append(in.Hooks, runtimev1.FoundHooks{Of: name, Workload: "StatefulSet/" + name})
	}
}

// runHooks completes the requested hooks, and ends the maintenance once the hold is lifted.
func (w *world) runHooks(task *runtimev1.Task) {
	want := task.Spec.ForProvider
	if want.Hold == nil {
		w.endMaintenance(task)
		return
	}
	for _, call := range want.Hooks {
		if w.runHook(task, call.HookReference) {
			w.runtime.called = append(w.runtime.called, calledHook{call, *want.Hold})
		}
	}
}

func (w *world) endMaintenance(task *runtimev1.Task) {
	for _, call := range task.Spec.ForProvider.Hooks {
		if call.Event == steading.BeforeBackup && task.Status.AtProvider.Hook(call.Of, call.Event) != nil {
			w.runHook(task, runtimev1.HookReference{Of: call.Of, Event: steading.AfterBackup})
		}
	}
}

// runHook runs a hook, and reports whether it had not run before.
func (w *world) runHook(task *runtimev1.Task, hook runtimev1.HookReference) bool {
	seen := &task.Status.AtProvider
	if seen.Hook(hook.Of, hook.Event) != nil {
		return false
	}
	state := runtimev1.HookObservation{HookReference: hook, State: runtimev1.HookSucceeded, Tries: 1}
	if hook.Describe() == w.runtime.hookFails {
		state.State = runtimev1.HookFailed
		state.Message = "exit code 1"
	}
	seen.Hooks = new(append(*cmp.Or(seen.Hooks, &[]runtimev1.HookObservation{}), state))
	w.runtime.ran = append(w.runtime.ran, hook.Describe())
	return true
}

// declareHooks gives the database an afterRestore hook, and the runtime all three hooks.
func (w *world) declareHooks() {
	w.Helper()
	command := []string{"true"}
	change(w, w.claim, func(e *steading.Environment) {
		e.Spec.Components[0].Hooks = &steading.ComponentHooks{Hooks: steading.Hooks{AfterRestore: command}}
		e.Spec.Runtime = &steading.Runtime{Hooks: &steading.Hooks{BeforeBackup: command, AfterBackup: command, AfterRestore: command}}
	})
}

func TestAnExportEndsMaintenanceModeDespiteLostWrites(t *testing.T) {
	slow.Test(t)
	lostwrites.EachWrite(t, func(t *testing.T, line *lostwrites.Line) {
		w := newWorld(t, line)
		w.declareHooks()
		export := w.export("first")
		w.want(export.Progress, v1alpha1.Complete)
		w.wantOnce("Ask postgres db/rows",
			"hook beforeBackup of devops", "Dump volume devops/home", "Dump postgres db/rows", "hook afterBackup of devops")
		if len(export.NotIncluded)+len(export.Notes) > 0 {
			t.Errorf("the export has %v and %q", export.NotIncluded, export.Notes)
		}
	})
}

func TestAnExportNamesItsHooksThatFail(t *testing.T) {
	for hook, want := range map[string]string{
		"hook beforeBackup of devops": "not included: hook beforeBackup of devops of dev",
		"hook afterBackup of devops":  "dev: hook afterBackup of devops failed, so the application may still be in maintenance mode: exit code 1",
	} {
		w := newWorld(t, &lostwrites.Line{})
		w.declareHooks()
		w.runtime.hookFails = hook
		export := w.newExport("first")
		w.finish(export, &export.Status.Phase)
		if export.Status.Phase != v1alpha1.Complete || export.Status.Message != want || !slices.Contains(w.runtime.ran, "hook afterBackup of devops") {
			t.Errorf("it is %s with %q after %q, want %q", export.Status.Phase, export.Status.Message, w.runtime.ran, want)
		}
	}
}

func TestARestoreReportsThatAHookOfItsBackupFailed(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.declareHooks()
	w.runtime.hookFails = "hook beforeBackup of devops"
	w.want(w.export("first").Progress, v1alpha1.Complete)
	w = exported(t, &lostwrites.Line{}, w.bucket.Objects())
	w.want(w.restore("undo", "first").Progress, v1alpha1.Complete, "hook beforeBackup of devops failed when the bundle was created")
}

func TestAStoppedEnvironmentNeedsNoMaintenance(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.declareHooks()
	w.stop()
	w.want(w.export("first").Progress, v1alpha1.Complete)
	w.wantOnce("Reach", "Dump volume devops/home", "Dump volume db/data")
}

// exportedAt returns the objects of a first export of an environment with this URL and version 1.0.0 of the database's chart.
func exportedAt(t *testing.T, url string) map[string][]byte {
	t.Helper()
	w := newWorld(t, &lostwrites.Line{})
	w.runtime.url = url
	w.deploy("1.0.0")
	w.want(w.export("first").Progress, v1alpha1.Complete)
	return w.bucket.Objects()
}

func TestACloneRunsEachHookOnceDespiteLostWrites(t *testing.T) {
	slow.Test(t)
	first := exportedAt(t, "https://old.example.org")
	lostwrites.EachWrite(t, func(t *testing.T, line *lostwrites.Line) {
		w := exported(t, line, first)
		w.declareHooks()
		w.deploy("1.1.0")
		w.runtime.url = "https://new.example.org:8443"
		origin := w.newOrigin()
		p := &origin.Status.AtProvider
		w.finish(origin, &p.Phase)
		w.want(*p, v1alpha1.Complete, "restored from")
		w.wantOnce("Fit postgres db/rows", "Restore volume devops/home", "Restore postgres db/rows", "Check postgres db/rows",
			"hook afterRestore of db", "hook afterBackup of devops", "hook afterRestore of devops")
		blank, last := w.runtime.called[0], w.runtime.called[2]
		const want = "STEADING_RESTORE=clone STEADING_OLD_TENANT=acme STEADING_OLD_ENVIRONMENT=dev STEADING_OLD_URL=https://old.example.org " +
			"STEADING_OLD_HOSTNAME=old.example.org STEADING_OLD_VERSION=1.0.0 STEADING_NEW_TENANT=acme STEADING_NEW_ENVIRONMENT=dev " +
			"STEADING_NEW_URL=https://new.example.org:8443 STEADING_NEW_HOSTNAME=new.example.org STEADING_NEW_VERSION=1.1.0"
		if have := strings.Join(blank.Variables, " "); have != want {
			t.Errorf("the variables are %s", have)
		}
		if !slices.Equal(blank.hold.Up, []string{"StatefulSet/db"}) || len(last.hold.Up) != 2 || !blank.hold.Closed || !last.hold.Closed {
			t.Errorf("the database's hook runs under %+v, and the app's under %+v", blank.hold, last.hold)
		}
		if reason, message := p.DescribeDifferences(); reason != steading.ReasonOtherAddress || len(p.Differences) != 1 {
			t.Errorf("the differences are %s: %s", reason, message)
		}
	})
}

func TestAFailedHookFailsTheRestoreAndKeepsACloneStopped(t *testing.T) {
	first := firstExport(t)
	const failed = "HookFailed: hook afterRestore of db failed: exit code 1"
	prepare := func() *world {
		w := exported(t, &lostwrites.Line{}, first)
		w.declareHooks()
		w.runtime.hookFails = "hook afterRestore of db"
		return w
	}
	w := prepare()
	w.want(w.restore("undo", "first").Progress, v1alpha1.Failed, failed, "to roll back, restore from export before-undo")

	w = prepare()
	origin := w.newOrigin()
	w.finish(origin, &origin.Status.AtProvider.Phase)
	w.want(origin.Status.AtProvider, v1alpha1.Failed, failed)
	if len(w.runtime.called) != 1 || !strings.HasPrefix(w.runtime.mark, "unfinished:") {
		t.Errorf("the hooks were %v, and the home has the mark %q", w.runtime.called, w.runtime.mark)
	}
}
