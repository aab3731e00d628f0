package trace

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/settling"
)

func TestReadinessIsAnticipatedOnlyIfNothingElseIsPending(t *testing.T) {
	unmet := func(t xpv2.ConditionType, reason xpv2.ConditionReason, message string) func(*steading.Environment, *Chain) {
		return func(e *steading.Environment, _ *Chain) {
			e.Status.SetConditions(xpv2.Condition{Type: t, Status: corev1.ConditionFalse, Reason: reason, Message: message})
		}
	}
	for name, tc := range map[string]struct {
		change func(*steading.Environment, *Chain)
		want   bool
	}{
		"a first start":        {change: func(*steading.Environment, *Chain) {}, want: true},
		"a start after a stop": {change: func(e *steading.Environment, _ *Chain) { e.Status.Power = steading.PowerStopped }, want: true},
		"an earlier change":    {change: func(_ *steading.Environment, c *Chain) { c.Behind = true }},
		"a stop":               {change: func(e *steading.Environment, _ *Chain) { e.Spec.State = steading.StateStopped }},
		"another step":         {change: unmet(steading.ConditionDeployed, steading.ReasonRollingOut, "starting service web")},
		"a pending URL":        {change: unmet(steading.ConditionExposed, steading.ReasonExposing, "")},
		"a pending component":  {change: unmet(steading.ConditionComponentsDeployed, steading.ReasonRollingOut, "")},
		"a rejected change":    {change: unmet(steading.ConditionAdmitted, steading.ReasonServicesInvalid, "")},
	} {
		e := &steading.Environment{Spec: steading.EnvironmentSpec{State: steading.StateRunning}}
		e.Generation, e.Status.ObservedGeneration, e.Status.Phase = 2, 1, steading.EnvironmentProvisioning
		c := &Chain{Claim: e}
		unmet(steading.ConditionDeployed, steading.ReasonRollingOut, settling.Message)(e, c)
		tc.change(e, c)
		got := c.Anticipate()
		if runs := got.Anticipated && got.Reached(power.Change{State: steading.StateRunning}); runs != tc.want || !tc.want && got != c {
			t.Errorf("%s: got %+v", name, got.Summary)
		}
		if e.Status.Phase != steading.EnvironmentProvisioning {
			t.Errorf("%s: the cached claim was modified", name)
		}
	}
}
