package release

import (
	"errors"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
)

func TestStartingPodsCostNoRequests(t *testing.T) {
	for name, end := range map[string]func(*world){
		"Started":      func(w *world) { w.runs(nil) },
		"TakesLong":    func(w *world) { w.clock.Step(quietNew) },
		"OtherVersion": func(w *world) { w.mg.Spec.ForProvider.Version = "9" },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.runs(&corev1.PodStatus{Phase: corev1.PodPending})
			w.settle()
			w.unread = errors.New("the API server was asked")
			w.pass()
			end(w)
			if _, err := w.e.Observe(t.Context(), w.mg); !errors.Is(err, w.unread) {
				t.Errorf("got %v, want the API server asked", err)
			}
		})
	}
}

func TestTheWaitForTheBoundaryDoesNotCount(t *testing.T) {
	w := newWorld(t) // Its Boundary has been ready for an hour.
	for age, want := range map[time.Duration]time.Duration{2 * time.Hour: time.Hour, time.Minute: time.Minute} {
		w.mg.CreationTimestamp.Time = now.Add(-age)
		if have := now.Sub(w.e.begun(t.Context(), w.mg)); have != want {
			t.Errorf("a Release of age %s began %s ago, want %s", age, have, want)
		}
	}
}
