package trace

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestACauseWithoutOutputQuotesNoContainer(t *testing.T) {
	const hook = "service web: postStart[0] failed (exit status 3): marker"
	for name, tc := range map[string]struct {
		cause    Cause
		rollback *steading.Rollback
		want     string
	}{
		"a hook":            {cause: Cause{Reason: "ContainerCrashing", Message: hook}, want: "Service web: A container keeps exiting, or cannot start. (exit status 3)"},
		"a pod":             {cause: Cause{Reason: "CrashLoopBackOff", Message: "marker", Path: []Part{{Kind: KindService, Name: "web"}}}, want: "Service web: A container"},
		"a restore":         {cause: Cause{Reason: "RestoreFailed", Message: "duplicate key marker"}, want: "could not be restored"},
		"an unknown reason": {cause: Cause{Reason: "Other", Message: "marker"}, want: "not ready"},
		"a refusal":         {cause: Cause{Reason: string(steading.ReasonEnvironmentLimit), Message: "no room"}, want: "no room"},
		"an image":          {cause: Cause{Reason: "ImagePull", Message: "not found"}, want: "not found"},
		"a rollback":        {Cause{Reason: "RolledBack", Message: hook}, &steading.Rollback{Reason: "ContainerCrashing", Message: hook}, "is running. Service web: "},
	} {
		e := &steading.Environment{Spec: steading.EnvironmentSpec{Services: []steading.Service{{Name: "web"}}}}
		e.Status.Rollback = tc.rollback
		if got := (&Chain{Claim: e, Cause: &tc.cause}).CauseWithoutOutput(); !strings.Contains(got, tc.want) || strings.Contains(got, "marker") {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}
