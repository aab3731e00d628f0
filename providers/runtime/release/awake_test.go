package release

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/activity"
	"github.com/steading-dev/steading/apis/names"
)

func TestASignOfUseStaysForTheIdlePeriod(t *testing.T) {
	seen, start := sightings{}, time.Now()
	seen.note(activity.Use{Sessions: true, CPU: true}, start)
	seen.note(activity.Use{CPU: true}, start.Add(30*time.Minute))
	for after, want := range map[time.Duration]string{59 * time.Minute: "[Sessions CPU]", time.Hour: "[CPU]", 2 * time.Hour: "[]"} {
		if got := fmt.Sprint(seen.within(time.Hour, start.Add(after))); got != want {
			t.Errorf("after %s: got %s, want %s", after, got, want)
		}
	}
}

func TestAMeshsProxyMakesUseUnknown(t *testing.T) {
	own, proxy := corev1.Container{Name: names.RuntimeContainer}, corev1.Container{Name: "istio-proxy", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}
	for name, tc := range map[string]struct {
		spec    corev1.PodSpec
		unknown bool
	}{
		"a clone":          {spec: corev1.PodSpec{Containers: []corev1.Container{own}, InitContainers: []corev1.Container{{Name: "clone"}}}},
		"a container":      {spec: corev1.PodSpec{Containers: []corev1.Container{own, proxy}}, unknown: true},
		"a native sidecar": {spec: corev1.PodSpec{Containers: []corev1.Container{own}, InitContainers: []corev1.Container{proxy}}, unknown: true},
	} {
		if got := foreignSidecar(&corev1.Pod{Spec: tc.spec}); (got != "") != tc.unknown || tc.unknown && !strings.Contains(got, proxy.Name) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
