package webui

import (
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
)

// noteOf returns the message of a claim that has no cause. For an environment that its schedule has stopped, it omits the command that
// starts the environment, because the page has a button for that.
func noteOf(claim client.Claim, message string) string {
	if e, ok := claim.(*steading.Environment); ok && power.Asleep(e) && message == e.Status.Schedule.Message {
		message, _, _ = strings.Cut(message, "; ")
	}
	return trace.InUserTerms(claim, message)
}

// A causeView words a [trace.Cause] for a claim's page.
type causeView struct {
	State trace.State
	// Reason is empty during an ordinary wait.
	Reason, Message, Advice string
	// Link replaces the command at the end of Advice. It is nil if the web UI has no page for the cause's action.
	Link *link
}

type link struct{ Path, Label string }

// newCauseView returns nil if the chain has no cause. mayReadLogs is true if the user may open the logs of the environment.
func newCauseView(c *trace.Chain, mayReadLogs bool) *causeView {
	cause := c.Cause
	if cause == nil {
		return nil
	}
	v := &causeView{
		State: cause.State, Reason: cause.Reason, Message: trace.InUserTerms(c.Claim, cause.Headline()), Advice: trace.InUserTerms(c.Claim, cause.Advice),
	}
	if c.State.Urgency() > v.State.Urgency() {
		v.State = c.State
	}
	if cause.IsOrdinaryWait() {
		v.Reason = ""
		if cause.Activity != "" { // The advice for these waits applies only if they persist.
			v.Advice = ""
		}
	}
	switch h := newHint(v.Advice); {
	case cause.Action == claimstatus.ActionFreeQuota:
		v.Advice = "The environment starts by itself when enough quota is free. To free some, stop one of"
		v.Link = &link{environments.Path() + filter{Text: "running", Tenant: c.Tenant}.query(), "the running environments of " + c.Tenant}
	case cause.Log == nil || h.Command == "":
	case mayReadLogs:
		v.Advice = h.Text
		v.Link = &link{logPath(c.Argument(), *cause.Log), logLabel(*cause.Log)}
	default:
		v.Advice = h.Text + " only users with whom the environment is shared can open that log."
	}
	return v
}
