package change

import (
	"context"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// slowStop is how long a service may take to stop before people are told what else could be the cause.
const slowStop = time.Minute

// Switch switches the services and makes the change, as far as the flags allow, and waits for both. It reports whether there was
// anything to do.
func (w *Writer) Switch(ctx context.Context, e *steading.Environment, to power.Change, switches power.Switches) (changed bool, _ error) {
	if err := w.setSwitches(ctx, e, switches); err != nil { // First, so that a service which is to stay stopped never starts.
		return false, err
	}
	patch := to.Edit(e)
	if until := patch.Metadata.Annotations.AwakeUntil; until != "" {
		terminal.Say(w.Err, "Hours and idleness apply again from "+until)
	}
	if patch != (power.Patch{}) && w.DryRun != DryRunClient {
		if err := w.Caller.Patch(ctx, w.Ref(e), patch); err != nil {
			return false, err
		}
	}
	reached := func(c *chain.Chain) bool { return to.Reached(c) && holds(c, switches.Reached) }
	failed := to.Failed(e, patch)
	if len(switches) > 0 && patch == (power.Patch{}) { // Another service's failure is no failure of this command.
		reached = func(c *chain.Chain) bool { return holds(c, switches.Reached) }
		failed = func(c *chain.Chain) bool { return holds(c, switches.Failed) }
	}
	return len(switches) > 0 || patch != power.Patch{}, w.Await(ctx, e, reached, failed)
}

// Stop stops services, as far as the flags allow, and waits until their pods are gone. It reports whether any was running.
func (w *Writer) Stop(ctx context.Context, e *steading.Environment, services []string) (changed bool, _ error) {
	switches := power.Stopping(e, services)
	if err := w.setSwitches(ctx, e, switches); err != nil {
		return false, err
	}
	slow := time.AfterFunc(slowStop, func() {
		terminal.Say(w.Err, "Still waiting: kubectl steading why says for what. Only a platform older than v0.5.0 never stops a single service.")
	})
	defer slow.Stop()
	reached := func(c *chain.Chain) bool { return holds(c, switches.Reached) }
	return len(switches) > 0, w.Await(ctx, e, reached, func(*chain.Chain) bool { return false })
}

// setSwitches patches the claim. After a rollback it refuses, since any new request deploys the failed change again.
func (w *Writer) setSwitches(ctx context.Context, e *steading.Environment, s power.Switches) error {
	if len(s) == 0 {
		return nil
	}
	if err := power.CheckRollback(e); err != nil && e.Spec.State == steading.StateRunning {
		return err
	}
	patch := s.Edit(e)
	if w.DryRun == DryRunClient {
		return nil
	}
	return w.Caller.Patch(ctx, w.Ref(e), patch)
}

func holds(c *chain.Chain, test func(*steading.Environment) bool) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && test(e)
}
