package rollout

import (
	"encoding/json"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

// Package podstate may not import the in-pod agent's packages, so it duplicates the agent's messages. This test checks that the copies
// match.
func TestPodstateMatchesTheAgentsMessages(t *testing.T) {
	report, err := json.Marshal(imagevolumes.Report{Missing: []string{"/data"}})
	if err != nil {
		t.Fatal(err)
	}
	for message, want := range map[string]podstate.State{
		termination.Finished: podstate.Completed, service.Unprepared: podstate.Unprepared, string(report): podstate.FindsVolumes,
	} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{podstate.AnnotationReport: "{}"}}}
		ended := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Message: message}}
		pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: imagevolumes.Container, State: ended}}
		if got := podstate.Judge(pod).State; got != want {
			t.Errorf("%s: the pod is %s, want %s", message, got, want)
		}
	}
}

func TestVolumesThatTheMainContainerFindsAreMounted(t *testing.T) {
	exited := func(code int32, message string) corev1.ContainerState {
		return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: message}}
	}
	pod := fixture.Pod("a", corev1.PodStatus{
		InitContainerStatuses: []corev1.ContainerStatus{{Name: imagevolumes.Container, State: exited(0, "{}")}},
		ContainerStatuses:     []corev1.ContainerStatus{{Name: names.ServiceContainer, State: exited(1, `{"missingVolumes":["/data"]}`)}},
	})
	w := Workloads{pods: []corev1.Pod{pod}, deployments: []appsv1.Deployment{fixture.Deployment()}, replicaSets: []appsv1.ReplicaSet{fixture.ReplicaSet("a", "1")}}
	r, err := w.Evaluate(1, steading.PowerRunning, fixture.Now)
	if state := podstate.Judge(&pod).State; err != nil || !r.Missing || state != podstate.FindsVolumes || !slices.Equal(w.Facts().Volumes, []string{"/data"}) {
		t.Errorf("the pod is %s, the rollout is %+v, and the volumes are %v: %v", state, r, w.Facts().Volumes, err)
	}
}
