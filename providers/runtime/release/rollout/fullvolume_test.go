package rollout

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestACrashOnAFullVolumeWaitsForItsExpansion(t *testing.T) {
	created := fixture.Now.Add(-time.Hour)
	full := termination.FailedVolume{Path: "/data", State: termination.Full, Mebibytes: 230}.String()
	for name, tc := range map[string]struct {
		termination string
		volume      Volume
		once        bool
		waited      time.Duration
		failing     bool
		retried     int
		message     string
	}{
		"NotEnlarged":   {termination: full, failing: true, message: "exit code 1: " + full + ". Raise x-steading.size of volume pg"},
		"NoRetriesLeft": {termination: termination.Exhausted, volume: Volume{Fault: steading.ReasonVolumeFull}, failing: true, message: "Volume pg is full. Raise"},
		"Expanding":     {termination: full, volume: Volume{Expanding: true}, waited: 2 * time.Minute, message: "waiting for the expansion"},
		"Expanded":      {termination: full, volume: Volume{Expanded: fixture.Now}, waited: 2 * time.Minute, retried: 1},
		"CrashedAgain":  {volume: Volume{Expanded: created.Add(-time.Second)}, failing: true},
		"EarlierTask":   {volume: Volume{Expanded: fixture.Now}, once: true, failing: true},
		"NeverExpanded": {termination: full, volume: Volume{Expanding: true}, waited: expansionTimeout, failing: true},
	} {
		meta := metav1.ObjectMeta{Name: "db", Labels: map[string]string{names.LabelService: "db"}, CreationTimestamp: metav1.NewTime(created)}
		pod := corev1.Pod{ObjectMeta: meta, Status: fixture.WaitingFor("CrashLoopBackOff", "", &corev1.ContainerStateTerminated{ExitCode: 1, Message: tc.termination})}
		pod.Status.ContainerStatuses[0].Name = names.ServiceContainer
		w := Workloads{
			ChangeBegan: fixture.Now.Add(-tc.waited), Volumes: map[string]Volume{"pg": tc.volume}, pods: []corev1.Pod{pod},
			deployments: []appsv1.Deployment{{ObjectMeta: meta}}, services: []steading.Service{{Name: "db", Once: tc.once}},
		}
		w.services[0].Mounts = []steading.Mount{{Volume: "pg", Path: "/data"}}
		r, err := w.Evaluate(1, steading.PowerRunning, fixture.Now)
		if err != nil || r.Failing != tc.failing || len(w.RetriedPods()) != tc.retried || !strings.Contains(r.Message, tc.message) {
			t.Errorf("%s: failing %t, %d pods are retried, %q, %v", name, r.Failing, len(w.RetriedPods()), r.Message, err)
		}
	}
}
