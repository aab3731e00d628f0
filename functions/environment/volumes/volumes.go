// Package volumes keeps an environment from starting on an empty volume, and tells what has become of its volumes.
//
// Each Release records its own volumes, and deploys nothing but a stop while one is not intact. This package asks for that stop, and
// passes on that the loss is accepted.
package volumes

import (
	"maps"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Accepted returns a Release's loss if the claim's annotation lists it, and "" otherwise. The Release may be nil.
func Accepted(e *observed.Environment, r *runtimev1.Release) string {
	if r == nil {
		return ""
	}
	loss := r.Status.AtProvider.Volumes.GetLoss()
	if slices.Contains(strings.Split(e.Annotations[names.AnnotationAcceptLoss], ","), loss) {
		return loss
	}
	return ""
}

// Stops reports whether the environment has to stay stopped: a volume is lost, or one that is being deleted was given up.
func Stops(e *observed.Environment) bool {
	return slices.ContainsFunc(releases(e), func(r *runtimev1.Release) bool {
		return len(r.Status.AtProvider.Volumes.Lost()) > 0 || Accepted(e, r) != ""
	})
}

// Power returns the power state of a Release, which may be nil. Another volume's loss never stops the pods that hold the last copy
// of a volume that is being deleted.
func Power(e *observed.Environment, r *runtimev1.Release, wanted steading.Power) steading.Power {
	holds := r != nil && len(r.Status.AtProvider.Volumes.Deleting()) > 0 && Accepted(e, r) == ""
	if Stops(e) && !holds {
		return steading.PowerStopped
	}
	return wanted
}

// Phase is that of an environment that should run, and that [Stops] keeps stopped.
func Phase(e *observed.Environment) steading.EnvironmentPhase {
	if len(unaccepted(e)) > 0 {
		return steading.EnvironmentFailed
	}
	return steading.EnvironmentProvisioning
}

// Deployed is the condition of an environment that should run, and that [Stops] keeps stopped.
func Deployed(e *observed.Environment) xpv2.Condition {
	if reason, message := Problem(e); message != "" {
		return compose.False(steading.ConditionDeployed, reason, message)
	}
	return compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, "starting with empty volumes")
}

// Conditions adds those of the volumes to an environment's others. A loss takes the place of whatever else DataKept says.
func Conditions(e *observed.Environment, others []xpv2.Condition) []xpv2.Condition {
	if reason, message := Problem(e); message != "" {
		others = slices.DeleteFunc(others, func(c xpv2.Condition) bool { return c.Type == steading.ConditionDataKept })
		others = append(others, compose.False(steading.ConditionDataKept, reason, message))
	}
	reason, message := notGrown(e)
	return append(others, e.Note(steading.ConditionVolumesGrown, reason, message)...)
}

// Events warns of a volume when it begins to be deleted, and when it is lost.
func Events(e *observed.Environment) []compose.Event {
	reason, message := Problem(e)
	if message == "" || e.Status.GetCondition(steading.ConditionDataKept).Reason == reason {
		return nil
	}
	return []compose.Event{{Warning: true, Reason: string(reason), Message: message}}
}

// releases returns the runtime's Release and then those of the claim's components, by name. A removed component has no loss.
func releases(e *observed.Environment) (all []*runtimev1.Release) {
	if e.Release != nil {
		all = append(all, e.Release)
	}
	for _, name := range slices.Sorted(maps.Keys(e.Components)) {
		if e.ClaimsComponent(name) {
			all = append(all, e.Components[name])
		}
	}
	return all
}

// unaccepted returns the Releases whose loss waits for a person.
func unaccepted(e *observed.Environment) []*runtimev1.Release {
	return slices.DeleteFunc(releases(e), func(r *runtimev1.Release) bool { return r.Status.AtProvider.Volumes.GetLoss() == Accepted(e, r) })
}
