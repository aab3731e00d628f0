package trace

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var (
	// containerConditions report on running containers, so their messages can quote the output of a service, a hook or a database client.
	containerConditions = []xpv2.ConditionType{
		steading.ConditionDeployed, steading.ConditionComponentsDeployed, steading.ConditionRestored, steading.ConditionUpdated, steading.ConditionDataKept,
		steading.ConditionBackedUp,
	}
	// reasonsWithoutOutput are the reasons of those conditions whose messages never quote any output.
	reasonsWithoutOutput = []xpv2.ConditionReason{
		steading.ReasonImagePull, steading.ReasonCheckFailing, steading.ReasonQuotaExceeded, steading.ReasonUnschedulable, steading.ReasonValuesUnusable,
		steading.ReasonBundleRefused, steading.ReasonNoDestination, steading.ReasonVolumeUnbound,
	}
	// exitDetail matches the parts of any message that say how a container or a hook has exited.
	exitDetail = regexp.MustCompile(`exit (code|status) \d{1,3}\b|ran out of (its \d+[KMG]i? of )?memory`)
)

// CauseWithoutOutput describes the cause for readers outside the tenant, or returns "" if there is none. If the cause's message could quote
// a container's output, it is replaced by the meaning of the reason, the service's name and the exit code.
func (c *Chain) CauseWithoutOutput() string {
	e, isEnvironment := c.Claim.(*steading.Environment)
	if c.Cause == nil || !isEnvironment {
		return ""
	}
	if rollback := e.Status.Rollback; c.Cause.Reason == string(steading.ReasonRolledBack) && rollback != nil {
		return manual()[c.Cause.Reason].Means + " " + withoutOutput(e, rollback.Reason, rollback.Message, "")
	}
	return withoutOutput(e, c.Cause.Reason, c.Cause.Message, c.Cause.Service())
}

// withoutOutput returns a message if it cannot quote any output, and otherwise a replacement. service is empty if it is not known.
func withoutOutput(e *steading.Environment, reason, message, service string) string {
	entry := manual()[reason]
	aboutContainers := slices.ContainsFunc(entry.Conditions, func(t xpv2.ConditionType) bool { return slices.Contains(containerConditions, t) })
	if len(entry.Conditions) > 0 && !aboutContainers || slices.Contains(reasonsWithoutOutput, xpv2.ConditionReason(reason)) {
		return InUserTerms(e, message)
	}
	for _, s := range e.Spec.Services {
		if service == "" && strings.HasPrefix(message, "service "+s.Name+":") {
			service = s.Name
		}
	}
	text := cmp.Or(manual()[cmp.Or(string(sameRemedy[reason]), reason)].Means, "The environment is not ready.")
	text = strings.ReplaceAll(text, "`", "")
	if service != "" {
		text = "Service " + service + ": " + text
	}
	if detail := exitDetail.FindString(message); detail != "" {
		text += " (" + detail + ")"
	}
	return text
}
