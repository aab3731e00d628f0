package workload

import (
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

func TestTheRestartPolicyAppliesToExitsButNotToStops(t *testing.T) {
	for name, tc := range map[string]struct {
		policy   v1alpha1.RestartPolicy
		code     int
		finished bool
	}{
		"Default":          {"", 0, false},
		"Always":           {v1alpha1.RestartAlways, 0, false},
		"OnFailureSuccess": {v1alpha1.RestartOnFailure, 0, true},
		"OnFailureFailure": {v1alpha1.RestartOnFailure, 1, false},
		"Never":            {v1alpha1.RestartNever, 1, true},
	} {
		w, exited := &v1alpha1.Workload{}, engine.Workload{State: engine.Stopped, StartedAt: time.Now(), ExitCode: tc.code}
		w.Spec.ForProvider.RestartPolicy = tc.policy
		expect := func(when string, state v1alpha1.WorkloadState, have engine.Workload, want bool) {
			t.Helper()
			w.Spec.ForProvider.State = state
			if got := applyRestartPolicy(w, have); got != want || (w.Status.AtProvider.ExitCode != nil) != want {
				t.Errorf("%s, %s: finished is %t, with %+v", name, when, got, w.Status.AtProvider)
			}
		}
		expect("before the first run", v1alpha1.WorkloadRunning, engine.Workload{State: engine.Stopped}, false)
		expect("after an exit", v1alpha1.WorkloadRunning, exited, tc.finished)
		expect("while stopped", v1alpha1.WorkloadStopped, exited, false)
		expect("after a stop", v1alpha1.WorkloadRunning, exited, false)
		exited.StartedAt = exited.StartedAt.Add(time.Millisecond)
		expect("after the next exit", v1alpha1.WorkloadRunning, exited, tc.finished)
	}
}

func TestWritingTheDefaultRestartPolicyReplacesNoContainer(t *testing.T) {
	if settingsOf(v1alpha1.WorkloadParameters{RestartPolicy: v1alpha1.RestartAlways}) != settingsOf(v1alpha1.WorkloadParameters{}) {
		t.Error("the digests of the settings differ")
	}
}
