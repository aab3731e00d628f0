package trace

import (
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
)

// blameOutage makes the outage of an environment's context the cause, because the environment's conditions are outdated during an outage.
// The cause is a wait, and not a failure, because the environment may still be running. A rejection by admission remains the cause.
// It reports whether it has set the cause.
func (c *Chain) blameOutage() bool {
	e, isEnvironment := c.Claim.(*steading.Environment)
	if !isEnvironment || client.OutageOf(e) == nil || c.Refused() {
		return false
	}
	outage, on := client.OutageOf(e), e.Status.Context.Name
	root := c.Root
	root.Parts = nil
	context := Summary{Kind: steading.ContextKind, Tenant: c.Tenant, Name: on}
	advice := fmt.Sprintf("The environment may still be running. An owner can check the cluster with kubectl steading why %s, "+
		"and repeat context add if the cluster has a new URL (--server) or needs a new token.", context.Argument())
	if b, err := client.NewestOf(c.Backups, e); err == nil {
		advice += fmt.Sprintf(" To work elsewhere with %s: %s", b, client.RescueCommand(e, b.Export))
	}
	c.Cause = &Cause{
		State: Waiting, Reason: outage.Reason, Message: client.Outage(e).Error(), Advice: advice, Since: outage.Since.Time,
		Action: claimstatus.ActionFollowAdvice, Actor: ActorUser,
		Path: []Part{root, {Kind: steading.ContextKind, Namespace: e.Namespace, Name: on, State: Broken, Reason: outage.Reason}},
	}
	return true
}
