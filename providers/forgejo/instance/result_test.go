package instance

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/runnerobjects"
)

func TestRunnerResults(t *testing.T) {
	starting := runnerobjects.State{Phase: runnerobjects.Starting}
	running := runnerobjects.State{Phase: runnerobjects.Running}
	exited := runnerobjects.State{Phase: runnerobjects.Ended, ExitedZero: true, Quiet: true}
	crashed := runnerobjects.State{Phase: runnerobjects.Ended, Quiet: true, Message: "the container terminated with exit code 1"}
	cases := map[string]struct {
		reason   string
		evidence evidence
		want     runnerResult
	}{
		"Fresh": {
			reason:   "a runner that starts has until startupTimeoutSeconds",
			evidence: evidence{state: v1alpha1.StateOffline, child: starting},
			want:     runnerResult{again: 9 * time.Minute},
		},
		"Waits": {
			reason:   "a spare waits for its job as long as it may live",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running},
			want:     runnerResult{again: 59 * time.Minute},
		},
		"Unknown": {
			reason:   "of what the server does not say nothing follows, whatever the child and the clock say",
			evidence: evidence{child: crashed, drain: true, credentialsLost: true, now: start.Add(48 * time.Hour)},
			want:     runnerResult{again: time.Second},
		},
		"Consumed": {
			reason:   "a runner that is gone and exits has reported its job",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, child: exited},
			want:     runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner ran a job and reported the result"},
		},
		"ConsumedOrCancelled": {
			reason:   "only its exit tells which",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, inPod: true, child: running, goneFor: time.Second},
			want:     runnerResult{again: 4 * time.Second},
		},
		"ShortJobInAGuest": {
			reason:   "nobody saw its job, and a guest takes a while to shut down",
			evidence: evidence{state: v1alpha1.StateGone, online: true, child: running, goneFor: 20 * time.Second},
			want:     runnerResult{again: 40 * time.Second},
		},
		"ConsumedUnseen": {
			reason:   "nobody saw a short job's runner online, but it ended as one does that reported",
			evidence: evidence{state: v1alpha1.StateGone, child: exited},
			want:     runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner ran a job and reported the result"},
		},
		"ConsumedWhileDrained": {
			reason:   "gone is gone: it had a job after all",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, drain: true, child: exited},
			want:     runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner ran a job and reported the result"},
		},
		"ConsumedAndCrashed": {
			reason:   "how the process ended says nothing of the job",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, child: crashed},
			want:     runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner ran a job and reported the result"},
		},
		"GoneUnseen": {
			reason:   "a runner that still runs may have had a short job, and gets a moment to end",
			evidence: evidence{state: v1alpha1.StateGone, child: running, goneFor: 4 * time.Second},
			want:     runnerResult{again: 6 * time.Second},
		},
		"GoneUnseenForLong": {
			reason:   "it was deleted by somebody",
			evidence: evidence{state: v1alpha1.StateGone, child: running, goneFor: 10 * time.Second},
			want:     runnerResult{reason: v1alpha1.RegistrationLost, message: "the registration was deleted before the runner connected to the server"},
		},
		"GoneAndCrashed": {
			reason:   "it was deleted by somebody, and the runner noticed",
			evidence: evidence{state: v1alpha1.StateGone, child: crashed},
			want:     runnerResult{reason: v1alpha1.RegistrationLost, message: "the registration was deleted before the runner connected to the server: the container terminated with exit code 1"},
		},
		"Exited": {
			reason:   "it is listed still, so it reported nothing",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: exited},
			want:     runnerResult{reason: v1alpha1.RunnerExited, message: "the runner exited without reporting a job"},
		},
		"ChildDeleted": {
			reason:   "an operator or a node took it (actions-runner-controller#4203)",
			evidence: evidence{state: v1alpha1.StateOffline, child: runnerobjects.Gone()},
			want:     runnerResult{reason: v1alpha1.RunnerEvicted, message: "the runner was interrupted before it was seen running a job: the runner's Job, VirtualMachine or Workload was deleted"},
		},
		"SpareEvicted": {
			reason:   "an eviction is not a failure to start",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: runnerobjects.State{Phase: runnerobjects.Ended, Evicted: "the runner's pod was deleted"}},
			want:     runnerResult{reason: v1alpha1.RunnerEvicted, message: "the runner was interrupted before it was seen running a job: the runner's pod was deleted"},
		},
		"SpareOverItsStorageLimit": {
			reason:   "the next runner would be evicted too",
			evidence: evidence{state: v1alpha1.StateOffline, child: runnerobjects.State{Phase: runnerobjects.Ended, Evicted: "usage exceeds 1Mi", OverLimit: true}},
			want:     runnerResult{reason: v1alpha1.RunnerExited, message: "the runner exited without reporting a job: usage exceeds 1Mi"},
		},
		"LogOfARunnerThatNeverConnected": {
			reason:   "the runner cannot have had a job",
			evidence: evidence{state: v1alpha1.StateOffline, child: runnerobjects.State{Phase: runnerobjects.Ended, Message: "code 1", LastLine: "connection refused"}},
			want:     runnerResult{reason: v1alpha1.RunnerExited, message: "the runner exited without reporting a job: code 1: connection refused"},
		},
		"LogOfARunnerThatConnected": {
			reason:   "the runner may have had a job that was not observed",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: runnerobjects.State{Phase: runnerobjects.Ended, Message: "code 1", LastLine: "secret"}},
			want:     runnerResult{reason: v1alpha1.RunnerExited, message: "the runner exited without reporting a job: code 1"},
		},
		"OutOfMemory": {
			reason:   "the runner survives if the kernel kills only a step",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, child: runnerobjects.State{Phase: runnerobjects.Ended, ExitedZero: true, OutOfMemory: true}},
			want:     runnerResult{reason: v1alpha1.RunnerLost, message: "the job ran out of memory (OOMKilled): raise the memory limit in the pool's pod template"},
		},
		"RunnerReachedTheTimeoutFirst": {
			reason:   "the job's start was observed two seconds late",
			evidence: evidence{state: v1alpha1.StateGone, online: true, active: true, inPod: true, child: running, now: start.Add(time.Hour - 2*time.Second)},
			want:     runnerResult{reason: v1alpha1.JobTimeout, message: "the job ran for longer than jobTimeoutSeconds (3600)"},
		},
		"FinishedLongBeforeItWasObserved": {
			reason: "the provider was down",
			evidence: evidence{
				state: v1alpha1.StateGone, online: true, active: true, now: start.Add(2 * time.Hour),
				child: runnerobjects.State{Phase: runnerobjects.Ended, ExitedZero: true, EndTime: start.Add(time.Minute)},
			},
			want: runnerResult{reason: v1alpha1.RunnerConsumed, message: "the runner ran a job and reported the result"},
		},
		"DrainedAsItStarts": {
			reason:   "the runner may take a job before a slow server's response arrives",
			evidence: evidence{state: v1alpha1.StateOffline, inPod: true, child: runnerobjects.State{Phase: runnerobjects.Starting, Launching: true}, drain: true},
			want:     runnerResult{again: 12 * time.Second},
		},
		"ExitedWhileDrained": {
			reason:   "nobody wanted it: that it ended fails nothing",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: exited, drain: true},
			want:     runnerResult{reason: v1alpha1.Drained, message: "the runner was no longer needed and exited without running a job", free: true},
		},
		"EndedWhileActive": {
			reason:   "its last report may be under way",
			evidence: evidence{state: v1alpha1.StateActive, online: true, active: true, child: crashed, endedFor: time.Second},
			want:     runnerResult{again: 9 * time.Second},
		},
		"LostItsJob": {
			reason:   "it is listed still, so the job was not reported; by now the server calls it idle",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, active: true, child: crashed, endedFor: 10 * time.Second},
			want:     runnerResult{reason: v1alpha1.RunnerLost, message: "the runner exited during a job: the container terminated with exit code 1"},
		},
		"JobTooOld": {
			reason:   "it is wedged, with a job",
			evidence: evidence{state: v1alpha1.StateActive, online: true, active: true, job: start.Add(time.Minute), child: running, now: start.Add(61 * time.Minute)},
			want:     runnerResult{reason: v1alpha1.JobTimeout, message: "the job ran for longer than jobTimeoutSeconds (3600)"},
		},
		"JobTakenLate": {
			reason:   "a job that was taken late has its time",
			evidence: evidence{state: v1alpha1.StateActive, online: true, active: true, job: start.Add(59 * time.Minute), child: running, now: start.Add(61 * time.Minute)},
			want:     runnerResult{again: 58 * time.Minute},
		},
		"TooOld": {
			reason:   "it may have taken a job within the last second",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, now: start.Add(time.Hour), idleFor: 4 * time.Second},
			want:     runnerResult{again: 8 * time.Second},
		},
		"TooOldStill": {
			reason:   "a job would have shown by now",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, now: start.Add(time.Hour + idleConfirmation), idleFor: idleConfirmation},
			want:     runnerResult{reason: v1alpha1.JobTimeout, message: "the runner waited for a job for longer than jobTimeoutSeconds (3600)", free: true},
		},
		"TooOldAndDrained": {
			reason:   "nobody wanted it: that its time was over fails nothing",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, now: start.Add(time.Hour + idleConfirmation), idleFor: idleConfirmation, drain: true},
			want:     runnerResult{reason: v1alpha1.Drained, message: "the pool no longer needed the runner", free: true},
		},
		"TooOldForAnyJob": {
			reason:   "had it taken a job at the end of its time, that had its time too",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, now: start.Add(2 * time.Hour), idleFor: time.Second},
			want:     runnerResult{reason: v1alpha1.JobTimeout, message: "the runner waited for a job for longer than jobTimeoutSeconds (3600)"},
		},
		"NeverStarted": {
			reason:   "the pod says why",
			evidence: evidence{state: v1alpha1.StateOffline, child: runnerobjects.State{Phase: runnerobjects.Starting, Message: "the runner's pod cannot be scheduled"}, now: start.Add(10 * time.Minute)},
			want:     runnerResult{reason: v1alpha1.StartupTimeout, message: "the runner did not connect to the server within startupTimeoutSeconds (600): the runner's pod cannot be scheduled"},
		},
		"OfflineLater": {
			reason:   "a runner that was there has no startup to time out",
			evidence: evidence{state: v1alpha1.StateOffline, online: true, child: running, now: start.Add(11 * time.Minute)},
			want:     runnerResult{again: 49 * time.Minute},
		},
		"CredentialsLost": {
			reason:   "the pod will wait for its Secret for ever",
			evidence: evidence{state: v1alpha1.StateOffline, child: starting, credentialsLost: true},
			want:     runnerResult{reason: v1alpha1.CredentialsLost, message: "the Secret with the runner's credential was deleted before the runner started"},
		},
		"CredentialsLostTooLate": {
			reason:   "it has read them",
			evidence: evidence{state: v1alpha1.StateOffline, child: running, credentialsLost: true},
			want:     runnerResult{again: 9 * time.Minute},
		},
		"DrainedUnseen": {
			reason:   "one that nobody ever saw has no job",
			evidence: evidence{state: v1alpha1.StateOffline, child: starting, drain: true},
			want:     runnerResult{reason: v1alpha1.Drained, message: "the pool no longer needed the runner", free: true},
		},
		"DrainIdle": {
			reason:   "it may have taken a job within the last second",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, drain: true},
			want:     runnerResult{again: 12 * time.Second},
		},
		"DrainIdleStill": {
			reason:   "a job would have shown by now",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, child: running, drain: true, idleFor: 12 * time.Second},
			want:     runnerResult{reason: v1alpha1.Drained, message: "the pool no longer needed the runner", free: true},
		},
		"DrainActive": {
			reason:   "one with a job in hand finishes it",
			evidence: evidence{state: v1alpha1.StateActive, online: true, active: true, child: running, drain: true},
			want:     runnerResult{again: 59 * time.Minute},
		},
		"DrainSilent": {
			reason:   "it had a job and is not gone, so it has it still, though it reports nothing for now",
			evidence: evidence{state: v1alpha1.StateIdle, online: true, active: true, child: running, drain: true, idleFor: time.Minute},
			want:     runnerResult{again: 59 * time.Minute},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s := tc.evidence
			if s.job.IsZero() {
				s.job = start
			}
			s.created, s.startup, s.lifetime = start, 10*time.Minute, time.Hour
			if s.now.IsZero() {
				s.now = start.Add(time.Minute)
			}
			if diff := cmp.Diff(tc.want, s.evaluate(), cmp.AllowUnexported(runnerResult{})); diff != "" {
				t.Errorf("%s: -want, +got:\n%s", tc.reason, diff)
			}
		})
	}
}

var start = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
