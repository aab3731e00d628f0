package environment

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// findings returns the conditions DataKept and Listening, as far as the claim has them. They do not affect readiness.
func (s *stages) findings() []xpv2.Condition {
	var cs []xpv2.Condition
	seen := s.seen()
	switch {
	case seen.NotKept != "":
		cs = append(cs, compose.False(steading.ConditionDataKept, steading.ReasonNotKept, seen.NotKept))
	case s.env.Status.GetCondition(steading.ConditionDataKept).Reason != "":
		cs = append(cs, compose.True(steading.ConditionDataKept, steading.ReasonKept, ""))
	}
	// Crossplane never removes a condition.
	switch had := s.env.Status.GetCondition(steading.ConditionListening).Reason != ""; {
	case seen.Ports != nil && seen.Ports.OK, had && len(s.runtime().Ports) == 0:
		cs = append(cs, compose.True(steading.ConditionListening, steading.ReasonListening, ""))
	case seen.Ports != nil:
		cs = append(cs, compose.False(steading.ConditionListening, steading.ReasonNotListening, seen.Ports.Message))
	case had:
		cs = append(cs, compose.False(steading.ConditionListening, steading.ReasonNotListening, ""))
	}
	return cs
}
