package release

import (
	"errors"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	helmrelease "helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// one and two are the request digests for versions 1 and 2.
var one, two = digest(fixture.Parameters("1")), digest(fixture.Parameters("2"))

func rec(revision int64, status helmrelease.Status, request string) helm.Record {
	return helm.Record{Revision: revision, Status: status, Request: request, Identity: id, Created: now.Add(-time.Hour)}
}

func TestDecisionForEachReleaseState(t *testing.T) {
	serves := &v1alpha1.Deployed{Version: "1", Power: steading.PowerRunning, Revision: 1}
	failing := &rollout.Progress{Failing: true, Reason: steading.ReasonImagePull, Message: "no such image"}
	upgraded := helm.History{rec(1, helmrelease.StatusSuperseded, one), rec(2, helmrelease.StatusDeployed, two)}
	fresh := helm.History{rec(1, helmrelease.StatusSuperseded, one), {Revision: 2, Status: helmrelease.StatusDeployed, Request: two, Created: now.Add(-10 * time.Second)}}
	undone := helm.History{rec(1, helmrelease.StatusSuperseded, one), rec(2, helmrelease.StatusSuperseded, two), {Revision: 3, Status: helmrelease.StatusDeployed, Request: one, Failed: two}}
	// The running version is stopped and started again.
	ran, stopped := serves, &v1alpha1.Deployed{Version: "2", Power: steading.PowerStopped, Revision: 2}
	restarted := func(request string) helm.History {
		r := rec(1, helmrelease.StatusSuperseded, request)
		r.Power = steading.PowerRunning
		return helm.History{r, rec(2, helmrelease.StatusSuperseded, "stopped"), rec(3, helmrelease.StatusDeployed, two)}
	}
	broken := func(err error, attempts int, ago time.Duration) *operation {
		return &operation{kind: deploying, request: two, err: err, attempts: attempts, ended: now.Add(-ago)}
	}
	unrolled := func(err error, ago time.Duration) *operation {
		return &operation{kind: rollingBack, request: two, err: err, attempts: 1, ended: now.Add(-ago)}
	}
	delayed := fixture.Parameters("2")
	delayed.RollbackNotBefore = &metav1.Time{Time: now.Add(time.Hour)}
	boom, refusal := errors.New("boom"), &helm.RefusedError{Err: errors.New("a hook")}

	cases := map[string]struct {
		reason      string
		observation observation
		want        decision
		says        string
	}{
		"Nothing":           {reason: "what does not exist is installed", want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}, says: "installing version 2"},
		"Running":           {reason: "an operation in flight is waited for", observation: observation{operation: &operation{kind: deploying, running: true}}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"NothingNew":        {reason: "which is not told while the Release is new", observation: observation{made: now.Add(-time.Second)}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, quiet: true, again: quietNew - time.Second}},
		"NothingTold":       {reason: "unless something else was", observation: observation{made: now, status: v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseFailed}}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"RunningNew":        {reason: "nor is that it is being installed", observation: observation{made: now, operation: &operation{kind: deploying, running: true}}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, quiet: true, again: quietNew}},
		"RollingOutNew":     {reason: "nor that it rolls out", observation: observation{made: now, history: upgraded, rollout: &rollout.Progress{Reason: steading.ReasonRollingOut}}, want: decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut, quiet: true, again: quietNew}},
		"FailedNew":         {reason: "but that it fails is", observation: observation{made: now, operation: broken(boom, 1, time.Second)}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed, again: 4 * time.Second}, says: "boom"},
		"NoNamespaceNew":    {reason: "nor that its Boundary is being made with it", observation: observation{made: now}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonWaitingForBoundary, quiet: true, again: quietNew}},
		"Upgrade":           {reason: "another request is another deployment", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one)}, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}, says: "upgrading to version 2"},
		"Deployed":          {reason: "rolled out", observation: observation{history: upgraded, rollout: &rollout.Progress{Done: true}}, want: decision{state: v1alpha1.ReleaseDeployed, served: true}},
		"TwoDeployed":       {reason: "what Helm failed to call superseded is called so, and goes on serving meanwhile", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusDeployed, two)}, rollout: &rollout.Progress{Done: true}}, want: decision{act: supersede, state: v1alpha1.ReleaseDeployed, served: true}},
		"TwoDeployedRolls":  {reason: "but not before the last one serves", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusDeployed, two)}, rollout: &rollout.Progress{Reason: steading.ReasonRollingOut}}, want: decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}},
		"Missing":           {reason: "what was deleted behind our back is made anew", observation: observation{history: upgraded, rollout: &rollout.Progress{Missing: true, Reason: steading.ReasonRollingOut, Message: "gone"}}, want: decision{act: deploy, state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}, says: "gone"},
		"MissingRolledBack": {reason: "as it was rolled back to", observation: observation{history: undone, rollout: &rollout.Progress{Missing: true}, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{act: rollback, to: 3, state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: two}},
		"RollingOut":        {reason: "not rolled out yet", observation: observation{history: upgraded, rollout: &rollout.Progress{Reason: steading.ReasonRollingOut, Message: "0 of 1"}}, want: decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}, says: "0 of 1"},
		"RollingOutFresh":   {reason: "which is not told while it is fresh", observation: observation{history: fresh, rollout: &rollout.Progress{Reason: steading.ReasonRollingOut}, status: v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseDeploying}, now: now.Add(-8 * time.Second)}, want: decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut, quiet: true, again: 2 * time.Second}},
		"FailingFresh":      {reason: "unless it fails", observation: observation{history: fresh, rollout: failing, status: v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseDeploying}, now: now.Add(-8 * time.Second)}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull}},
		"Interrupted":       {reason: "a pending record of nobody's is repaired", observation: observation{history: helm.History{rec(1, helmrelease.StatusPendingInstall, two)}}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"InterruptedUp":     {reason: "of an upgrade, too", observation: observation{history: helm.History{rec(1, helmrelease.StatusSuperseded, one), rec(2, helmrelease.StatusPendingUpgrade, two)}}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"NoNamespace":       {reason: "it waits for the Boundary", observation: observation{usable: false, foreign: boom}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonWaitingForBoundary}},
		"Foreign":           {reason: "another's release is left alone", observation: observation{foreign: boom, history: upgraded}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonForeignRelease}, says: "boom"},
		"InstallFailing":    {reason: "a first rollout that fails is said at once, and there is nothing to go back to", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, two)}, rollout: failing}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull}, says: "no such image"},
		"UpgradeFailing":    {reason: "an upgrade that fails is said at once, and given time", observation: observation{history: fresh, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull, again: 50 * time.Second}, says: "no such image"},
		"UpgradeFailed":     {reason: "and then rolled back", observation: observation{history: upgraded, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{act: rollback, to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack}, says: "version 2 failed and was rolled back to version 1: ImagePull: no such image"},
		"StartFailing":      {reason: "what was stopped is not stopped again, but goes on trying", observation: observation{history: upgraded, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "1", Power: steading.PowerStopped, Revision: 1}}}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull}, says: "no such image"},
		"StartOfWhatRan":    {reason: "nor is it rolled back to itself", observation: observation{history: restarted(two), rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: stopped, Ran: ran}}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull}, says: "no such image"},
		"StartOfAnother":    {reason: "but to another version that ran", observation: observation{history: restarted(one), rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: stopped, Ran: ran}}, want: decision{act: rollback, to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack}, says: "version 2 failed and was rolled back to version 1: ImagePull: no such image"},
		"UpgradeUnrolled":   {reason: "what merely takes time is not", observation: observation{history: upgraded, rollout: &rollout.Progress{Reason: steading.ReasonRollingOut}, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{state: v1alpha1.ReleaseRollingOut, reason: steading.ReasonRollingOut}},
		"StartDuringAStop": {
			reason:      "two pods must not run on the same volumes",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one)}, rollout: &rollout.Progress{Draining: &corev1.Pod{}}},
			want:        decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut, again: drainPoll},
			says:        "waiting for the previous pod to exit",
		},
		"RestartFails": {
			reason: "a restart of one service is no change that could be rolled back",
			observation: observation{
				history: helm.History{rec(1, helmrelease.StatusSuperseded, two+".restart"), upgraded[1]}, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: serves},
			},
			want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull},
		},
		"RollbackDelayed": {
			reason:      "the claim may keep a failing change for a while",
			observation: observation{parameters: delayed, history: upgraded, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull, again: time.Hour},
		},
		"AnewAndCrashes": {
			reason:      "what never served since it was installed anew is nothing to go back to",
			observation: observation{history: upgraded, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "1", Power: steading.PowerRunning, Revision: 1, Made: &metav1.Time{Time: now.Add(-48 * time.Hour)}}}},
			want:        decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull},
		},
		"ServedAndCrashes": {
			reason:      "what served once and fails later is no failed upgrade",
			observation: observation{history: upgraded, rollout: failing, status: v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "2", Revision: 2}}},
			want:        decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonImagePull},
		},
		"RolledBack":       {reason: "what was rolled back is not tried again", observation: observation{history: undone, rollout: &rollout.Progress{Done: true}, status: v1alpha1.ReleaseObservation{Deployed: serves, FailedRequest: two, Message: "as was said"}}, want: decision{state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: two, served: true}, says: "as was said"},
		"RolledBackForgot": {reason: "not even if the status was lost", observation: observation{history: undone, rollout: &rollout.Progress{Done: true}}, want: decision{state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: two, served: true}, says: "version 2 failed and was rolled back"},
		"AskedAgain": {
			reason:      "unless it is asked for once more, after another one",
			observation: observation{history: undone, rollout: &rollout.Progress{Done: true}, status: v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseDeployed, Deployed: serves}},
			want:        decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut},
		},
		"NewAfterRollback": {reason: "another request is", observation: observation{parameters: fixture.Parameters("3"), history: undone, status: v1alpha1.ReleaseObservation{Deployed: serves, FailedRequest: two}}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"HelmFailedUpgrade": {
			reason:      "an upgrade that Helm could not do is rolled back at once",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two)}, operation: broken(boom, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{act: rollback, to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack}, says: "DeployFailed: boom",
		},
		"HelmFailedStart": {
			reason:      "a start is tried again, later: what was stopped is not gone back to",
			observation: observation{history: append(restarted(two)[:2:2], rec(3, helmrelease.StatusFailed, two)), operation: broken(boom, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: stopped, Ran: ran}},
			want:        decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed, again: firstRetry}, says: "boom",
		},
		"HelmFailedInstall": {reason: "an install that Helm could not do is tried again, later", observation: observation{history: helm.History{rec(1, helmrelease.StatusFailed, two)}, operation: broken(boom, 1, time.Second)}, want: decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed, again: 4 * time.Second}, says: "boom"},
		"HelmFailedDue":     {reason: "now", observation: observation{history: helm.History{rec(1, helmrelease.StatusFailed, two)}, operation: broken(boom, 1, time.Minute)}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed}},
		"HelmFailedOften":   {reason: "after a few times it is a failure", observation: observation{operation: broken(boom, 3, 0)}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonDeployFailed, again: 20 * time.Second}},
		"Refused":           {reason: "what may not be deployed fails", observation: observation{operation: broken(refusal, 1, 0)}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonChartRefused, again: refusedRetry}, says: "a hook"},
		"RefusedUpgrade":    {reason: "and what serves goes on", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one)}, operation: broken(refusal, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonChartRefused, again: refusedRetry}, says: "version 1 is still serving"},
		"RefusedStart":      {reason: "what is stopped does not", observation: observation{history: restarted(one)[:2], operation: broken(refusal, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: stopped, Ran: ran}}, want: decision{state: v1alpha1.ReleaseFailed, reason: steading.ReasonChartRefused, again: refusedRetry}, says: "a hook"},
		"RefusedThenNew":    {reason: "another request is tried at once", observation: observation{parameters: fixture.Parameters("3"), operation: broken(refusal, 1, 0)}, want: decision{act: deploy, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRollingOut}},
		"RollbackFailed":    {reason: "a rollback that failed is tried again, later, and the request is not", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two), {Revision: 3, Status: helmrelease.StatusFailed, Request: one, Failed: two}}, operation: &operation{kind: rollingBack, request: two, err: boom, attempts: 1, ended: now}, status: v1alpha1.ReleaseObservation{Deployed: serves, FailedRequest: two, Message: "as was said"}}, want: decision{to: 1, state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: two, again: firstRetry}},
		"RollbackUnbegun": {
			reason:      "so is one that failed before Helm recorded it, and both failures are said",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two)}, operation: unrolled(boom, 0), status: v1alpha1.ReleaseObservation{Deployed: serves, FailedRequest: two, Rollback: steading.Rollback{Reason: "DeployFailed", Message: "as was said"}}},
			want:        decision{to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack, again: firstRetry}, says: "as was said. Change version, size or state to try again; the rollback failed and will be retried: boom",
		},
		"RollbackUnbegunDue": {
			reason:      "when it is due",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two)}, operation: unrolled(boom, firstRetry), status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{act: rollback, to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack}, says: "boom",
		},
		"RollbackOfRollout": {
			reason:      "so is that of a rollout",
			observation: observation{history: upgraded, rollout: failing, operation: unrolled(boom, 0), status: v1alpha1.ReleaseObservation{Deployed: serves, FailedRequest: two}},
			want:        decision{to: 1, failed: two, state: v1alpha1.ReleaseDeploying, reason: steading.ReasonRolledBack, again: firstRetry}, says: "ImagePull: no such image. Change version, size or state to try again; the rollback failed and will be retried: boom",
		},
		"RollbackOfMissing": {
			reason:      "so is what was rolled back to and is gone",
			observation: observation{history: undone, rollout: &rollout.Progress{Missing: true}, operation: unrolled(boom, 0), status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{to: 3, failed: two, state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, again: firstRetry}, says: "boom",
		},
		"RollbackKilled": {
			reason:      "a rollback that was killed is done again, and not the request that failed",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusFailed, two), {Revision: 3, Status: helmrelease.StatusPendingUpgrade, Request: one, Failed: two}}, status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{act: rollback, to: 1, failed: two, state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack},
		},
		"MissingAgain": {
			reason:      "what is gone and cannot be made anew is tried again, later",
			observation: observation{history: upgraded, rollout: &rollout.Progress{Missing: true, Reason: steading.ReasonRollingOut}, operation: broken(boom, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed, again: firstRetry}, says: "boom",
		},
		"InterruptedAgain": {
			reason:      "so is a pending record that cannot be repaired",
			observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), rec(2, helmrelease.StatusPendingUpgrade, two)}, operation: broken(boom, 1, 0), status: v1alpha1.ReleaseObservation{Deployed: serves}},
			want:        decision{state: v1alpha1.ReleaseDeploying, reason: steading.ReasonDeployFailed, again: firstRetry}, says: "boom",
		},
		"RollbackInterrupted": {reason: "a rollback that died is done again", observation: observation{history: helm.History{rec(1, helmrelease.StatusDeployed, one), {Revision: 2, Status: helmrelease.StatusFailed, Request: one, Failed: two}}, status: v1alpha1.ReleaseObservation{Deployed: serves}}, want: decision{act: rollback, to: 1, state: v1alpha1.ReleaseRolledBack, reason: steading.ReasonRolledBack, failed: two}},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			s := tc.observation
			if s.parameters.Version == "" {
				s.parameters = fixture.Parameters("2")
			}
			s.usable = !strings.HasPrefix(name, "NoNamespace")
			if s.rollbackAfter = time.Minute; s.now.IsZero() {
				s.now = now
			}
			got := s.evaluate()
			if diff := cmp.Diff(tc.want, got, cmp.AllowUnexported(decision{}), cmpopts.IgnoreFields(decision{}, "message", "cause")); diff != "" {
				t.Errorf("%s: -want +got\n%s%s", tc.reason, diff, got.message)
			}
			if !strings.Contains(got.message, tc.says) {
				t.Errorf("%s: got message %q, want %q in it", tc.reason, got.message, tc.says)
			}
			if (got.state != v1alpha1.ReleaseDeployed) != (got.reason != xpv2.ConditionReason("")) {
				t.Errorf("%s: state %s has reason %q: every state but Deployed has one", tc.reason, got.state, got.reason)
			}
		})
	}
}

// Once a rollback succeeds, the status message no longer mentions that an earlier attempt of the rollback failed.
func TestASuccessfulRollbackClearsTheEarlierRollbackError(t *testing.T) {
	cause := steading.Rollback{Reason: "ImagePull", Message: "no such image"}
	v := observation{
		parameters: fixture.Parameters("2"), usable: true, now: now, rollout: &rollout.Progress{Done: true},
		history: helm.History{rec(1, helmrelease.StatusSuperseded, one), {Revision: 3, Status: helmrelease.StatusDeployed, Request: one, Failed: two}},
		status:  v1alpha1.ReleaseObservation{FailedRequest: two, Message: "the rollback failed: boom", Rollback: cause},
	}.evaluate()
	if !strings.HasSuffix(v.message, "ImagePull: no such image. Change version, size or state to try again") || v.cause != cause || !v.served {
		t.Errorf("got %+v", v)
	}
}

func TestNoRollbackIntoAnotherClass(t *testing.T) {
	s := observation{
		parameters: fixture.Parameters("2"), status: v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Revision: 1}},
		history: helm.History{rec(1, helmrelease.StatusSuperseded, one), rec(2, helmrelease.StatusDeployed, two)},
	}
	s.parameters.Class = &v1alpha1.GrantedClass{Name: "gpu"}
	if to := s.rollbackTarget(); to != nil {
		t.Errorf("it would go back to revision %d, which has no class", to.Revision)
	}
	if s.history[0].Class = class.Digest(s.parameters.Class); s.rollbackTarget() == nil {
		t.Error("it would not go back within its class")
	}
}

func TestDigest(t *testing.T) {
	same := map[string]func(*v1alpha1.ReleaseParameters){
		"Quantity":   func(p *v1alpha1.ReleaseParameters) { p.Caps.Memory = resource.MustParse("20Gi") },
		"ChartName":  func(p *v1alpha1.ReleaseParameters) { p.Chart.Repository, p.Chart.Version = "mirror/runtime", "1.0.1" },
		"Operations": func(p *v1alpha1.ReleaseParameters) { p.Operations = true },
		"Claim":      func(p *v1alpha1.ReleaseParameters) { p.Claim.Name = "other" },
	}
	differs := map[string]func(*v1alpha1.ReleaseParameters){
		"Version":  func(p *v1alpha1.ReleaseParameters) { p.Version = "2" },
		"Chart":    func(p *v1alpha1.ReleaseParameters) { p.Chart.Digest = "sha256:2" },
		"Power":    func(p *v1alpha1.ReleaseParameters) { p.Power = steading.PowerStopped },
		"Caps":     func(p *v1alpha1.ReleaseParameters) { p.Caps.CPU = resource.MustParse("9") },
		"Docker":   func(p *v1alpha1.ReleaseParameters) { p.Docker = true },
		"Registry": func(p *v1alpha1.ReleaseParameters) { p.Registry = &steading.Registry{Prefix: "ghcr.io/acme"} },
		"PullSecret": func(p *v1alpha1.ReleaseParameters) {
			p.Registry = &steading.Registry{Prefix: "", PullSecretRef: &steading.LocalSecretReference{Name: "s"}}
		},
		"Values": func(p *v1alpha1.ReleaseParameters) { p.Values = &apiextensionsv1.JSON{Raw: []byte(`{"a":1}`)} },
		"UID":    func(p *v1alpha1.ReleaseParameters) { p.Identity.UID = "uid-2" },
	}
	for name, change := range same {
		if digest(fixture.Parameters("1", change)) != one {
			t.Errorf("%s makes another request; it must not redeploy anybody", name)
		}
	}
	seen := map[string]string{one: "none"}
	for name, change := range differs {
		d := digest(fixture.Parameters("1", change))
		if other, ok := seen[d]; ok {
			t.Errorf("%s and %s make the same request", name, other)
		}
		seen[d] = name
	}
}

// The digest of a request must never change, because a different digest would redeploy every existing environment.
func TestTheDigestOfARequestNeverChanges(t *testing.T) {
	if diff := cmp.Diff("2a23ef500c1bfa2e43b762f89a2682c8", one); diff != "" {
		t.Error(diff)
	}
}

func TestValues(t *testing.T) {
	p := fixture.Parameters("1", func(p *v1alpha1.ReleaseParameters) {
		p.Power = steading.PowerStopped
		p.Registry = &steading.Registry{Prefix: "ghcr.io/acme", PullSecretRef: &steading.LocalSecretReference{Name: "acme-pull"}}
		p.Values = &apiextensionsv1.JSON{Raw: []byte(`{"home":{"size":"4Gi"},"docker":{"image":"d"}}`)}
	})
	got, err := values(p, "ghcr.io/acme/acme-devops:1")
	if err != nil {
		t.Fatal(err)
	}
	want := map[string]any{
		"tenant": "acme", "environment": "dev", "namespace": "acme-dev", "version": "1", "image": "ghcr.io/acme/acme-devops:1", "stopped": true,
		"docker":           map[string]any{"enabled": false, "image": "d"},
		"caps":             map[string]any{"cpu": "8", "memory": "20Gi", "storage": "40Gi"},
		"imagePullSecrets": []any{map[string]any{"name": "steading-pull"}},
		"home":             map[string]any{"size": "4Gi"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestAnErrorStaysDuringTheNextAttempt(t *testing.T) {
	said := v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseFailed, Reason: "DeployFailed", Message: "the first error"}
	v := observation{status: said, operation: &operation{kind: deploying, request: observation{}.want(), running: true, attempts: 2}}.evaluate()
	if v.state != said.State || v.message != said.Message {
		t.Errorf("got %+v", v)
	}
}

func TestANewRequestDoesNotInheritTheFailureOfARunningOperation(t *testing.T) {
	said := v1alpha1.ReleaseObservation{State: v1alpha1.ReleaseFailed, Reason: "DeployFailed", Message: "the first error"}
	for _, kind := range []string{deploying, rollingBack} {
		v := observation{status: said, operation: &operation{kind: kind, request: "earlier", running: true, attempts: 2}}.evaluate()
		if v.state != v1alpha1.ReleaseDeploying || v.reason != steading.ReasonRollingOut || v.message == said.Message {
			t.Errorf("during a %s: got %+v", kind, v)
		}
	}
}

func TestAStopAndAStartAreNotReportedAsUpgrades(t *testing.T) {
	const running, stopped = steading.PowerRunning, steading.PowerStopped
	for want, c := range map[string]struct {
		version   string
		has, gets steading.Power
	}{
		"stopping":                       {"1", running, stopped},
		"starting version 1":             {"1", stopped, running},
		"applying a change to version 1": {"1", running, running},
		"upgrading to version 2":         {"2", running, running},
	} {
		s := observation{
			parameters: v1alpha1.ReleaseParameters{Version: c.version, Power: c.gets},
			status:     v1alpha1.ReleaseObservation{Deployed: &v1alpha1.Deployed{Version: "1", Power: c.has}},
		}
		if got := s.deployNow().message; got != want {
			t.Errorf("the message is %q, want %q", got, want)
		}
	}
}

func TestAChangeBeginsWithTheFirstRevisionOfItsRequest(t *testing.T) {
	var history helm.History
	for i, request := range []string{"b", "a", "b", "b"} {
		history = append(history, helm.Record{Request: request, Created: time.Unix(int64(i), 0)})
	}
	if got := history.ChangeBegan().Unix(); got != 2 {
		t.Errorf("it began with record %d", got)
	}
	for stopped, want := range []bool{false, true, false, false} {
		history[stopped].Power = steading.PowerStopped
		if history.FollowsStop() != want {
			t.Errorf("with a stop in record %d, the change follows a stop: %t", stopped, !want)
		}
		history[stopped].Power = steading.PowerRunning
	}
}

func TestARollbackThatTheQuotaRejectsIsAFailure(t *testing.T) {
	for age, want := range map[time.Duration]v1alpha1.ReleaseState{time.Second: v1alpha1.ReleaseRolledBack, time.Minute: v1alpha1.ReleaseFailed} {
		v := observation{
			parameters: fixture.Parameters("2"), usable: true, now: now,
			history: helm.History{{Revision: 3, Status: helmrelease.StatusDeployed, Request: one, Failed: two, Created: now.Add(-age)}},
			status:  v1alpha1.ReleaseObservation{FailedRequest: two, Rollback: steading.Rollback{Reason: "ContainerCrashing", Message: "exit code 1"}},
			rollout: &rollout.Progress{Failing: true, Reason: steading.ReasonQuotaExceeded, Message: "exceeded quota"},
		}.evaluate()
		failed := want == v1alpha1.ReleaseFailed
		if v.state != want || v.act != noAction || v.failed != two || strings.HasSuffix(v.message, "exceeded quota") != failed || (v.again == 0) != failed {
			t.Errorf("after %s: got %+v, want the state %s", age, v, want)
		}
	}
}
