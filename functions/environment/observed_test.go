package environment_test

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestEarlierRefusalIsNotReportedForANewSpec(t *testing.T) {
	l := begin(t, steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1", State: steading.StateRunning})
	refuse := func(p *runtimev1.Placement) {
		p.Status.AtProvider.Refusal = &runtimev1.Refusal{Reason: "QuotaExceeded", Message: "too much"}
		p.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(p.Generation))
	}
	edit(t, l.in, placement, refuse)
	first := condition(l.run().out, steading.ConditionObserved).Message
	if err := unstructured.SetNestedField(l.in.Composite.Object, "2", "spec", "version"); err != nil || first == "" {
		t.Fatalf("%v; the refusal is about %q", err, first)
	}
	changed := condition(l.run().out, steading.ConditionObserved).Message
	l.in.Children[placement].SetGeneration(9)
	undecided := condition(l.run().out, steading.ConditionObserved).Message
	edit(t, l.in, placement, refuse)
	decided := condition(l.run().out, steading.ConditionObserved).Message
	if changed+undecided != "" || decided == "" || decided == first {
		t.Errorf("got %q, %q, %q and %q, want only the first and another last", first, changed, undecided, decided)
	}
}

// After a correction of the spec, the earlier version could crash again before the provider sees the correction. The status must not report
// that crash as a failure of the correction.
func TestCrashOfThePreviousSpecIsNotReportedForTheCorrectedSpec(t *testing.T) {
	l := provisioned(t)
	rollOut := func(r *runtimev1.Release) {
		r.Status.AtProvider.State, r.Status.AtProvider.Reason = runtimev1.ReleaseRollingOut, string(steading.ReasonRollingOut)
		r.SetConditions(xpv2.Unavailable().WithObservedGeneration(r.Generation))
	}
	earlier, spec := l.status(), running()
	earlier.SetConditions(condition(l.out, steading.ConditionObserved))
	spec.Version = "1.4.3"
	observe := func() string {
		l.in.Composite = composite(t, spec, earlier)
		return condition(l.run().out, steading.ConditionObserved).Message
	}
	edit(t, l.in, release, rollOut)
	undecided := observe()
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		grant(p)
		p.SetConditions(xpv2.ReconcileSuccess().WithObservedGeneration(p.Generation))
	})
	decided := observe()
	edit(t, l.in, release, rollOut)
	if answered := observe(); undecided+decided != "" || answered == "" {
		t.Errorf("got %q, %q and %q, want only the last", undecided, decided, answered)
	}
}
