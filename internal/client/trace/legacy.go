package trace

import (
	"slices"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// Earlier platforms report some information only in message text, which later versions also report in status fields. This file parses
// those messages, which cannot change because they are already released. No other file may parse the messages in a claim's status.

// PlanResultOf returns the admission result of a planned environment, or nil until the plan is available.
func PlanResultOf(status steading.EnvironmentStatus) *steading.PlanVerdict {
	if status.PlanVerdict != nil || len(status.Plan) == 0 {
		return status.PlanVerdict
	}
	refusal, refused := strings.CutPrefix(status.Plan[len(status.Plan)-1], "refuse (")
	if !refused {
		return &steading.PlanVerdict{Admitted: true}
	}
	reason, message, _ := strings.Cut(refusal, "): ")
	return &steading.PlanVerdict{Reason: reason, Message: message}
}

// IgnoresPlanFor reports whether the platform is too old to support the annotation [names.AnnotationPlanFor]. Such a platform plans the
// given temporary claim under its own name, instead of under the name of the environment that it represents.
func IgnoresPlanFor(draft *steading.Environment) bool {
	namesDraft := func(step string) bool { return strings.Contains(step, draft.Name) }
	return draft.Status.PlanVerdict == nil && slices.ContainsFunc(draft.Status.Plan, namesDraft)
}

// isStale reports whether an environment's cluster is unreachable. The environment's conditions then keep their last values.
func isStale(status steading.EnvironmentStatus) bool {
	return status.Stale || strings.HasPrefix(status.Message, claimstatus.StalePrefix)
}

// AwaitsRoom reports whether admission's refusal of an environment is temporary. Such a refusal has the same reason as a lasting one.
// Platforms up to v0.9.0 do not set the field.
func AwaitsRoom(status steading.EnvironmentStatus) bool {
	admitted := status.GetCondition(steading.ConditionAdmitted)
	return Fails(admitted) && (status.LastRefusalTemporary || strings.Contains(admitted.Message, claimstatus.AwaitsRoomPhrase))
}

// isRestoring reports whether a restore has paused an environment.
func isRestoring(status steading.EnvironmentStatus) bool {
	const kind = "TenantRestore"
	if status.PausedBy != nil {
		return status.PausedBy.Kind == kind
	}
	return strings.Contains(status.GetCondition(steading.ConditionPaused).Message, kind+" ")
}
