// Package claimstatus classifies the reasons of conditions, and returns the current phase of a claim. The function, the plugin and
// the metrics share it, so that they agree. docs/reference/status.md describes the model.
package claimstatus

import (
	"cmp"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Class is the severity of a condition that is not true.
type Class int

// The classes of reasons.
const (
	Failure Class = iota // A user or an operator must act.
	Wait                 // The condition becomes true by itself.
	Note                 // The condition is intended or harmless.
)

// A Reason is the classification of a reason in docs/reasons.yaml.
type Reason struct {
	// Function and Plugin are the reason's class in the composition function and in the kubectl plugin. They differ only if
	// docs/reasons.yaml names an exception.
	Function, Plugin Class
	// Routine is true if the reason can occur during the normal start of any new environment.
	Routine bool
	// Secondary is true if the reason only points to another condition.
	Secondary bool
}

// Of returns the classification of a reason. An unknown reason, for example from a newer platform, is a failure.
func Of(reason xpv2.ConditionReason) Reason { return reasons[reason] }

// minor lists the conditions that may be false while a claim still works.
var minor = []xpv2.ConditionType{
	steading.ConditionExposed, steading.ConditionCertificateReady, steading.ConditionScheduled, steading.ConditionVariablesCurrent,
	steading.ConditionRepositoryCurrent, steading.ConditionGuarded, steading.ConditionBackedUp, steading.ConditionDataKept,
	steading.ConditionListening, steading.ConditionDeletionSaved, steading.ConditionGateReady, steading.ConditionUpdated,
	steading.ConditionVolumesGrown, steading.ConditionVolumesHealthy, steading.ConditionCredentialCurrent, steading.ConditionNotified,
}

// IsMinor reports whether a condition may be false while a claim still works.
func IsMinor(t xpv2.ConditionType) bool { return slices.Contains(minor, t) }

// Phase returns the current phase of a claim of any kind, given the phase in its status. The status has no phase before the first
// reconcile, and an outdated one until a provider reports on the claim's deletion.
func Phase[P ~string](claim metav1.Object, reported P) P {
	if claim.GetDeletionTimestamp() != nil && reported != P(steading.EnvironmentDeletionBlocked) {
		return P(steading.EnvironmentDeleting)
	}
	return cmp.Or(reported, P(steading.EnvironmentPending))
}
