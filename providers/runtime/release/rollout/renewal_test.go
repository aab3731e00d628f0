package rollout

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestAContainerThatWaitsIsRenewedOnlyAfterItsCommandHasStarted(t *testing.T) {
	at := func(second int) metav1.Time {
		return metav1.NewTime(fixture.Now.Add(time.Duration(second) * time.Second))
	}
	// The container starts at second 10, and the leader's pod at second 20.
	for name, tc := range map[string]struct {
		ready corev1.ConditionStatus
		since int
		want  string
	}{
		"still waiting":              {corev1.ConditionFalse, 5, ""},
		"started after the leader":   {corev1.ConditionTrue, 25, ""},
		"started before the leader":  {corev1.ConditionTrue, 15, "new"},
		"unready without the leader": {corev1.ConditionFalse, 15, "new"},
	} {
		web := metav1.ObjectMeta{
			Labels:      map[string]string{names.LabelService: "web"},
			Annotations: map[string]string{names.AnnotationLeaders: "db", podstate.AnnotationWaits: "true"},
		}
		w := Workloads{deployments: []appsv1.Deployment{{ObjectMeta: web}}, pods: []corev1.Pod{
			{ObjectMeta: metav1.ObjectMeta{UID: "new", Labels: map[string]string{names.LabelService: "db"}}, Status: corev1.PodStatus{StartTime: new(at(20))}},
			{ObjectMeta: web, Status: corev1.PodStatus{
				Conditions:        []corev1.PodCondition{{Type: corev1.PodReady, Status: tc.ready, LastTransitionTime: at(tc.since)}},
				ContainerStatuses: []corev1.ContainerStatus{{ContainerID: "1", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(10)}}}},
			}},
		}}
		if got := w.RenewalOf("web"); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
