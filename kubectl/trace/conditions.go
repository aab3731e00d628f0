package trace

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// minor lists the conditions that may be false on a working claim.
var minor = []xpv2.ConditionType{
	steading.ConditionExposed, steading.ConditionCertificateReady, steading.ConditionScheduled, steading.ConditionVariablesCurrent,
	steading.ConditionRepositoryCurrent, steading.ConditionGuarded, steading.ConditionBackedUp, steading.ConditionDataKept,
	steading.ConditionListening, steading.ConditionDeletionSaved, steading.ConditionGateReady, steading.ConditionUpdated,
	steading.ConditionVolumesGrown,
}

// losses lists the reasons for a lost volume, which are reported regardless of the claim's state.
var losses = []xpv2.ConditionReason{steading.ReasonVolumeDeleting, steading.ReasonVolumeLost}

// inverted conditions are a problem when they are true.
var inverted = map[xpv2.ConditionType]State{steading.ConditionDeletionBlocked: Broken, steading.ConditionPaused: Waiting}

var classStates = map[claimstatus.Class]State{claimstatus.Failure: Broken, claimstatus.Wait: Waiting, claimstatus.Note: Off}

// StateOf returns the state of a condition. Unless the condition is true, that depends on the class of its reason.
func StateOf(c xpv2.Condition) State {
	holds := c.Status == corev1.ConditionTrue
	switch state, isInverted := inverted[c.Type]; {
	case isInverted && holds:
		return state
	case isInverted:
		return Off
	case holds:
		return Good
	case c.Reason == "": // The condition is not set yet.
		return Waiting
	default:
		return classStates[claimstatus.Of(c.Reason).Plugin]
	}
}

// Fails reports whether a condition is false because of a failure. Unknown conditions do not count: Crossplane marks all conditions as
// unknown while it cannot call the function, as during an upgrade, and that is not the result of a change.
func Fails(c xpv2.Condition) bool { return c.Status == corev1.ConditionFalse && StateOf(c) == Broken }

func breaksClaim(c xpv2.Condition) bool {
	return StateOf(c) == Broken && c.Type != xpv2.TypeReady && !slices.Contains(minor, c.Type)
}

// conditionParts returns the conditions that add information to the phase. The conditions of a deleted claim are outdated, except for
// DeletionBlocked.
func conditionParts(status xpv2.ConditionedStatus, deleted bool) []Part {
	var parts []Part
	for _, c := range status.Conditions {
		state := StateOf(c)
		switch {
		case c.Type == xpv2.TypeReady, c.Type == steading.ConditionObserved, c.Type == xpv2.TypeSynced && state == Good, state == Off && c.Message == "":
		case deleted && c.Type != steading.ConditionDeletionBlocked:
		default:
			parts = append(parts, Part{Kind: KindCondition, Name: string(c.Type), State: state, Reason: string(c.Reason), Message: c.Message})
		}
	}
	return parts
}

var componentStates = map[steading.ComponentState]State{
	steading.ComponentRunning: Good, steading.ComponentStopped: Off, steading.ComponentFailed: Broken, steading.ComponentRolledBack: Broken,
}
