package kubectl

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/power"
)

// A powerCommand is stop, start or restart.
type powerCommand struct {
	change
	to    power.Change
	verb  string
	force bool
}

func stopCommand(c *caller.Caller) *cobra.Command {
	o := &powerCommand{change: change{caller: c}, to: power.Change{State: steading.StateStopped}, verb: "stopped"}
	return o.command(&cobra.Command{
		Use:   "stop [TENANT/]NAME",
		Short: "Stop an environment; it keeps its data",
		Example: `  # Stop it, and wait until it is down
  kubectl steading stop web

  # Only print the changed manifest, for git
  kubectl steading stop web --dry-run=client -o yaml`,
	})
}

func startCommand(c *caller.Caller) *cobra.Command {
	o := &powerCommand{change: change{caller: c}, to: power.Change{State: steading.StateRunning}, verb: "started"}
	cmd := o.command(&cobra.Command{
		Use:   "start [TENANT/]NAME",
		Short: "Start an environment that is stopped, idle or outside its hours",
		Example: `  # Start it, and wait until it runs
  kubectl steading start web

  # Keep it running for the evening, whatever its hours say
  kubectl steading start web --for 5h`,
	})
	cmd.Flags().DurationVar(&o.to.Awake, "for", 0, "How long hours and idleness may not stop it (default 2h, if they stop it now)")
	return cmd
}

func restartCommand(c *caller.Caller) *cobra.Command {
	o := &powerCommand{change: change{caller: c}, to: power.Change{State: steading.StateRunning, Restart: true}, verb: "restarted"}
	return o.command(&cobra.Command{
		Use:   "restart [TENANT/]NAME",
		Short: "Stop an environment and start it again; it keeps its data",
		Long: `Stop an environment and start it again, with its components. It keeps its data, and gets changed variables.

The platform carries the restart out, so it completes even if you do not wait. An environment that is stopped is started.`,
		Example: `  # Restart it, and wait until it runs
  kubectl steading restart web`,
	})
}

func (o *powerCommand) command(cmd *cobra.Command) *cobra.Command {
	cmd.Args, cmd.ValidArgsFunction, cmd.RunE = oneName, o.caller.CompleteEnvironment, o.run
	cmd.Flags().BoolVar(&o.force, "force", false, "Change spec.state even where git sets it")
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *powerCommand) run(cmd *cobra.Command, args []string) error {
	if o.to.Awake < 0 {
		return usageError(cmd, "--for cannot be negative")
	}
	e, err := o.caller.Environment(cmd.Context(), args[0])
	if err != nil {
		return err
	}
	if err := o.check(e); err != nil {
		return fmt.Errorf("cannot %s %s: %w", cmd.Name(), args[0], err)
	}
	patch := o.to.Edit(e)
	if until := patch.Metadata.Annotations.AwakeUntil; until != "" {
		say(cmd.ErrOrStderr(), "Hours and idleness apply again from "+until)
	}
	changed := patch != power.Patch{}
	if changed && o.dryRun != dryRunClient {
		if err := o.caller.Patch(cmd.Context(), o.ref(e), patch); err != nil {
			return err
		}
	}
	if err := o.await(cmd, e, o.to.Reached, o.to.Failed(e, patch)); err != nil {
		return err
	}
	if !changed {
		return o.report(cmd, e, "unchanged")
	}
	return o.report(cmd, e, o.verb)
}

func (o *powerCommand) check(e *steading.Environment) error {
	switch err := o.to.Check(e); {
	case !errors.Is(err, power.ErrGit):
		return err
	case o.force, o.dryRun != dryRunNone:
		return nil
	default:
		return fmt.Errorf("%w. Commit this, or pass --force:\n\n spec:\n-  state: %s\n+  state: %s", err, e.Spec.State, o.to.State)
	}
}
