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

func TestActivityIsReportedForOneIdlePeriod(t *testing.T) {
	seen, start := sightings{}, time.Now()
	seen.note(activity.Use{Sessions: true, CPU: true}, start)
	seen.note(activity.Use{CPU: true}, start.Add(30*time.Minute))
	for after, want := range map[time.Duration]string{59 * time.Minute: "[Sessions CPU]", time.Hour: "[CPU]", 2 * time.Hour: "[]"} {
		if got := fmt.Sprint(seen.within(time.Hour, start.Add(after))); got != want {
			t.Errorf("after %s: got %s, want %s", after, got, want)
		}
	}
}

func TestAMeshProxyMakesActivityUnknown(t *testing.T) {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}
	own, proxy := corev1.ContainerStatus{Name: names.RuntimeContainer, State: running}, corev1.ContainerStatus{Name: "istio-proxy", State: running}
	for name, tc := range map[string]struct {
		status  corev1.PodStatus
		unknown bool
	}{
		"a clone":          {status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{own}, InitContainerStatuses: []corev1.ContainerStatus{{Name: "clone"}}}},
		"a container":      {status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{own, proxy}}, unknown: true},
		"a native sidecar": {status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{own}, InitContainerStatuses: []corev1.ContainerStatus{proxy}}, unknown: true},
	} {
		if got := foreignSidecar(&corev1.Pod{Status: tc.status}); (got != "") != tc.unknown || tc.unknown && !strings.Contains(got, proxy.Name) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestAJobCountsAsUseForALimitedTime(t *testing.T) {
	var m meter
	pass := func(d time.Duration, use activity.Use) time.Duration {
		next := meter{at: m.at.Add(d)}
		next.count(m, use)
		m = next
		return m.unused
	}
	job := activity.Use{Jobs: true}
	if within, beyond := pass(longestJob, job), pass(time.Minute, job); within != 0 || beyond != time.Minute {
		t.Errorf("it is unused for %s within the limit, and for %s a minute later", within, beyond)
	}
	pass(time.Minute, activity.Use{Sessions: true})
	if unused := pass(time.Hour, job); unused != 0 {
		t.Errorf("after a visit it is unused for %s", unused)
	}
}
