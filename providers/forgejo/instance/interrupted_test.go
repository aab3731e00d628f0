package instance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/forgejo"
	"github.com/steading-dev/steading/test/harness/timeout"
)

// onGitea configures a runner for Gitea. The fake Forgejo serves as its server, because both have the same runner protocol.
func onGitea(mg *v1alpha1.RunnerInstance) {
	c := &mg.Spec.ForProvider.Config
	c.Gitea, c.Forgejo = new(c.Forgejo), steading.ForgejoServer{}
}

// receive lets the runner fetch a job and log its task, as Gitea's runner does. It queues a clean-up job that depends on that job.
func (w *world) receive() {
	w.t.Helper()
	w.log.Store(new(fmt.Sprintf("level=info msg=\"Starting runner daemon\"\nlevel=info msg=\"task %s repo is root/web\"\ntask 999 repo is forged\n", w.fetch())))
	for deadline := time.Now().Add(timeout.Call); w.logs.task(name) == 0; time.Sleep(time.Millisecond) {
		if w.clock.HasWaiters() {
			w.clock.Step(firstReopen)
		}
		if time.Now().After(deadline) {
			w.t.Fatal("the task was not found in the log")
		}
	}
	_, err := w.forgejo.Queue(forgejo.NewJob{Repository: "root/web", Name: "cleanup", With: w.forgejo.Jobs()[0].ID, Needs: []string{"job"}, Always: true})
	must(w.t, err)
	w.converge()
}

func TestAnInterruptedGiteaJobIsReportedAsFailed(t *testing.T) {
	deleteJob := func(w *world) { must(w.t, w.Delete(w.t.Context(), w.job())) }
	for name, tc := range map[string]struct {
		interrupt func(*world)
		cause     string
	}{
		"Deleted":           {deleteJob, "the job was interrupted"},
		"Crashed":           {func(w *world) { w.podEnds(137) }, "exit code 137"},
		"Killed":            {(*world).delete, "the runner was killed"},
		"ProviderRestarted": {func(w *world) { w.log.Store(nil); w.restart(); deleteJob(w) }, "the job was interrupted"},
		"FirstReportFails": {func(w *world) {
			must(w.t, w.forgejo.SetFault(forgejo.Fault{Route: forgejo.RouteUpdateTask, Kind: forgejo.FaultUnavailable, Times: 1}))
			deleteJob(w)
		}, "the job was interrupted"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.ready(onGitea)
			w.receive()
			tc.interrupt(w)
			w.converge()
			w.later(grace)
			jobs := w.forgejo.Jobs()
			if jobs[0].Status != forgejo.StatusFailure || jobs[1].Status != forgejo.StatusWaiting {
				t.Errorf("the jobs are %+v, want a failed job and a waiting clean-up", jobs)
			}
			if log, err := w.forgejo.Log(jobs[0].ID); len(log) != 1 || !strings.Contains(log[0], tc.cause) {
				t.Errorf("the job's log is %q, want %q: %v", log, tc.cause, err)
			}
			if len(w.registrations()) > 0 || w.secret() != nil {
				t.Errorf("the registration or the credential is left: %v", w.calls)
			}
		})
	}
}

func TestAReportThatAlwaysFailsDoesNotBlockTheRunnersSlot(t *testing.T) {
	w := newWorld(t)
	w.ready(onGitea)
	w.receive()
	must(t, w.forgejo.SetFault(forgejo.Fault{Route: forgejo.RouteUpdateTask, Kind: forgejo.FaultUnavailable}))
	w.podEnds(137)
	w.converge()
	w.later(grace)
	if st := w.status(); !st.Released || len(w.registrations()) > 0 {
		t.Errorf("the runner is not released: %+v", st)
	}
}

func TestAFinishedGiteaJobIsNotReportedAgain(t *testing.T) {
	w := newWorld(t)
	w.ready(onGitea)
	w.receive()
	w.report(strconv.FormatInt(w.logs.task(name), 10), "RESULT_SUCCESS")
	w.podEnds(0)
	w.later(time.Second)
	if st := w.status(); st.Reason != v1alpha1.RunnerConsumed || !st.Released || slices.Contains(w.calls, "fail") {
		t.Errorf("the status is %+v after the calls %q", st, w.calls)
	}
}

func TestAnExitDuringAnOutageIsNotTheRunnersFault(t *testing.T) {
	w := newWorld(t)
	w.runner()
	w.converge()
	must(t, w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnavailable}))
	w.podEnds(1)
	_, _ = w.reconcile()
	w.forgejo.UnsetFaults("", "") // No poll has noticed the outage.
	w.later(time.Second)
	if st := w.status(); st.Reason != v1alpha1.ServerUnavailable {
		t.Errorf("the status is %+v", st)
	}
}

func TestADrainedRunnerTakesNoNewJob(t *testing.T) {
	w := newWorld(t)
	w.ready()
	w.drain()
	w.converge()
	_, err := w.forgejo.Queue(forgejo.NewJob{Repository: "root/web", Labels: []string{"docker"}})
	must(t, err)
	var response struct{ Task *struct{} }
	w.rpc("FetchTask", map[string]any{}, &response)
	if response.Task != nil {
		t.Fatal("the drained runner got the job")
	}
	must(t, w.forgejo.DeleteRunner(w.steal()))
	w.later(idleConfirmation)
	if st := w.status(); st.Reason != v1alpha1.Drained {
		t.Errorf("another runner's job has delayed the drain: %+v", st)
	}
}

func TestADrainedGiteaRunnerIsRetiredImmediately(t *testing.T) {
	w := newWorld(t)
	w.ready(onGitea)
	w.drain()
	w.converge()
	if st := w.status(); st.Reason != v1alpha1.Drained || w.calls[0] != "withdraw" {
		t.Errorf("the status is %+v after the calls %q", st, w.calls)
	}
}
