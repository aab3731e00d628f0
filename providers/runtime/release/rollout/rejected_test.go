package rollout

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/ptr"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func statefulSet(wants, has, ready int32) appsv1.StatefulSet {
	return appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Name: "db", UID: "s"},
		Spec:       appsv1.StatefulSetSpec{Replicas: ptr.To(wants)},
		Status:     appsv1.StatefulSetStatus{Replicas: has, ReadyReplicas: ready},
	}
}

// Events are read only for a StatefulSet that creates no pods.
func TestAStatefulSetWithoutPodsReportsTheCause(t *testing.T) {
	const quota = `pods "db-0" is forbidden: exceeded quota: steading-quota`
	waits := Progress{Reason: steading.ReasonRollingOut, Message: "StatefulSet db is rolling out"}
	again := waits
	again.Recheck = missingPodsRecheck
	cases := map[string]struct {
		reason  string
		set     appsv1.StatefulSet
		refused string
		want    Progress
	}{
		"Refused":  {"The controller's own word is the rollout's.", statefulSet(1, 0, 0), quota, Progress{Failing: true, Reason: steading.ReasonQuotaExceeded, Message: quota}},
		"Next":     {"Also of the second pod.", statefulSet(2, 1, 1), "pods is forbidden: violates PodSecurity", Progress{Failing: true, Reason: steading.ReasonDeployFailed, Message: "pods is forbidden: violates PodSecurity"}},
		"NotYet":   {"It is asked again where nothing was said.", statefulSet(1, 0, 0), "", again},
		"InOrder":  {"A pod that waits for the one before it was refused nothing.", statefulSet(2, 1, 0), quota, waits},
		"Complete": {"Neither was one that is there and starts.", statefulSet(1, 1, 0), quota, waits},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			events := func(types.UID) ([]corev1.Event, error) {
				return []corev1.Event{{Reason: "FailedCreate", Message: tc.refused, LastTimestamp: metav1.NewTime(now)}}, nil
			}
			have, err := Workloads{statefulSets: []appsv1.StatefulSet{tc.set}}.Explain(waits, now, events)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, have); diff != "" {
				t.Errorf("%s: -want +got\n%s", tc.reason, diff)
			}
		})
	}
}

// The message of the latest rejection since the revision was deployed is used, without the StatefulSet controller's prefix.
func TestTheLatestRejectionIsReported(t *testing.T) {
	said := func(name, message string, ago time.Duration) *corev1.Event {
		return &corev1.Event{
			ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: name}, Reason: "FailedCreate", Message: message, LastTimestamp: metav1.NewTime(now.Add(-ago)),
		}
	}
	c := fake.NewClientset(
		said("a", `create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: too much`, time.Minute),
		said("b", `create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: much too much`, 2*time.Minute),
	)
	events, err := ListEvents(t.Context(), c, "acme-dev", "s")
	if err != nil {
		t.Fatal(err)
	}
	for since, want := range map[time.Duration]string{time.Hour: `pods "db-0" is forbidden: too much`, time.Second: ""} {
		if have := latestRejection(events, now.Add(-since)); have != want {
			t.Errorf("since %s: got %q, want %q", since, have, want)
		}
	}
}
