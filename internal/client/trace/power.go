package trace

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/power"
)

// StartFailed returns a predicate that reports whether a start has failed.
func StartFailed(to power.Change) func(*Chain) bool {
	return func(c *Chain) bool {
		e, ok := c.Claim.(*steading.Environment)
		return ok && to.State == steading.StateRunning && c.Failed() && (!to.Restart || !e.AwaitsRestart())
	}
}

// Reached reports whether a stop, start or restart is complete. It does not require the Ready condition, because an environment can stop
// and start while another change to it is rejected.
func (c *Chain) Reached(to power.Change) bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || to.Restart && e.AwaitsRestart() {
		return false
	}
	if e.Status.Phase == steading.EnvironmentPending {
		return to.State == steading.StateStopped
	}
	behind := slices.ContainsFunc(e.Status.Components, func(c steading.ComponentStatus) bool {
		switch c.State {
		case steading.ComponentPending, steading.ComponentRolledBack:
			return false
		case steading.ComponentFailed:
			return to.State == steading.StateRunning
		default:
			return string(c.State) != string(to.State)
		}
	})
	return c.Phase == string(to.State) && c.State != Waiting && !behind
}
