package ensure

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

func TestDrifted(t *testing.T) {
	base := func(edit ...func(*corev1.ResourceQuota)) client.Object {
		q := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Name: "q", ResourceVersion: "1"}}
		for _, e := range edit {
			e(q)
		}
		return q
	}
	now := metav1.Now()
	cases := map[string]struct {
		reason string
		edit   func(*corev1.ResourceQuota)
		want   bool
	}{
		"Version": {"A new version of the same is no drift.", func(q *corev1.ResourceQuota) { q.ResourceVersion = "2" }, false},
		"Status":  {"Nor is its status.", func(q *corev1.ResourceQuota) { q.Status.Used = corev1.ResourceList{"pods": {}} }, false},
		"Spec":    {"Its spec is.", func(q *corev1.ResourceQuota) { q.Spec.Hard = corev1.ResourceList{"pods": {}} }, true},
		"Labels":  {"So are its labels.", func(q *corev1.ResourceQuota) { q.Labels = map[string]string{"a": "b"} }, true},
		"Leaving": {"What is being deleted is watched closely.", func(q *corev1.ResourceQuota) { q.DeletionTimestamp = &now }, true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if have := Drifted().Update(event.UpdateEvent{ObjectOld: base(), ObjectNew: base(tc.edit)}); have != tc.want {
				t.Errorf("%s: have %t", tc.reason, have)
			}
		})
	}
	if Drifted().Create(event.CreateEvent{Object: base()}) || !Drifted().Delete(event.DeleteEvent{Object: base()}) {
		t.Error("what is made is ours; what is deleted is drift")
	}
}
