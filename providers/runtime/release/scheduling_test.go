package release

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestUpgradeThatNeedsANode(t *testing.T) {
	const later = 12 * time.Minute
	tooLarge := corev1.Event{Reason: "NotTriggerScaleUp", Message: "pod didn't trigger scale-up: 2 Insufficient memory"}
	for name, tc := range map[string]struct {
		pod        corev1.PodStatus
		patience   time.Duration
		said       []corev1.Event
		rolledBack bool
	}{
		"Waits":           {pod: fixture.Unschedulable(0)},
		"LessPatience":    {pod: fixture.Unschedulable(0), patience: 5 * time.Minute, rolledBack: true},
		"NoGroupFits":     {pod: fixture.Unschedulable(0), said: []corev1.Event{tooLarge}, rolledBack: true},
		"NoInstanceFits":  {pod: fixture.Unschedulable(0), said: []corev1.Event{{Reason: "FailedScheduling", Message: "Failed to schedule pod, no instance type has enough resources"}}, rolledBack: true},
		"AGroupIsFull":    {pod: fixture.Unschedulable(0), said: []corev1.Event{{Reason: tooLarge.Reason, Message: tooLarge.Message + ", 1 max node group size reached"}}},
		"AnotherAddsOne":  {pod: fixture.Unschedulable(0), said: []corev1.Event{tooLarge, {Reason: "Nominated"}}},
		"FirstPullFailed": {pod: fixture.GotNode(fixture.WaitingFor("ErrImagePull", "timeout", nil), now.Add(later))},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.e.patience, w.said = tc.patience, tc.said
			w.settle()
			w.want(fixture.Parameters("2"))
			w.runs(&tc.pod)
			w.settle()
			w.clock.Step(later)
			w.settle()
			if st := w.mg.Status.AtProvider; (st.FailedRequest != "") != tc.rolledBack {
				t.Errorf("got %+v, want it rolled back: %t", st, tc.rolledBack)
			}
		})
	}
}
