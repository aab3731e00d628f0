package workload

import (
	"context"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// lost is the exit code of a run whose container has disappeared.
const lost = -1

// runCanceled reports whether a RunOnce workload is set to Stopped, so that it must stop or not start.
func runCanceled(w *v1alpha1.Workload) bool {
	return w.Spec.ForProvider.RunOnce && w.Spec.ForProvider.State == v1alpha1.WorkloadStopped
}

// observeOnce observes a RunOnce workload, and reports whether the reconcile is finished. The container is started only after the status
// has recorded its ID. If a recorded container is missing, it may already have run, so the workload is marked as exited instead of being
// created again.
func (e *external) observeOnce(ctx context.Context, w *v1alpha1.Workload, recorded string) bool {
	switch {
	case recorded != "" && e.have.State == engine.Incomplete:
		e.exited(w, lost, "the container was removed on the node")
	case e.have.State == engine.Stopped && !e.have.StartedAt.IsZero():
		w.Status.AtProvider.OutOfMemory = e.have.OutOfMemory
		e.exited(w, e.have.ExitCode, exitMessage(e.have)+e.lastLines(ctx))
	case recorded != w.Status.AtProvider.ID:
		e.RequeueNow()
	default:
		return false
	}
	return true
}

func (e *external) exited(w *v1alpha1.Workload, code int, message string) {
	w.Status.AtProvider.State, w.Status.AtProvider.ExitCode = v1alpha1.WorkloadExited, new(int32(code)) //nolint:gosec // An exit code fits into an int32.
	e.recordReservation(w, ledger.Amount{})
	framework.MarkNotReady(w, v1alpha1.ReasonExited, framework.CleanMessage(message))
}

// lastLines returns the end of a failed run's log, if it can be read.
func (e *external) lastLines(ctx context.Context) string {
	log := &engine.Tail{Most: 512}
	if e.have.ExitCode == 0 || e.engine.Logs(ctx, e.have.ID, engine.LogOptions{Tail: 5}, log, log) != nil || log.String() == "" {
		return ""
	}
	return ": " + log.String()
}
