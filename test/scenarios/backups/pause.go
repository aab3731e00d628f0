package backups

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/test/harness"
)

func configure(t *testing.T, edit func(*backupv1.ProviderConfigSpec)) {
	t.Helper()
	harness.Set(t, suite, config(), func(c *backupv1.ClusterProviderConfig) { edit(&c.Spec) })
}

// stall starts an export, and returns once the pod of its first dump runs.
func (w world) stall(t *testing.T, name string, e *steading.Environment) *backupv1.TenantExport {
	t.Helper()
	w.stalled.Store(e.Status.Namespace, mover.Dump)
	export := NewExport(name, e)
	suite.Create(t, export)
	w.awaitStep(t, e.Status.Namespace)
	return export
}

// awaitStep waits until a step's pod runs in an environment that is paused.
func (w world) awaitStep(t *testing.T, namespace string) {
	t.Helper()
	task := &runtimev1.Task{ObjectMeta: inSystem(namespace)}
	until(t, task, func() bool {
		return task.Status.AtProvider.PausedAt != nil && task.GetCondition("Ready").Message == "running"
	})
}

// testLongPauseEnds expects an export to fail when its pause reaches the time limit, and the environment to resume.
func testLongPauseEnds(t *testing.T) {
	w := newWorldAlone(t, "overdue")
	e := w.newEnvironment(t)
	export := w.stall(t, "slow", e)
	configure(t, func(c *backupv1.ProviderConfigSpec) { c.MaxPause = "1s" })
	w.Await(t, export, backupv1.Failed, "limit of 1s", "maxPause")
	w.AwaitResumed(t, e)
}

func testPausesEnd(t *testing.T) {
	w := newWorldAlone(t, "pause")
	e := w.newEnvironment(t, func(e *steading.Environment) { e.Spec.Components[0].Stores[0].Down = true }) // The pause then stops the database.
	remove(t, w.stall(t, "deleted", e))
	w.wantData(t, e, "one")

	// An operator ends the pause while provider-runtime is down. The export must discard the data copied so far, and try again.
	export := w.stall(t, "disturbed", e)
	must(t, suite.Plane.Supervisor.Stop(platform.Provider))
	harness.Change(t, suite, &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: e.Status.Namespace, Name: "pause-db"}},
		func(s *appsv1.StatefulSet) { s.Spec.Replicas = new(int32(1)) })
	must(t, suite.Plane.Supervisor.Resume(t.Context(), platform.Provider))
	until(t, export, func() bool { return export.Status.Environments[0].Attempts == 2 })
	w.awaitStep(t, e.Status.Namespace)

	// Both providers die, the lease expires, and only provider-runtime restarts.
	must(t, suite.Plane.Supervisor.Stop(platform.Provider))
	must(t, suite.Plane.Supervisor.Stop(platform.BackupProvider))
	cfg, err := suite.Plane.ConfigFor("system:serviceaccount:steading-system:" + platform.BackupProvider)
	must(t, err)
	provider, err := harness.Client(cfg)
	must(t, err)
	task := &runtimev1.Task{ObjectMeta: inSystem("pause-dev")}
	must(t, provider.Patch(t.Context(), task, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"forProvider":{"renewedUntil":"2020-01-01T00:00:00Z"}}}`))))
	w.stalled.Delete(e.Status.Namespace)
	must(t, suite.Plane.Supervisor.Resume(t.Context(), platform.Provider))
	until(t, task, func() bool { return task.Status.AtProvider.Ended != nil && task.Status.AtProvider.PausedAt == nil })
	until(t, e, func() bool { return e.Status.GetCondition(steading.ConditionPaused).Reason == steading.ReasonResumed })
	must(t, suite.Plane.Supervisor.Resume(t.Context(), platform.BackupProvider))
	w.Await(t, export, backupv1.Complete)
	w.wantData(t, e, "one")

	export = w.stall(t, "orphan", e)
	configure(t, func(c *backupv1.ProviderConfigSpec) { c.MaxConcurrent = 1 })
	other := harness.Environment(w.tenant, "other")
	w.Run(t, other, backupv1.Complete)
	next := NewExport("next", other)
	suite.Create(t, next)
	until(t, next, func() bool { return strings.Contains(next.Status.Message, "waiting for its turn") })
	harness.Change(t, suite, e, func(e *steading.Environment) { // Otherwise the deletion would wait for the stalled export.
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationSkipFinalExport, "true")
	})
	remove(t, e)
	w.Await(t, export, backupv1.Failed)
	suite.WantGone(t, task)
	w.Await(t, next, backupv1.Complete)
}

func testInterruptedRestoreTakesANewSafetyCopy(t *testing.T) {
	w := newWorld(t, "twice")
	e, _ := w.exported(t)
	w.stalled.Store(e.Status.Namespace, mover.Restore)
	restore := NewRestore("undo", "first", e)
	suite.Create(t, restore)
	until(t, restore, func() bool { return strings.HasPrefix(restore.Status.Message, "restoring") })
	intact := restore.Status.SafetyExport
	w.write(t, e, "meanwhile")
	suite.Delete(t, &runtimev1.Task{ObjectMeta: inSystem("twice-dev")})
	until(t, restore, func() bool { return restore.Status.Attempts == 2 })
	w.stalled.Delete(e.Status.Namespace)
	w.Await(t, restore, backupv1.Complete)
	w.wantData(t, e, "one")
	if restore.Status.SafetyExport != intact {
		t.Errorf("the way back is %s, want %s", restore.Status.SafetyExport, intact)
	}
	saved := claim("twice", "saved", &steading.BackupSource{Export: intact + "-2", Environment: "dev"})
	w.stalled.Store("twice-saved", mover.Restore)
	suite.Create(t, saved)

	// Kill the mover's pod halfway through the restore.
	origin := &backupv1.Origin{ObjectMeta: inSystem("twice-saved")}
	until(t, origin, func() bool { return strings.HasPrefix(origin.Status.AtProvider.Message, "restoring") })
	w.awaitStep(t, "twice-saved")
	until(t, saved, func() bool { return saved.Status.Namespace != "" })
	w.write(t, saved, "half")
	must(t, suite.Admin.DeleteAllOf(t.Context(), &corev1.Pod{}, client.InNamespace("twice-saved"), client.HasLabels{names.LabelStep}))
	until(t, origin, func() bool { return origin.Status.AtProvider.Attempts == 2 })
	if harness.Ready(harness.Get(t, suite, saved)) {
		t.Errorf("half a restore counts as done: %s", harness.Describe(saved))
	}
	home := harness.Get(t, suite, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "twice-saved", Name: names.HomeClaim("twice")}})
	if mark := home.Annotations[names.AnnotationRestoredFrom]; mark != "unfinished:"+string(origin.UID) {
		t.Errorf("after half a restore the home records %q", mark)
	}
	w.stalled.Delete("twice-saved")
	w.Await(t, saved, backupv1.Complete)
	w.wantData(t, saved, "meanwhile")
}
