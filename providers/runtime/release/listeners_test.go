package release

import (
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/settling"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

// runsUnchecked creates a ready pod whose Deployment waits for minReadySeconds.
func (w *world) runsUnchecked(restarts int32) {
	w.t.Helper()
	w.runs(&corev1.PodStatus{
		Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
		ContainerStatuses: []corev1.ContainerStatus{{
			Name: names.RuntimeContainer, ContainerID: "1", Ready: true, RestartCount: restarts, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}},
		}},
	})
	all := &appsv1.DeploymentList{}
	must(w.t, w.List(w.t.Context(), all))
	all.Items[0].Spec.MinReadySeconds = 5
	must(w.t, w.Update(w.t.Context(), &all.Items[0]))
}

func TestAListeningContainerIsReportedBeforeItIsReady(t *testing.T) {
	w := changed(t)
	w.runsUnchecked(0)
	w.output = `{"local": [53]}`
	w.wantSilence(true)

	w.output = `{"open": [8080]}`
	w.clock.Step(soonestListenerCheck)
	w.wantSilence(false)
	if st := w.mg.Status.AtProvider; st.Message != settling.Message || framework.IsReady(w.mg) || st.Deployed.Revision != 1 || len(w.commands) != 2 {
		t.Fatalf("after %d checks, the status is %+v", len(w.commands), st)
	}

	w.mg.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(w.mg.Generation))
	w.runs(&corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 1}}}}})
	w.pass()
	if st := w.mg.Status.AtProvider; st.Message == settling.Message || st.Deployed.Revision != 1 {
		t.Errorf("after a crash, the status is %+v", st)
	}
}

func TestARestartedContainerIsNotReportedAsListening(t *testing.T) {
	w := changed(t)
	w.output = `{"open": [8080]}`
	w.runsUnchecked(1)
	w.wantSilence(true)
}

func TestAllDeclaredPortsMustListen(t *testing.T) {
	for output, want := range map[string]bool{`{"open": [9229]}`: false, `{"open": [9229], "local": [80]}`: false, `{"open": [80, 9229]}`: true} {
		w := newWorld(t)
		w.output = output
		pod := fixture.Pod("new", corev1.PodStatus{})
		container, ports := mainContainerOf(&pod, steading.Containers(&steading.Runtime{Ports: []steading.Port{{Port: 80}}}, nil, false))
		if got, err := w.e.listens(t.Context(), &pod, container, ports); got != want || err != nil {
			t.Errorf("%s: got %t, %v", output, got, err)
		}
	}
}

func TestAContainerThatNeverListensCostsFewChecks(t *testing.T) {
	w := changed(t)
	w.output = "{}"
	w.runsUnchecked(0)
	for range 50 {
		w.wantSilence(true)
		w.clock.Step(100 * time.Millisecond)
	}
	if n := len(w.commands); n < 2 || n > 10 {
		t.Errorf("%d checks ran in five seconds", n)
	}
}
