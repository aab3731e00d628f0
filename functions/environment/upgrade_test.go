package environment_test

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// upgrading returns an environment with backupBeforeUpgrade that runs node:22, and whose claim now has another image and command.
func upgrading(t *testing.T, recorded bool) *life {
	t.Helper()
	l := runningImage(t).setSpec(func(s *steading.EnvironmentSpec) { s.BackupBeforeUpgrade = true }).run()
	if recorded {
		edit(t, l.in, updater, func(u *runtimev1.Updater) {
			target := u.Spec.ForProvider.Targets[0]
			u.Status.AtProvider.Parts = []runtimev1.UpdatedPart{{
				PartUpdate: steading.PartUpdate{Claimed: target.Claimed, Build: target.From, State: steading.UpdateCurrent}, Definition: target.Definition,
			}}
		})
	}
	if !l.run().out.Ready {
		t.Fatalf("the field makes the claim unready: %s", l.status().Message)
	}
	return l.setSpec(func(s *steading.EnvironmentSpec) {
		s.Runtime.Image = "bun:1"
		s.Runtime.Command = []string{"bun"}
	}).run()
}

func (l *life) attempts(step runtimev1.UpdateStep) *life {
	edit(l.t, l.in, updater, func(u *runtimev1.Updater) {
		u.Status.AtProvider.Attempt = &runtimev1.UpdateAttempt{To: u.Spec.ForProvider.Targets[0].From, Step: step, Export: "before"}
	})
	return l.run()
}

func (l *life) wantUnready(reason xpv2.ConditionReason) *life {
	l.t.Helper()
	if c := condition(l.out, steading.ConditionDeployed); l.out.Ready || c.Reason != reason {
		l.t.Fatalf("ready %t with %+v, want the reason %s", l.out.Ready, c, reason)
	}
	return l
}

func TestUpgradeWaitsForItsBackup(t *testing.T) {
	for _, recorded := range []bool{true, false} {
		l := upgrading(t, recorded).admit().wantImage("node:22", steading.PowerRunning).wantUnready(steading.ReasonUpdating)
		if command := l.parameters().Workspace.Containers()[0].Command; len(command) > 0 {
			t.Errorf("the old image gets the new command %v", command)
		}
		// The backup must record the version that wrote its data.
		if p := l.status().Updates.Part(""); p.Version != "22" || p.Claimed != "bun:1" {
			t.Errorf("the status has %+v", p)
		}
	}
}

func TestFailedUpgradeKeepsThePreviousDefinition(t *testing.T) {
	l := upgrading(t, true).attempts(runtimev1.StepExporting).admit().wantImage("node:22", steading.PowerRunning)
	l.attempts(runtimev1.StepTrying).admit().wantImage("bun:1", steading.PowerRunning)
	edit(t, l.in, release, deployed)
	l.run().wantReport(runtimev1.OutcomeServes, "").wantUnready(steading.ReasonUpdating)
	l.attempts(runtimev1.StepRestoring).admit().wantImage("node:22", steading.PowerStopped)
	edit(t, l.in, updater, func(u *runtimev1.Updater) {
		u.Status.AtProvider.Attempt = nil
		u.Status.AtProvider.Parts[0].Failure = &runtimev1.UpdateFailure{Settings: u.Spec.ForProvider.Targets[0].Settings, Message: "it crashed"}
	})
	l.run().admit()
	edit(t, l.in, release, deployed)
	l.run().wantImage("node:22", steading.PowerRunning).wantUnready(steading.ReasonUpdateFailed)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Runtime.Command = nil }).run().wantUnready(steading.ReasonUpdating)
}

func TestWithdrawnUpgradeStopsBeforeThePreviousVersionStarts(t *testing.T) {
	l := upgrading(t, true).attempts(runtimev1.StepTrying).admit()
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Runtime.Image = "node:22" }).run().admit().wantImage("node:22", steading.PowerStopped)
}

func TestUpgradeOfAStoppedEnvironmentDoesNotBlockReadiness(t *testing.T) {
	l := upgrading(t, true).setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateStopped }).run().admit()
	edit(t, l.in, release, deployed)
	if !l.run().wantImage("node:22", steading.PowerStopped).out.Ready {
		t.Errorf("the claim is not ready: %s", l.status().Message)
	}
}

func TestVersionThatNeverRanIsNotRecordedForARollback(t *testing.T) {
	spec := ofImage("node:22")
	spec.BackupBeforeUpgrade = true
	if l := begin(t, spec).admit(); l.out.Children[updater].Object != nil {
		t.Error("the Updater exists before the environment is ready")
	}
}
