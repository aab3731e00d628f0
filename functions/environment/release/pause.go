package release

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/origin"
)

// Pause returns why a backup or a restore has paused the environment, or "". It ignores the pause for the initial restore from spec.from,
// which ends a moment after that restore.
func Pause(e *observed.Environment) string {
	if e.Release == nil || origin.AwaitsData(e) || isPausedByOrigin(e.Release) {
		return ""
	}
	return e.Release.Status.AtProvider.Paused
}

func isPausedByOrigin(r *runtimev1.Release) bool {
	by := r.Status.AtProvider.PausedBy
	return by != nil && by.Kind == backupv1.OriginKind
}

// Paused returns the condition Paused. It returns no condition for a claim that was never paused.
func Paused(e *observed.Environment) []xpv2.Condition {
	switch why := Pause(e); {
	case why != "":
		return []xpv2.Condition{compose.True(steading.ConditionPaused, steading.ReasonHeld, why)}
	case e.Had(steading.ConditionPaused):
		return []xpv2.Condition{compose.False(steading.ConditionPaused, steading.ReasonResumed, "")}
	default:
		return nil
	}
}
