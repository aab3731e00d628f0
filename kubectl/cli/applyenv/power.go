package applyenv

import (
	"context"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/settling"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// slowStop is how long to wait for a service to stop before printing a hint.
const slowStop = time.Minute

// Switch starts or stops individual services and applies the environment's power change, subject to --dry-run and --wait. It reports
// whether there was anything to change.
func (w *Writer) Switch(ctx context.Context, e *steading.Environment, to power.Change, switches power.Switches) (changed bool, _ error) {
	patch, err := w.Caller.SetPower(ctx, e, client.PowerOptions{To: to, Services: switches, DryRun: w.DryRun})
	if until := patch.Metadata.Annotations.AwakeUntil; until != "" {
		terminal.Say(w.Err, "Working hours and the idle timeout apply again from "+until)
	}
	if err != nil {
		return false, err
	}
	reached := func(c *trace.Chain) bool { return c.Reached(to) && holds(c, switches.Reached) }
	failed := trace.StartFailed(to)
	if len(switches) > 0 && patch == (power.Patch{}) { // Only services change, so ignore the failures of other services.
		reached = func(c *trace.Chain) bool { return holds(c, switches.Reached) && !holds(c, settling.Is) }
		failed = func(c *trace.Chain) bool { return holds(c, switches.Failed) }
	}
	return len(switches) > 0 || patch != power.Patch{}, w.Await(ctx, e, reached, failed)
}

// Stop stops the named services and waits until their pods are gone, subject to --dry-run and --wait. It reports whether any of them was
// running. If timeout is set, it is how many seconds the services may take to exit.
func (w *Writer) Stop(ctx context.Context, e *steading.Environment, services []string, timeout *int) (changed bool, _ error) {
	switches := power.Stopping(e, services)
	o := client.PowerOptions{To: power.Change{StopTimeout: timeout}, Services: switches, DryRun: w.DryRun}
	if err := w.Caller.SwitchServices(ctx, e, o); err != nil {
		return false, err
	}
	slow := time.AfterFunc(slowStop, func() {
		terminal.Say(w.Err, "Still waiting: run kubectl steading why to see the cause.")
	})
	defer slow.Stop()
	reached := func(c *trace.Chain) bool { return holds(c, switches.Reached) }
	return len(switches) > 0, w.Await(ctx, e, reached, func(*trace.Chain) bool { return false })
}

func holds(c *trace.Chain, test func(*steading.Environment) bool) bool {
	e, ok := c.Claim.(*steading.Environment)
	return ok && test(e)
}
