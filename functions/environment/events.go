package environment

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/placement"
	"github.com/steading-dev/steading/functions/environment/release"
	"github.com/steading-dev/steading/functions/environment/schedule"
	"github.com/steading-dev/steading/functions/environment/volumeloss"
)

// events returns the claim's events for the changes since its previous status.
func (c *composition) events() []compose.Event {
	e, before, now := c.env, c.env.Status, c.status
	events := slices.Concat(schedule.Events(e), c.export.Events(), placement.Events(e), volumeloss.Events(e))
	warning := compose.WarningFor(now.Message, c.out.Conditions)
	if warning != nil && warning.Reason == string(steading.ReasonForeignNamespace) && before.Message != now.Message {
		events = append(events, *warning)
	}
	if before.Phase != now.Phase || before.Power != now.Power && before.Power != "" {
		if event, ok := c.phaseEvent(now); ok {
			events = append(events, event)
		}
	}
	return append(events, release.ComponentEvents(e, now.Components)...)
}

// phaseEvent returns the event for entering a phase.
func (c *composition) phaseEvent(now steading.EnvironmentStatus) (compose.Event, bool) {
	e := c.env
	switch now.Phase {
	case steading.EnvironmentRegistered:
		return compose.Event{Reason: "Registered", Message: "the environment is registered; nothing is deployed"}, true
	case steading.EnvironmentProvisioning:
		if release.IsRecovering(e.Release) {
			return compose.Event{Reason: "Recovering", Message: "a container has exited or is no longer ready; waiting for it to become ready again"}, true
		}
		// A change of a deployed environment is reported only by its result, because each event costs Crossplane four requests.
		return compose.Event{Reason: "Provisioning", Message: "deploying version " + c.releases().Version()}, e.Status.Phase != steading.EnvironmentRunning
	case steading.EnvironmentRunning:
		if now.Power == steading.PowerStopped && e.Tenant().WhileStopped == steading.StoppedGiveBack {
			return compose.Event{Reason: "Stopped", Message: "scaled to zero; the environment's CPU and memory no longer count against the quota"}, true
		}
		if now.Power == steading.PowerStopped {
			return compose.Event{Reason: "Stopped", Message: "scaled to zero; the environment still counts against the quota"}, true
		}
		if e.OnMachine() {
			return compose.Event{Reason: "Running", Message: "version " + now.DeployedVersion + " is running on its machine"}, true
		}
		return compose.Event{Reason: "Running", Message: "version " + now.DeployedVersion + " is running in namespace " + now.Namespace}, true
	case steading.EnvironmentFailed:
		return compose.Event{Warning: true, Reason: "Failed", Message: now.Message}, true
	default:
		return compose.Event{}, false
	}
}
