package stack

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestTheDaemonIsConfinedOnlyWithTheNewChart(t *testing.T) {
	confined := func(pod corev1.PodSpec) bool {
		return strings.Contains(strings.Join(pod.Containers[1].Command, " "), "--cgroup-parent")
	}
	before, after := podsBeforeAndAfter(t, Input{Tenant: "acme", Environment: "dev", Image: "devops:1", Docker: true}, "")
	if confined(before) || !confined(after) {
		t.Errorf("confined before: %t, after: %t", confined(before), confined(after))
	}
}
