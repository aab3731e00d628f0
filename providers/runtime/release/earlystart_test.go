package release

import (
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
)

func TestOnlyAnUnchangedCloneStartsBeforeHelmHasRun(t *testing.T) {
	installed, e := fixture.Parameters("1"), &external{}
	installed.Power, installed.StartsEarly = steading.PowerStopped, true
	if !e.startsEarly(installed) {
		t.Error("the first install does not start early")
	}
	e.history = helm.History{{Request: digest(installed)}}
	if e.startsEarly(installed) {
		t.Error("a later deployment starts early")
	}
	for name, p := range map[string]v1alpha1.ReleaseParameters{"unchanged": fixture.Parameters("1"), "changed": fixture.Parameters("2")} {
		if e.onlyEndsWait(p) != (name == "unchanged") {
			t.Errorf("%s: the pods continue before the deployment: %t", name, e.onlyEndsWait(p))
		}
	}
}
