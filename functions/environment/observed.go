package environment

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/release"
)

// observedCondition returns the condition Observed, which states that the status reflects the current spec. If a failure is reported or
// still possible, it may belong to an earlier spec. In that case, observedCondition returns no condition until the children have reported
// on the current spec, and Crossplane keeps the previous condition.
func observedCondition(e *observed.Environment, out compose.Output) ([]xpv2.Condition, error) {
	if mayHaveFailed(e) || mayStillFail(e) {
		if answered, err := e.HaveReported(out, decidingChildren(e)...); err != nil || !answered {
			return nil, err
		}
	}
	spec, _, err := unstructured.NestedMap(e.Input.Composite.Object, "spec")
	return []xpv2.Condition{compose.True(steading.ConditionObserved, steading.ReasonCurrent, steading.ObservedMessage(spec, e.Annotations))}, err
}

// mayHaveFailed reports whether admission, a Release or the Workload reports anything other than normal progress.
func mayHaveFailed(e *observed.Environment) bool {
	return e.Refusal() != nil || e.Workload != nil && e.Workload.Failed() || slices.ContainsFunc(e.Releases(), func(r *runtimev1.Release) bool {
		reason := r.Status.AtProvider.Reason
		return reason != "" && !observed.InProgress(reason) && reason != string(steading.ReasonWaitingForBoundary)
	})
}

// mayStillFail reports whether the rollout of an already observed spec is unfinished, and so could still fail. A rollout whose container
// crashes appears unfinished again at each restart of the container.
func mayStillFail(e *observed.Environment) bool {
	r := e.Release
	return r != nil && (r.Status.AtProvider.Reason == string(steading.ReasonRollingOut) || release.RollsOutSilently(r)) && e.Had(steading.ConditionObserved)
}

// decidingChildren returns the names of the children that can reject or fail a change.
func decidingChildren(e *observed.Environment) []string {
	all := []string{observed.ChildPlacement, observed.ChildRelease, observed.ChildWorkload}
	for name := range e.Components {
		all = append(all, observed.ChildOf(name))
	}
	return all
}
