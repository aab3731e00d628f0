package instance

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// container sets the container state of the runner's Workload, as provider-engine reports it.
func (w *world) container(state enginev1.WorkloadState, code int32, message string) {
	w.t.Helper()
	o := read[enginev1.Workload](w, inJob)
	o.Status.AtProvider.State, o.Status.AtProvider.ExitCode = state, &code
	o.SetConditions(xpv2.Unavailable().WithMessage(message))
	must(w.t, w.Update(w.t.Context(), o))
	w.later(time.Second)
}

func TestRunnerResultsOfWorkloads(t *testing.T) {
	for message, tc := range map[string]struct {
		want  v1alpha1.RunnerReason
		story func(*world)
	}{
		"the runner ran a job": {v1alpha1.RunnerConsumed, func(w *world) {
			w.connect()
			w.report(w.take(), "RESULT_SUCCESS")
			w.container(enginev1.WorkloadExited, 0, "")
		}},
		"out of memory": {v1alpha1.RunnerLost, func(w *world) {
			w.connect()
			w.take()
			w.container(enginev1.WorkloadExited, 137, "out of memory")
		}},
		"exit code 1":                        {v1alpha1.RunnerExited, func(w *world) { w.container(enginev1.WorkloadExited, 1, "") }},
		"no node has room":                   {v1alpha1.StartupTimeout, func(w *world) { w.container("", 0, "no node has room"); w.later(10 * time.Minute) }},
		"provider-engine has not reconciled": {v1alpha1.StartupTimeout, func(w *world) { w.later(10 * time.Minute) }},
		"no longer needed": {v1alpha1.Drained, func(w *world) {
			w.drain()
			w.container(enginev1.WorkloadRunning, 0, "")
			w.later(grace)
			w.later(grace)
			if w.status().Released || read[enginev1.Workload](w, inJob).Spec.ForProvider.State != enginev1.WorkloadStopped {
				w.t.Error("a running container has to be stopped, and holds its slot until it is")
			}
			w.container(enginev1.WorkloadExited, 0, "")
		}},
	} {
		t.Run(message, func(t *testing.T) {
			w := newWorld(t)
			w.runner(onAnEngine)
			w.converge()
			tc.story(w)
			w.later(grace)
			if st := w.status(); st.Reason != tc.want || !strings.Contains(st.Message, message) || !st.Released {
				t.Errorf("have %+v, want %s", st, tc.want)
			}
			w.delete()
			w.converge()
			w.wantNothing(false)
			if read[enginev1.Workload](w, inJob) != nil {
				t.Error("the Workload is left")
			}
		})
	}
}

// On a busy machine, a single reconcile handles both the requeue after the creation and the child's last event. No other reconcile follows
// until a timeout, so that reconcile must read the child.
func TestTheFirstReconcileAfterCreationReadsTheChild(t *testing.T) {
	w := newWorld(t)
	w.runner(onAnEngine)
	_, err := w.reconcile()
	must(t, err)
	o := read[enginev1.Workload](w, inJob)
	o.SetConditions(xpv2.Unavailable().WithMessage("no node has room"))
	must(t, w.Update(t.Context(), o))
	_, err = w.reconcile()
	must(t, err)
	if have := w.status().Message; have != "no node has room" {
		t.Errorf("the runner's message is %q, want its Workload's", have)
	}
}

func onAnEngine(mg *v1alpha1.RunnerInstance) {
	mg.Spec.ForProvider.Config.Pod, mg.Spec.ForProvider.Config.Engine = nil, &steading.RunnerEngine{Group: "builders"}
}
