package trace

import (
	"context"
	"slices"
	"strings"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/problem"
)

// A Problem is something that needs attention besides a claim's [Cause]. It does not have to affect the claim's state.
type Problem struct {
	Message string `json:"message"`
	Advice  string `json:"advice,omitempty"`
	// ReplacesMessage is true if the claim's status message reports the same problem in other words, and need not be shown too.
	ReplacesMessage bool `json:"-"`
}

// zombieTimeout is how long Forgejo and Gitea show a job without a runner as running, by default and at most.
const zombieTimeout = 15 * time.Minute

// FindProblems sets c.Problems. It sends requests only for an environment.
func (c *Chain) FindProblems(ctx context.Context, caller *client.Client) {
	c.Problems = c.conditionProblems()
	switch claim := c.Claim.(type) {
	case *steading.RunnerPool:
		for _, reason := range claim.Status.Reasons {
			c.Problems = c.withProblem(c.Problems, Problem{Message: reason})
		}
		for _, e := range c.Events {
			if e.Reason == claimstatus.EventJobNotFailed && time.Since(e.Time) < zombieTimeout {
				c.Problems = c.withProblem(c.Problems, Problem{Message: e.Message})
			}
		}
	case *steading.Environment:
		if failure := client.LastBackupFailure(c.Backups); failure != "" && !client.AwaitsRefresh(claim) {
			advice := "Fix the cause, and take a new backup: kubectl steading backup " + c.Argument()
			c.Problems = append(c.Problems, Problem{Message: "the last backup " + failure, Advice: advice})
		}
		c.Problems = append(c.Problems, c.restoreProblems(ctx, caller, claim)...)
		if client.ExpiresSoon(claim, time.Now()) {
			c.Problems = append(c.Problems, Problem{Message: caller.ExpiryWarning(ctx, claim), ReplacesMessage: announcesOnlyExpiry(claim.Status)})
		}
	}
}

// announcesOnlyExpiry reports whether the status message is the notice of an expiry. During the last day, only the message of a condition
// takes precedence over that notice. The notice of an overdue expiry also explains the new date.
func announcesOnlyExpiry(status steading.EnvironmentStatus) bool {
	ofCondition := slices.ContainsFunc(status.Conditions, func(c xpv2.Condition) bool { return c.Message == status.Message })
	return status.Schedule != nil && status.Schedule.Expiring && !status.Schedule.Overdue && !ofCondition
}

// conditionProblems returns the problems that the conditions report. A deleted claim has none, because its conditions are outdated.
func (c *Chain) conditionProblems() (all []Problem) {
	if c.Claim.GetDeletionTimestamp() != nil {
		return nil
	}
	_, status := summarize(c.Claim)
	for _, condition := range status.Conditions {
		// While no container runs, the ports cannot be checked, and Listening is false without a finding.
		unchecked := condition.Reason == steading.ReasonNotListening && condition.Message == ""
		followsCause := StateOf(condition) == Waiting || claimstatus.Of(condition.Reason).Secondary || unchecked
		if !problem.Indicates(condition) || c.Cause != nil && (followsCause || c.Cause.Reason == string(condition.Reason) && condition.Message == "") {
			continue
		}
		message := condition.Message
		if message == "" {
			message = "the condition " + string(condition.Type) + " has the reason " + string(condition.Reason)
		}
		messages := []string{message}
		if condition.Type == steading.ConditionBackedUp { // It has a line for each problem, and the reason of the first.
			messages = strings.Split(message, "\n")
		}
		all = c.withProblem(all, Problem{Message: messages[0], Advice: adviceFor(&Cause{Reason: string(condition.Reason)}, c.Summary)})
		for _, further := range messages[1:] {
			all = c.withProblem(all, Problem{Message: further})
		}
	}
	return all
}

// withProblem appends a problem, unless the cause or an earlier problem has its message.
func (c *Chain) withProblem(all []Problem, p Problem) []Problem {
	repeats := func(known Problem) bool { return strings.Contains(known.Message, p.Message) }
	if c.Cause != nil && strings.Contains(c.Cause.Message, p.Message) || slices.ContainsFunc(all, repeats) {
		return all
	}
	return append(all, p)
}
