package tools

import (
	"regexp"
	"strings"

	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

// equivalents maps the advice in status messages and in the client library's errors, which is written for users, to the tools.
var equivalents = []struct {
	advice *regexp.Regexp
	tool   string
}{
	{regexp.MustCompile(`(?:run|see) kubectl steading logs(?: [\w/-]+)?($|[.,;)])`), "call read_logs$1"},
	{regexp.MustCompile(`(?:run|see) kubectl steading why [\w/-]+`), "call list_environments"},
	{regexp.MustCompile(`run kubectl steading (start|stop)(?: [\w/-]+)?($|[.,;)])`), "call ${1}_environment$2"},
	{regexp.MustCompile(`waiting for kubectl steading run(?: to finish)?`), "on hold until you call restart_service, or until your user's one-off command exits"},
}

var kubectlCommand = regexp.MustCompile(`kubectl (steading|annotate|create|delete|edit|exec|get|patch) `)

// describeCause words a cause for a coding agent, which cannot take the actions of a user or an operator.
func describeCause(claim client.Claim, cause *trace.Cause) string {
	text := strings.TrimSuffix(cause.Headline()+": "+cause.Details(), ": ")
	switch {
	case cause.Action == claimstatus.ActionFreeQuota:
		text += ". Call stop_environment for another of your environments, or tell your user"
	case cause.Actor == trace.ActorOperator:
		text += ". Only the platform's operator can fix this, so tell your user"
	}
	return trace.WithoutInternalNames(claim, text)
}

// adaptAdvice replaces the kubectl commands in a message with tools. It assigns a command for which there is no tool to the user.
func adaptAdvice(message string) string {
	for _, e := range equivalents {
		message = e.advice.ReplaceAllString(message, e.tool)
	}
	if at := kubectlCommand.FindStringIndex(message); at != nil && !strings.Contains(strings.ToLower(message[:at[0]]), "your user") {
		return "Pass this on to your user, and do not run kubectl yourself: " + message
	}
	return message
}
