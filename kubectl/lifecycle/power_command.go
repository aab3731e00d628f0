package lifecycle

import (
	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/power"
)

// StopCommand returns the command stop.
func StopCommand(c *caller.Caller) *cobra.Command {
	o := &Power{Writer: change.Writer{Caller: c}, To: power.Change{State: steading.StateStopped}}
	return powerCommand(o, &cobra.Command{
		Use:   "stop [TENANT/]NAME",
		Short: "Scale an environment to zero; it keeps its persistent volumes",
		Example: `  # Stop it, and wait until it is down
  kubectl steading stop web

  # Only print the changed manifest, for git
  kubectl steading stop web --dry-run=client -o yaml`,
	})
}

// StartCommand returns the command start.
func StartCommand(c *caller.Caller) *cobra.Command {
	o := &Power{Writer: change.Writer{Caller: c}, To: power.Change{State: steading.StateRunning}}
	cmd := powerCommand(o, &cobra.Command{
		Use:   "start [TENANT/]NAME",
		Short: "Start an environment that is stopped, idle or outside its hours",
		Example: `  # Start it, and wait until it runs
  kubectl steading start web

  # Keep it running for the evening, whatever its hours say
  kubectl steading start web --for 5h`,
	})
	cmd.Flags().DurationVar(&o.To.Awake, "for", 0, "Keep it running for this long, whatever its hours and idleness say (default 2h, if they have stopped it)")
	return cmd
}

// RestartCommand returns the command restart.
func RestartCommand(c *caller.Caller) *cobra.Command {
	o := &Power{Writer: change.Writer{Caller: c}, To: power.Change{State: steading.StateRunning, Restart: true}}
	cmd := powerCommand(o, &cobra.Command{
		Use:   "restart [[TENANT/]NAME] [SERVICE...]",
		Short: "Restart an environment, or some of its services; it keeps its data",
		Long: `Stop an environment and start it again, with its components. It keeps its data, and gets changed variables.
With services, only they get new pods, and a task among them runs again.

The platform carries the restart out, so it completes even if you do not wait. An environment that is stopped is started.`,
		Example: `  # Restart it, and wait until it runs
  kubectl steading restart web

  # Restart one service
  kubectl steading restart shop worker

  # In the project's folder, run the task migrate again
  kubectl steading restart migrate`,
	})
	cmd.Args = cobra.ArbitraryArgs
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.Streams = cmdline.Streams(cmd)
		return o.Restart(cmd.Context(), args)
	}
	return cmd
}

func powerCommand(o *Power, cmd *cobra.Command) *cobra.Command {
	cmd.Args = cmdline.OneName
	cmd.ValidArgsFunction = o.Caller.CompleteEnvironment
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.Streams = cmdline.Streams(cmd)
		o.Name = args[0]
		return o.Run(cmd.Context())
	}
	cmd.Flags().BoolVar(&o.Force, "force", false, "Change spec.state even if GitOps manages it")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return cmd
}
