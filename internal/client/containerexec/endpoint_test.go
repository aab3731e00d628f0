package containerexec

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/session"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

func TestPodWithoutSSHReportsARemedy(t *testing.T) {
	v, p := &client.Target{Env: &steading.Environment{}}, Pod{Pod: &corev1.Pod{}}
	p.Spec.Containers = []corev1.Container{{Name: "a"}}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "a", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}}
	if _, err := PodEndpoint(v, p, session.Author{}); err == nil || !strings.Contains(err.Error(), "set its spec.stopAfterIdle") {
		t.Errorf("without the agent: %v", err)
	}
}
