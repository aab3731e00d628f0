package trace

import (
	"cmp"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// maxOrdinaryWait is how long a claim may wait before it needs attention.
const maxOrdinaryWait = 15 * time.Minute

// delayedDeletion begins the message of a deletion that waits for something that the user has started. No condition has that message.
const delayedDeletion = "the deletion waits for "

// waitsByReason describes the waits whose messages name internal objects.
var waitsByReason = map[xpv2.ConditionReason]string{
	steading.ReasonPendingDecision:     "waiting for the platform to process it",
	steading.ReasonRestoring:           "copying the data from a backup, which may have to finish first",
	steading.ReasonExporting:           "taking a backup before data is deleted",
	steading.ReasonHeld:                "paused for a backup or a restore",
	steading.ReasonExposing:            "setting up the URLs",
	steading.ReasonIssuing:             "waiting for the certificate of the URLs",
	steading.ReasonEgressProxyStarting: "applying the allowlist of hosts",
}

// waitsByPhase describes the waits that no condition explains.
var waitsByPhase = map[string]string{
	string(steading.EnvironmentPending):      waitsByReason[steading.ReasonPendingDecision],
	string(steading.EnvironmentProvisioning): "setting up",
	string(steading.EnvironmentDeleting):     "the deletion is in progress",
	Stopping:                                 "stopping the containers",
	Starting:                                 "starting the containers",
}

// activityOf returns the value of [Cause.Activity].
func activityOf(cause *Cause, s Summary) string {
	switch activity := waitsByReason[xpv2.ConditionReason(cause.Reason)]; {
	case cause.State != Waiting, strings.HasPrefix(cause.Message, delayedDeletion):
		return ""
	case cause.Unspecific:
		return cmp.Or(activity, waitsByPhase[s.Phase], "applying changes")
	default:
		return activity
	}
}

// IsOrdinaryWait reports whether the claim is waiting for something that is expected to finish by itself, and is not overdue.
func (c *Cause) IsOrdinaryWait() bool {
	overdue := !c.Since.IsZero() && time.Since(c.Since) > maxOrdinaryWait
	return c.State == Waiting && c.Action == claimstatus.ActionWait && !overdue
}

// Headline returns the sentence that states the cause. That is the activity during an ordinary wait, and otherwise the platform's message.
func (c *Cause) Headline() string {
	if c.Activity != "" && (c.Unspecific || c.IsOrdinaryWait()) {
		return c.Activity
	}
	return c.Message
}

// Details returns the platform's message if it adds to the headline, and otherwise "".
func (c *Cause) Details() string {
	if c.Message == c.Headline() || c.Message == stillReconciling {
		return ""
	}
	return c.Message
}
