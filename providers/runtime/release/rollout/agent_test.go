package rollout

import (
	"encoding/json"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/agent/service"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/podstate"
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
