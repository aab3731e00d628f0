package lifecycle

import (
	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
)

// StopCommand returns the stop command.
func StopCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateStopped}}
	return powerCommand(o, &cobra.Command{
		Use:   "stop [[TENANT/]NAME] [SERVICE...]",
		Short: "Stop an environment, or some of its services; persistent volumes are kept",
		Example: `  # Stop an environment, and wait until it has stopped
  kubectl steading stop web

  # In the project directory, stop one service. Its resources stay reserved
  kubectl steading stop worker

  # Only print the changed manifest, to commit it to git
  kubectl steading stop web --dry-run=client -o yaml`,
	})
}

// StartCommand returns the start command.
func StartCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateRunning}}
	cmd := powerCommand(o, &cobra.Command{
		Use:   "start [[TENANT/]NAME] [SERVICE...]",
		Short: "Start an environment that is stopped, idle or outside its working hours, or some of its services",
		Example: `  # Start an environment, and wait until it is running
  kubectl steading start web

  # In the project directory, start one service and its dependencies
  kubectl steading start worker

  # Keep an environment running for five hours, regardless of its working hours
  kubectl steading start web --for 5h`,
	})
	cmd.Flags().DurationVar(&o.To.Awake, "for", 0, "Keep the environment running for this long, ignoring its working hours and idle timeout (default 2h, if they have stopped it)")
	cmdline.WaitTimeoutFlag(cmd, &o.WaitTimeout)
	return cmd
}

// RestartCommand returns the restart command.
func RestartCommand(c *client.Client) *cobra.Command {
	o := &Power{Writer: applyenv.Writer{Caller: c}, To: power.Change{State: steading.StateRunning, Restart: true}}
	return powerCommand(o, &cobra.Command{
		Use:   "restart [[TENANT/]NAME] [SERVICE...]",
		Short: "Restart an environment, or some of its services; persistent volumes are kept",
		Long: `Stop an environment and start it again, with its components. Persistent volumes are kept, and changed variables take effect.
Each container is replaced, so files outside its volumes are lost, such as a package that was installed by hand.
If you name services, only those services get new pods, and any one-off task among them runs again.

The platform performs the restart, so it completes even if you do not wait. An environment that is stopped is started.`,
		Example: `  # Restart an environment, and wait until it is running
  kubectl steading restart web

  # Restart one service
  kubectl steading restart shop worker

  # In the project directory, run the task migrate again
  kubectl steading restart migrate`,
	})
}

func powerCommand(o *Power, cmd *cobra.Command) *cobra.Command {
	cmd.ValidArgsFunction = cmdline.CompleteEnvironment(o.Caller)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		o.Streams = cmdline.Streams(cmd)
		o.Args = args
		o.UntilListening = true
		return o.Run(cmd.Context())
	}
	cmd.Flags().BoolVar(&o.Force, "force", false, "Change spec.state even if GitOps manages it")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	o.Files.AddFlags(cmd)
	return cmd
}
