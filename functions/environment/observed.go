package environment

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// observedCondition says that the status is about the present spec. While a failure, now or soon, may be that of an earlier spec, it
// returns nothing, and Crossplane keeps the earlier condition.
func (s *stages) observedCondition(out compose.Output) ([]xpv2.Condition, error) {
	if s.mayHaveFailed() || s.mayStillFail() {
		for _, name := range s.deciders() {
			if answered, err := compose.Answered(s.in, name, out.Children[name].Object); err != nil || !answered {
				return nil, err
			}
		}
	}
	spec, _, err := unstructured.NestedMap(s.in.Composite.Object, "spec")
	return []xpv2.Condition{compose.True(steading.ConditionObserved, steading.ReasonCurrent, steading.ObservedMessage(spec, s.env.Annotations))}, err
}

// mayHaveFailed reports whether admission, a release or the workload reports more than progress.
func (s *stages) mayHaveFailed() bool {
	failed := s.refusal() != nil || s.workload != nil && s.workload.Failed()
	reasons := []string{}
	if s.release != nil {
		reasons = append(reasons, s.release.Status.AtProvider.Reason)
	}
	for _, r := range s.components {
		if r != nil {
			reasons = append(reasons, r.Status.AtProvider.Reason)
		}
	}
	for _, reason := range reasons {
		failed = failed || reason != "" && !inProgress[reason] && reason != string(steading.ReasonWaitingForBoundary)
	}
	return failed
}

// mayStillFail reports whether the rollout of a spec that was observed is unfinished. One that crashes looks so at each restart.
func (s *stages) mayStillFail() bool {
	return s.release != nil && s.release.Status.AtProvider.Reason == string(steading.ReasonRollingOut) &&
		s.env.Status.GetCondition(steading.ConditionObserved).Reason != ""
}

// deciders are the names of the children that can refuse or fail a change.
func (s *stages) deciders() []string {
	all := []string{placement, release, workload}
	for name := range s.components {
		all = append(all, childOf(name))
	}
	return all
}
