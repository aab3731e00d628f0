package task

import (
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/test/scenarios/faults/lostwrites"
)

// inject adds a proxy that never exits as a pod's first container.
func (w *world) inject(pod *corev1.Pod, state corev1.ContainerState) {
	w.Helper()
	status := *pod.Status.DeepCopy()
	pod.Spec.Containers = slices.Insert(slices.Clone(pod.Spec.Containers), 0, corev1.Container{Name: "mesh-proxy"})
	w.must(w.api.Update(w.Context(), pod))
	pod.Status = status
	pod.Status.ContainerStatuses = slices.Insert(pod.Status.ContainerStatuses, 0, corev1.ContainerStatus{Name: "mesh-proxy", State: state})
	w.must(w.api.Status().Update(w.Context(), pod))
}

// A step finishes when its own container exits, even if an injected sidecar keeps running. See CrunchyData/postgres-operator#2945.
func TestAnInjectedSidecarDelaysNoStep(t *testing.T) {
	w, running := newWorld(t, &lostwrites.Line{}), corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	w.inject(w.node.pods[runtimePod], running)
	frozen := hold()
	frozen.Freeze = v1alpha1.FreezeAll
	w.start("home", homeStore, frozen)
	if !w.node.frozen {
		t.Errorf("the runtime is not frozen: %+v", w.seen().Freezes())
	}

	pod := w.node.pods[names.Step("acme", "home")]
	w.inject(pod, running)
	pod.Status.ContainerStatuses[1].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: `{"done":true}`}}
	w.must(w.api.Status().Update(w.Context(), pod))
	w.until("ended", func() bool { return w.seen().Step.Exited })

	w.start("rows", rowsStore, hold("db"))
	if w.node.pods[pod.Name] != nil {
		t.Error("the next step began while the sidecar of the last held the quota")
	}
}

func TestAStepEndsBeforeItsPod(t *testing.T) {
	for _, phase := range []corev1.PodPhase{corev1.PodRunning, corev1.PodPending} {
		w := newWorld(t, &lostwrites.Line{})
		w.start("home", homeStore, hold())
		pod := w.node.pods[names.Step("acme", "home")]
		pod.Status.Phase = phase
		pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: `{"done":true}`}}
		w.must(w.api.Status().Update(w.Context(), pod))
		w.until("ended", func() bool { return w.seen().Step.Exited })
		if ended(*pod) || w.seen().Step.Report != `{"done":true}` {
			t.Errorf("the pod is %s, and the step %+v", pod.Status.Phase, w.seen().Step)
		}
	}
}

func TestAnInjectedContainerThatDoesNotStartIsNamed(t *testing.T) {
	w := newWorld(t, &lostwrites.Line{})
	w.start("home", homeStore, hold())
	pod := w.node.pods[names.Step("acme", "home")]
	pod.Status.Phase = corev1.PodPending
	w.inject(pod, corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: "no such Secret"}})
	w.until("named", func() bool {
		return strings.Contains(w.task.GetCondition(xpv2.TypeReady).Message, "container mesh-proxy, which the cluster adds")
	})
}
