package chain

import (
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// foldedPoll is how often a folded claim's chain is read. The caller gets the right to watch its pods without a change of the claim.
const foldedPoll = time.Second

// isFolded reports whether a claim is a new environment on the ordinary way to Ready. The condition Deployed then stands for all the
// steps, and the phase, the managed resources and the pods tell how far they are.
func isFolded(claim client.Claim) bool {
	e, ok := claim.(*steading.Environment)
	return ok && e.Status.GetCondition(steading.ConditionAdmitted).Reason == "" &&
		e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRollingOut
}

// unfold names admission as what a folded claim waits for, until it has a place.
func unfold(claim client.Claim, s Summary, conditions []Part) []Part {
	if !isFolded(claim) || s.Phase != string(steading.EnvironmentPending) {
		return conditions
	}
	admitted := Part{Kind: KindCondition, Name: string(steading.ConditionAdmitted), State: Waiting, Reason: string(steading.ReasonPendingDecision), Message: s.Message}
	return append([]Part{admitted}, conditions...)
}

// pollOf returns when to read a claim's chain although nothing that is watched has changed. It is nil for never.
func pollOf(claim client.Claim) <-chan time.Time {
	if !isFolded(claim) {
		return nil
	}
	return time.After(foldedPoll)
}
