package task

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func TestWhichServersAStepWaitsFor(t *testing.T) {
	db := workload{Object: &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: "db"}}, kind: "StatefulSet"}
	crashing := parse[[]corev1.Pod](t, `
- metadata: {ownerReferences: [{kind: StatefulSet, name: db, controller: true}]}
  status: {containerStatuses: [{restartCount: 5}]}`)
	for name, tc := range map[string]struct {
		store v1alpha1.FoundStore
		pods  []corev1.Pod
		waits bool
	}{
		"files":                       {store: v1alpha1.FoundStore{Capacity: 1}},
		"its own server":              {store: v1alpha1.FoundStore{Host: "db", Workload: db.ref(), Capacity: 1}, pods: crashing, waits: true},
		"another server":              {store: v1alpha1.FoundStore{Host: "vault", Capacity: 1}},
		"one that may hold its data":  {store: v1alpha1.FoundStore{Host: "login"}, waits: true},
		"unless that one is crashing": {store: v1alpha1.FoundStore{Host: "login"}, pods: crashing},
	} {
		e := &external{
			want: v1alpha1.TaskParameters{Step: &v1alpha1.Step{Store: &tc.store.StoreReference}},
			seen: &v1alpha1.TaskObservation{Inventory: &v1alpha1.Inventory{Stores: []v1alpha1.FoundStore{tc.store}}},
		}
		if got := e.needs(db, tc.pods); got != tc.waits {
			t.Errorf("%s: got %t, want %t", name, got, tc.waits)
		}
	}
}
