package context

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/compose/composetest"
)

func TestAnExpiringCredentialWarnsUntilItIsReplaced(t *testing.T) {
	before := steading.ContextStatus{Phase: steading.ContextRunning}
	for _, step := range []struct {
		warning string
		reason  xpv2.ConditionReason
	}{{"", ""}, {"the token is valid only until tomorrow", steading.ReasonCredentialExpiring}, {"", steading.ReasonCurrent}} {
		out, err := Compose(composetest.Observed(t, Compose, saidBefore(t, "tenant-acme", false, before), cluster, func(c *runtimev1.Cluster) {
			c.SetConditions(xpv2.Available(), xpv2.ReconcileSuccess())
			c.Status.AtProvider = runtimev1.ClusterObservation{Reachable: true, Guarded: true, Version: "v1.35.4", CredentialWarning: step.warning}
		}))
		if err != nil {
			t.Fatal(err)
		}
		before = *out.Status.(*steading.ContextStatus) //nolint:forcetypeassert // A test.
		before.SetConditions(out.Conditions...)
		if got := before.GetCondition(steading.ConditionCredentialCurrent); got.Reason != step.reason || before.Message != step.warning || !out.Ready {
			t.Errorf("with the warning %q: got %+v, message %q, ready %t", step.warning, got, before.Message, out.Ready)
		}
		want := compose.Event{Warning: true, Reason: string(step.reason), Message: step.warning}
		if step.warning != "" && (len(out.Events) != 1 || out.Events[0] != want) {
			t.Errorf("got the events %+v", out.Events)
		}
	}
}
