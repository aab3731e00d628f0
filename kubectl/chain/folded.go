package chain

import (
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// foldedPoll is the polling interval for a claim for which [isFolded] is true. Polling is needed because the caller gains permission to
// watch the pods without any change to the claim.
const foldedPoll = time.Second

// isFolded reports whether a claim is a new environment that is progressing normally toward Ready. The condition Deployed then summarizes
// all steps, and the phase, the managed resources and the pods show the progress.
func isFolded(claim client.Claim) bool {
	e, ok := claim.(*steading.Environment)
	return ok && e.Status.GetCondition(steading.ConditionAdmitted).Reason == "" &&
		e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRollingOut
}

// unfold prepends a waiting Admitted condition if [isFolded] is true for the claim and the claim has not been placed yet.
func unfold(claim client.Claim, s Summary, conditions []Part) []Part {
	if !isFolded(claim) || s.Phase != string(steading.EnvironmentPending) {
		return conditions
	}
	admitted := Part{Kind: KindCondition, Name: string(steading.ConditionAdmitted), State: Waiting, Reason: string(steading.ReasonPendingDecision), Message: s.Message}
	return append([]Part{admitted}, conditions...)
}

// pollOf returns a channel that fires when the chain should be reread even without a watch event. It returns nil if no polling is needed.
func pollOf(claim client.Claim) <-chan time.Time {
	if !isFolded(claim) {
		return nil
	}
	return time.After(foldedPoll)
}
