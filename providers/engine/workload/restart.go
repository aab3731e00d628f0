package workload

import (
	"fmt"
	"time"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

// alwaysRestarts reports whether a workload's container is restarted after every exit.
func alwaysRestarts(p v1alpha1.WorkloadParameters) bool {
	return !p.RunOnce && (p.RestartPolicy == "" || p.RestartPolicy == v1alpha1.RestartAlways)
}

// applyRestartPolicy reports whether the container has exited and must stay stopped, and records its exit code if so. A node cannot tell
// a requested stop from an exit, so the status records the runs that the provider stops. Those are started again under any policy.
func applyRestartPolicy(w *v1alpha1.Workload, have engine.Workload) (finished bool) {
	p, seen := w.Spec.ForProvider, &w.Status.AtProvider
	if p.RunOnce {
		return false
	}
	seen.ExitCode = nil
	if alwaysRestarts(p) || have.StartedAt.IsZero() {
		return false
	}
	run := have.StartedAt.UTC().Format(time.RFC3339Nano)
	if p.State == v1alpha1.WorkloadStopped || have.Offline {
		seen.StoppedRun = run
	}
	if have.State != engine.Stopped || seen.StoppedRun == run || p.RestartPolicy == v1alpha1.RestartOnFailure && have.ExitCode != 0 {
		return false
	}
	seen.ExitCode = new(int32(have.ExitCode)) //nolint:gosec // An exit code fits into an int32.
	return true
}

func finishedMessage(p v1alpha1.WorkloadParameters, have engine.Workload) string {
	return fmt.Sprintf("%s, and restartPolicy is %s: to run it again, set spec.forProvider.state to Stopped and then to Running", exitMessage(have), p.RestartPolicy)
}
