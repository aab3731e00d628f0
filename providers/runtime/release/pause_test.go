package release

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func (w *world) beginPause() *v1alpha1.Task {
	w.t.Helper()
	task := &v1alpha1.Task{ObjectMeta: metav1.ObjectMeta{Namespace: w.mg.Namespace, Name: "acme-dev"}}
	task.Spec.ForProvider.Identity = id
	task.Status.AtProvider.PausedAt = &metav1.Time{Time: now}
	must(w.t, w.Create(w.t.Context(), task))
	return task
}

func TestAPausedReleaseReportsItsLastRevisionAndDeploysNothing(t *testing.T) {
	w := newWorld(t)
	w.runs(nil)
	w.settle()
	w.want(fixture.Parameters("2"))
	w.pass()
	w.e.operations.wg.Wait()
	w.beginPause()
	w.want(fixture.Parameters("3"))
	w.settle()
	if st := w.mg.Status.AtProvider; st.Paused == "" || st.Revision != 2 || len(w.records()) != 2 {
		t.Errorf("got %+v with the records %q, want a pause at revision 2", st, w.records())
	}
}

func TestTheEndOfAClonesPauseIsReportedWithItsStart(t *testing.T) {
	w := servingWorkspace(t)
	w.mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(w.mg.Generation))
	task := w.beginPause()
	task.Spec.ForProvider.Purpose = steading.Holder{Kind: backupv1.OriginKind, Name: "acme-dev"}.String()
	task.Finalizers = []string{names.Finalizer}
	must(t, w.Update(t.Context(), task))
	w.pass()
	p := *w.mg.Spec.ForProvider.DeepCopy()
	p.Workspace.Runtime.Args = []string{"--inspect"}
	w.want(p)
	must(t, w.Delete(t.Context(), task))
	must(t, w.Get(t.Context(), client.ObjectKeyFromObject(task), task))
	w.clock.SetTime(task.DeletionTimestamp.Time)
	w.wantSilence(true)
	task.Finalizers = nil
	must(t, w.Update(t.Context(), task))
	w.wantSilence(true)
	w.runs(nil)
	w.settle()
	if st := w.mg.Status.AtProvider; st.Paused != "" || st.Revision != 2 {
		t.Errorf("the status is %+v", st)
	}
}

func TestARemovedComponentIsUninstalledAfterThePause(t *testing.T) {
	w := newWorld(t)
	w.runs(nil)
	w.settle()
	w.mg.Spec.ForProvider.Component = &v1alpha1.ReleaseComponent{Name: "db"}
	w.mg.DeletionTimestamp = &metav1.Time{Time: now}
	uninstalls := func() bool {
		_, err := w.e.Observe(t.Context(), w.mg)
		must(t, err)
		return w.e.verdict.uninstall
	}
	task := w.beginPause()
	if uninstalls() {
		t.Error("the component is uninstalled during the pause")
	}
	must(t, w.Delete(t.Context(), task))
	if !uninstalls() {
		t.Error("the component is not uninstalled after the pause")
	}
}
