package instance

import (
	"errors"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

var sampleKey = client.ObjectKey{Namespace: names.SystemNamespace, Name: names.RunnerSample(name)}

func TestARunnersTimeIsRecordedHoweverItEnds(t *testing.T) {
	for how, end := range map[string]func(*world){
		"Exited":  func(w *world) { w.podEnds(1) },
		"Deleted": (*world).delete,
		"SeenLate": func(w *world) {
			exited := &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: metav1.NewTime(w.clock.Now())}
			w.podEnds(1)
			w.pod(corev1.PodFailed, corev1.ContainerState{Terminated: exited})
			w.clock.Step(time.Hour)
		},
	} {
		t.Run(how, func(t *testing.T) {
			w := newWorld(t)
			w.clock.SetTime(time.Now().Add(-10 * time.Minute).Truncate(time.Second)) // The fake API server sets deletionTimestamp from the real clock.
			w.ready()
			w.clock.SetTime(time.Now())
			end(w)
			w.converge()
			s := read[runtimev1.UsageSample](w, sampleKey)
			if s == nil {
				t.Fatalf("there is no sample: %v", w.calls)
			}
			if r := s.Spec.Runner; r.Pool != "linux" || r.PoolUID != "uid-pool" || r.Seconds/300 != 2 || s.Labels[names.LabelTenant] != "acme" {
				t.Errorf("it ran for ten minutes, and the sample is %+v of %v", r, s.Labels)
			}
		})
	}
}

func TestDeletedHistoryIsNotCountedAgain(t *testing.T) {
	w := newWorld(t)
	w.ready()
	w.podEnds(1)
	w.converge()
	must(t, w.Delete(t.Context(), read[runtimev1.UsageSample](w, sampleKey)))
	w.delete()
	w.converge()
	if s := read[runtimev1.UsageSample](w, sampleKey); s != nil {
		t.Errorf("there is another sample: %+v", s.Spec.Runner)
	}
}

func TestARejectedUsageSampleDoesNotBlockTheSlot(t *testing.T) {
	w := newWorld(t)
	w.ready()
	w.refuse = func(_ string, o client.Object) error {
		if _, ok := o.(*runtimev1.UsageSample); ok {
			return kerrors.NewForbidden(schema.GroupResource{Resource: "usagesamples"}, o.GetName(), errors.New("no right"))
		}
		return nil
	}
	w.podEnds(1)
	w.converge()
	if !w.status().Released || len(w.events.Events) != 1 || !strings.HasPrefix(<-w.events.Events, "Warning RunnerNotCounted") {
		t.Errorf("want it released, and one warning: %+v", w.status())
	}
}
