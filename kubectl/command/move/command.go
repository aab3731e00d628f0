package move

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
)

// Command returns the move command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Caller: c}
	cmd := &cobra.Command{
		Use:   "move [[TENANT/]NAME] --on CONTEXT",
		Short: "Move an environment to another cluster, with its data",
		Long: `Move an environment to another cluster, with its data, Secrets and users. Its URLs change.

After the checks, the environment is stopped, backed up, deleted, and created again. If the move is interrupted, run the command again.`,
		Example: `  kubectl steading move web --on office`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return terminal.UsageError("give one name, as NAME or TENANT/NAME")
			}
			return nil
		},
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().StringVar(&o.On, "on", "", "The context to move to; \"platform\" is the platform's own cluster")
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "Do not prompt for confirmation")
	cmd.Flags().DurationVar(&o.Timeout, "timeout", 0, "How long to wait; 0 means no limit")
	o.Key.Flags(cmd)
	return project.InFolder(c, cmd)
}
