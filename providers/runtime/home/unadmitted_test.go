package home

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestRefusedAndExpiredClaimsDoNotUseUpTheObjectQuota(t *testing.T) {
	w := newWorld(t).settle()
	var made []*v1alpha1.Placement
	add := func(n int, tenant, person string, seen v1alpha1.PlacementObservation) {
		for range n {
			p := &v1alpha1.Placement{ObjectMeta: metav1.ObjectMeta{
				Namespace: names.SystemNamespace, Name: fmt.Sprint("p", len(made)), Labels: map[string]string{names.LabelTenant: tenant},
			}}
			p.Spec.ForProvider.Request.Person = person
			p.Status.AtProvider = seen
			w.create(p)
			made = append(made, p)
		}
	}
	want := func(claims int64, overdrawn string) {
		t.Helper()
		q := &corev1.ResourceQuota{}
		w.settle().get(q, "tenant-acme", names.Quota)
		hard, listed := q.Spec.Hard[quotaOfEnvironments], w.namespace().Annotations[names.AnnotationOverdrawn]
		if hard.Value() != claims || listed != overdrawn {
			t.Errorf("the quota takes %d claims, and %q are overdrawn, want %d and %q", hard.Value(), listed, claims, overdrawn)
		}
	}
	refused := v1alpha1.PlacementObservation{DecidedGeneration: 1}
	add(10, "acme", "ada", refused)
	add(2, "acme", "ben", refused)
	add(1, "acme", "ben", v1alpha1.PlacementObservation{DecidedGeneration: 1, Grant: &v1alpha1.Grant{}})
	add(1, "acme", "ben", v1alpha1.PlacementObservation{})
	add(1, "acme", "", refused)
	add(1, "globex", "ben", refused)
	want(32, "ada")
	w.delete(made[0])
	want(31, "")
	add(mostUnadmitted, "acme", "ben", refused)
	want(20+mostUnadmitted, "ben")

	expired := v1alpha1.PlacementObservation{DecidedGeneration: 1, Schedule: &steading.ScheduleStatus{State: steading.ScheduleExpired}}
	add(15, "acme", "ada", expired)
	add(15, "acme", "", expired)
	want(50+mostUnadmitted, "ben")
	expired.Grant = &v1alpha1.Grant{}
	add(1, "acme", "", expired)
	want(50+mostUnadmitted, "ben")
	withData, withoutData := made[len(made)-1], made[len(made)-2]
	if !unadmittedChanged().Update(event.UpdateEvent{ObjectOld: withData, ObjectNew: withoutData}) {
		t.Error("the Home is not reconciled when an owner's expired environment loses its grant")
	}
}
