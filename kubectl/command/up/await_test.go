package up

import (
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

func TestAStoppedEnvironmentLosesTheHoldAnnotationsOfRun(t *testing.T) {
	for power, stays := range map[steading.Power]bool{steading.PowerRunning: true, steading.PowerStopped: false} {
		e := &steading.Environment{}
		e.Annotations = map[string]string{names.AnnotationHoldOf("web"): time.Now().Format(time.RFC3339)}
		e.Status.Power = power
		annotateForRun(e, compose.NewStack("shop"))
		if held := len(e.Annotations) > 0; held != stays {
			t.Errorf("%s: the annotations are %v", power, e.Annotations)
		}
	}
}

func TestFailureIsExplainedInTermsOfTheProjectFiles(t *testing.T) {
	e := &steading.Environment{
		Spec:   steading.EnvironmentSpec{Runtime: &steading.Runtime{Setup: make([]steading.SetupStep, 1)}},
		Status: steading.EnvironmentStatus{Rollback: &steading.Rollback{Reason: "CheckFailing"}},
	}
	inService := []trace.Part{{Kind: trace.KindService, Name: "db"}}
	for name, tc := range map[string]struct {
		cause trace.Cause
		want  string
	}{
		"Check":             {trace.Cause{Reason: "CheckFailing", Path: inService}, "start_period"},
		"RolledBackByCheck": {trace.Cause{Reason: "RolledBack"}, "start_period"},
		"SetUp":             {trace.Cause{Reason: "ContainerCrashing"}, "--skip-setup"},
		"CrashOfAService":   {trace.Cause{Reason: "ContainerCrashing", Path: inService}, ""},
	} {
		if got := explainFields(e, &tc.cause); !strings.Contains(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q in it", name, got, tc.want)
		}
	}
}

func TestRollbackIsAnnouncedOnlyForAFailedChange(t *testing.T) {
	of := func(image, deployed string) *steading.Environment {
		return &steading.Environment{
			Spec: steading.EnvironmentSpec{Services: []steading.Service{{Name: "app", Image: image}}}, Status: steading.EnvironmentStatus{DeployedVersion: deployed},
		}
	}
	for name, tc := range map[string]struct {
		stored       *steading.Environment
		reason, want string
	}{
		"Change":     {of("old", "1"), "ContainerCrashing", "Unless the environment recovers"},
		"RolledBack": {of("old", "1"), "RolledBack", "A rollback does not run tasks"},
		"NeverRan":   {of("old", ""), "ContainerCrashing", ""},
		"NoChange":   {of("new", "1"), "ContainerCrashing", ""},
		"Refused":    {of("old", "1"), "ImageDenied", ""},
	} {
		if got := rollbackNote(tc.stored, of("new", ""), &trace.Cause{Reason: tc.reason}); !strings.HasPrefix(got, tc.want) || (got == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q at its beginning", name, got, tc.want)
		}
	}
}

func TestAFailedUpgradeWithABackupAnnouncesTheRestore(t *testing.T) {
	stored, e := &steading.Environment{}, &steading.Environment{}
	stored.Status.DeployedVersion = "1"
	e.Spec = steading.EnvironmentSpec{BackupBeforeUpgrade: true, Services: []steading.Service{{Name: "app"}}}
	for updated, want := range map[xpv2.ConditionReason]string{steading.ReasonUpdating: "with the data of the backup", steading.ReasonCurrent: "does not revert data"} {
		e.Status.Conditions = []xpv2.Condition{{Type: steading.ConditionUpdated, Reason: updated}}
		for _, reason := range []string{"ContainerCrashing", "RolledBack"} {
			if got := rollbackNote(stored, e, &trace.Cause{Reason: reason}); !strings.Contains(got, want) {
				t.Errorf("%s and %s: got %q, want %q in it", updated, reason, got, want)
			}
		}
	}
}

func TestOnlyARollbackNeedsAFlagToRetry(t *testing.T) {
	for reason, want := range map[string]bool{"RolledBack": true, "BelowFloor": false} {
		if got := retryAdvice(&trace.Cause{Reason: reason}, false); strings.Contains(got, "--force-recreate") != want {
			t.Errorf("%s: got %q, want --force-recreate: %t", reason, got, want)
		}
	}
}

func TestAStateFromBeforeTheChangeIsNotShown(t *testing.T) {
	of := func(image string, state steading.ServiceState) *steading.Environment {
		return &steading.Environment{
			Spec:   steading.EnvironmentSpec{Services: []steading.Service{{Name: "web", Image: image}}},
			Status: steading.EnvironmentStatus{Services: []steading.ServiceStatus{{Name: "web", State: state}}},
		}
	}
	for name, tc := range map[string]struct {
		stored, now *steading.Environment
		want        bool
	}{
		"OldPod":     {of("old", steading.ServiceRunning), of("new", steading.ServiceRunning), true},
		"Unchanged":  {of("old", steading.ServiceRunning), of("old", steading.ServiceRunning), false},
		"OldFailure": {of("old", steading.ServiceFailed), of("new", steading.ServiceFailed), true},
		"NewFailure": {of("old", steading.ServiceRunning), of("new", steading.ServiceFailed), false},
		"Mended":     {of("old", steading.ServiceFailed), of("new", steading.ServiceRunning), false},
	} {
		if got := isOutdated(tc.now.Status.Services[0], tc.stored, tc.now); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestOnlyALaterChangeOfTheSameServiceReplacesAChange(t *testing.T) {
	of := func(generation int64, db, web string) *steading.Environment {
		e := &steading.Environment{Spec: steading.EnvironmentSpec{Services: []steading.Service{{Name: "db", Image: db}, {Name: "web", Image: web}}}}
		e.Generation = generation
		return e
	}
	r, written := &rollout{deployPlan: &deployPlan{stored: of(1, "a", "a")}, mode: modeUp}, of(2, "a", "b")
	for name, tc := range map[string]struct {
		now  *steading.Environment
		want string
	}{
		"no later change":  {written, ""},
		"another service":  {of(3, "c", "b"), ""},
		"the same service": {of(3, "a", "c"), "web"},
		"a revert":         {of(3, "a", "a"), "web"},
	} {
		if got := strings.Join(r.replacedChanges(written, tc.now), " "); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
