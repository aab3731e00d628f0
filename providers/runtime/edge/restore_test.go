package edge

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// beginRestore creates the Task of a restore with an afterRestore hook.
func (w *world) beginRestore(mg *v1alpha1.Edge) *v1alpha1.Task {
	w.t.Helper()
	task := &v1alpha1.Task{ObjectMeta: metav1.ObjectMeta{Namespace: mg.Namespace, Name: mg.Name, UID: "restore"}}
	task.Spec.ForProvider = v1alpha1.TaskParameters{
		Identity: id, Hold: &v1alpha1.Hold{Closed: true}, DeclaredHooks: map[string]steading.ComponentHooks{"db": {Hooks: steading.Hooks{AfterRestore: []string{"mask"}}}},
	}
	task.Status.AtProvider.PausedAt = &metav1.Time{Time: w.clock.Now()}
	w.must(w.Create(w.t.Context(), task))
	return task
}

func TestARestoreWithHooksRemovesTheRoutesIfThereIsNoGate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	w.wantWay(mg, "Exposed", "", "acme-dev")
	task := w.beginRestore(mg)
	w.wantWay(mg, "Exposing", "", "")
	if o := mg.Status.AtProvider; !o.Closed || len(o.Hosts) == 0 {
		t.Errorf("want closed URLs with reserved hosts, got %+v", o)
	}
	w.must(w.Delete(t.Context(), task))
	w.wantWay(mg, "Exposed", "", "acme-dev")
}

func TestARestoreWithHooksRemovesTheRoutesIfTheGateDoesNotConfirm(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	w.turnGateOn()
	w.wantWay(mg, "Exposed", "", "acme-dev")
	w.beginRestore(mg)
	w.wantWay(mg, "Exposing", "GateDown", "")
	w.runGate(1)
	w.wantWay(mg, "Exposed", "Gated", names.GateNamespace)
	if mg.Status.AtProvider.Closed {
		t.Error("the URLs count as closed before the gate has confirmed")
	}
	w.clock.Step(gateconfig.ConfirmTimeout + time.Second)
	w.wantWay(mg, "Exposing", "Gated", "")
	if !mg.Status.AtProvider.Closed {
		t.Error("the URLs do not count as closed without routes")
	}
}
