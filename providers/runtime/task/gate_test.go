package task

import (
	"strings"
	"testing"

	networkingv1 "k8s.io/api/networking/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// restoreWithHook requests the first step of a restore that has an afterRestore hook.
func (w *world) restoreWithHook() {
	w.Helper()
	w.until("listed", func() bool { return w.seen().Inventory != nil })
	w.ask(func(p *v1alpha1.TaskParameters) {
		p.DeclaredHooks = map[string]steading.ComponentHooks{"db": {Hooks: steading.Hooks{AfterRestore: []string{"mask"}}}}
		p.Hold = hold()
		p.Hold.Closed = true
		p.Step = w.order("load", homeStore)
	})
}

func (w *world) newOpenEdge() *v1alpha1.Edge {
	w.Helper()
	edge := &v1alpha1.Edge{ObjectMeta: inSystem(namespace)}
	edge.Status.AtProvider.Hosts = []string{"web.acme-dev.example.com"}
	w.must(w.api.Create(w.Context(), edge))
	return edge
}

func (w *world) wantRefusal(words string) {
	w.Helper()
	w.until("ended", func() bool { return w.seen().Ended != nil || w.seen().Step != nil })
	if end := w.seen().Ended; w.seen().Step != nil || !strings.Contains(end.Message, words) {
		w.Errorf("want a failure with %q before the first step, got %+v", words, w.seen())
	}
}

func TestARestoreWithHooksStartsOnlyAfterItsURLsHaveClosed(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	edge := w.newOpenEdge()
	w.restoreWithHook()
	w.until("paused", func() bool { return w.seen().PausedAt != nil })
	w.api.Clock.Step(gateCloseTimeout)
	for range 10 {
		w.reconcile()
	}
	if w.seen().Step != nil || w.seen().Ended != nil {
		t.Fatalf("the Task does not wait: %+v", w.seen())
	}
	edge.Status.AtProvider.Closed = true
	w.must(w.api.Update(t.Context(), edge))
	w.awaitReport("load")
}

func TestARestoreWithHooksFailsIfItsURLsStayOpen(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.newOpenEdge()
	w.restoreWithHook()
	w.until("paused", func() bool { return w.seen().PausedAt != nil })
	w.api.Clock.Step(routeCloseTimeout)
	w.wantRefusal("set spec.expose.enabled to false")
}

func TestARestoreWithHooksFailsIfAChartHasItsOwnIngress(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	ingress := &networkingv1.Ingress{ObjectMeta: inEnvironment("admin")}
	ingress.Labels = map[string]string{names.LabelComponent: "db"}
	w.must(w.api.Create(t.Context(), ingress))
	w.restoreWithHook()
	w.wantRefusal("of component db would serve")
}
