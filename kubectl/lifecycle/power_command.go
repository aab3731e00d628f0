package lifecycle

import (
	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/power"
)

// StopCommand returns the stop command.
func StopCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateStopped}}
	return powerCommand(o, &cobra.Command{
		Use:   "stop [[TENANT/]NAME] [SERVICE...]",
		Short: "Stop an environment, or some of its services; it keeps its persistent volumes",
		Example: `  # Stop it, and wait until it is down
  kubectl steading stop web

  # In the project's folder, stop one service. It keeps its part of the size
  kubectl steading stop worker

  # Only print the changed manifest, for git
  kubectl steading stop web --dry-run=client -o yaml`,
	})
}

// StartCommand returns the start command.
func StartCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateRunning}}
	cmd := powerCommand(o, &cobra.Command{
		Use:   "start [[TENANT/]NAME] [SERVICE...]",
		Short: "Start an environment that is stopped, idle or outside its hours, or some of its services",
		Example: `  # Start it, and wait until it runs
  kubectl steading start web

  # In the project's folder, start one service and those that it depends on
  kubectl steading start worker

  # Keep it running for the evening, whatever its hours say
  kubectl steading start web --for 5h`,
	})
	cmd.Flags().DurationVar(&o.To.Awake, "for", 0, "Keep it running for this long, whatever its hours and idleness say (default 2h, if they have stopped it)")
	cmdline.WaitTimeoutFlag(cmd, &o.WaitTimeout)
	return cmd
}

// RestartCommand returns the restart command.
func RestartCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateRunning, Restart: true}}
	return powerCommand(o, &cobra.Command{
		Use:   "restart [[TENANT/]NAME] [SERVICE...]",
		Short: "Restart an environment, or some of its services; it keeps its persistent volumes",
		Long: `Stop an environment and start it again, with its components. It keeps its persistent volumes, and gets changed variables.
Each container is replaced, so files outside its volumes are lost, such as a package that was installed by hand.
With services, only they get new pods, and a task among them runs again.

The platform carries the restart out, so it completes even if you do not wait. An environment that is stopped is started.`,
		Example: `  # Restart it, and wait until it runs
  kubectl steading restart web

  # Restart one service
  kubectl steading restart shop worker

  # In the project's folder, run the task migrate again
  kubectl steading restart migrate`,
	})
}

func powerCommand(o *Power, cmd *cobra.Command) *cobra.Command {
	cmd.ValidArgsFunction = cmdline.CompleteEnvironment(o.Caller)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.Streams = cmdline.Streams(cmd)
		o.Args = args
		return o.Run(cmd.Context())
	}
	cmd.Flags().BoolVar(&o.Force, "force", false, "Change spec.state even if GitOps manages it")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	o.Files.AddFlags(cmd)
	return cmd
}
