// Package volumeloss prevents an environment from starting with an empty volume after a loss, and reports the state of its volumes.
//
// Each Release records its own volumes, and deploys only a stop while any of them is not intact. This package requests that stop, and
// passes the user's acceptance of the loss to the Release.
package volumeloss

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

// Accepted returns the identifier of a Release's volume loss if the annotation steading.dev/accept-loss lists it, and "" otherwise. The
// Release may be nil.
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

// Stops reports whether the environment must stay stopped. This is the case if a volume is lost, or if a user has accepted the loss of a
// volume that is being deleted.
func Stops(e *observed.Environment) bool {
	return slices.ContainsFunc(releases(e), func(r *runtimev1.Release) bool {
		return len(r.Status.AtProvider.Volumes.Lost()) > 0 || Accepted(e, r) != ""
	})
}

// Power returns the power state that Release r should have: Stopped if [Stops] is true, and the wanted state otherwise. r may be nil. If r
// has a volume that is being deleted and whose loss is not accepted, Power always returns the wanted state, because the Release's pods
// hold the last copy of that data.
func Power(e *observed.Environment, r *runtimev1.Release, wanted steading.Power) steading.Power {
	holds := r != nil && len(r.Status.AtProvider.Volumes.Deleting()) > 0 && Accepted(e, r) == ""
	if Stops(e) && !holds {
		return steading.PowerStopped
	}
	return wanted
}

// Phase returns the phase of an environment that should run, but for which [Stops] is true.
func Phase(e *observed.Environment) steading.EnvironmentPhase {
	if len(unaccepted(e)) > 0 {
		return steading.EnvironmentFailed
	}
	return steading.EnvironmentProvisioning
}

// Deployed returns the condition Deployed of an environment that should run, but for which [Stops] is true.
func Deployed(e *observed.Environment) xpv2.Condition {
	if reason, message := Problem(e); message != "" {
		return compose.False(steading.ConditionDeployed, reason, message)
	}
	return compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, "starting with empty volumes")
}

// Conditions adds the volumes' conditions to an environment's other conditions. The loss of a volume replaces any other DataKept condition.
// The loss of keys replaces any other except that of an unfinished restore.
func Conditions(e *observed.Environment, others []xpv2.Condition) []xpv2.Condition {
	reason, message := Problem(e)
	if message == "" && !slices.ContainsFunc(others, func(c xpv2.Condition) bool { return c.Reason == steading.ReasonRestoreUnfinished }) {
		reason, message = steading.ReasonKeysLost, lostKeys(e)
	}
	if message != "" {
		others = slices.DeleteFunc(others, func(c xpv2.Condition) bool { return c.Type == steading.ConditionDataKept })
		others = append(others, compose.False(steading.ConditionDataKept, reason, message))
	}
	reason, message = notGrown(e)
	others = append(others, e.ProblemCondition(steading.ConditionVolumesGrown, reason, message)...)
	reason, message = faults(e)
	return append(others, e.ProblemCondition(steading.ConditionVolumesHealthy, reason, message)...)
}

// Events returns a warning event when a volume begins to be deleted, and when it is lost.
func Events(e *observed.Environment) []compose.Event {
	reason, message := Problem(e)
	if message == "" || e.Status.GetCondition(steading.ConditionDataKept).Reason == reason {
		return nil
	}
	return []compose.Event{{Warning: true, Reason: string(reason), Message: message}}
}

// releases returns the runtime's Release, followed by those of the claim's components in order of name. Removed components are omitted,
// because their volumes do not count as lost.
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

// unaccepted returns the Releases with a loss that no user has accepted yet.
func unaccepted(e *observed.Environment) []*runtimev1.Release {
	return slices.DeleteFunc(releases(e), func(r *runtimev1.Release) bool { return r.Status.AtProvider.Volumes.GetLoss() == Accepted(e, r) })
}
