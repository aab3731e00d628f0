package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/backups"
	"github.com/steading-dev/steading/kubectl/project"
)

// CloneCommand returns the clone command.
func CloneCommand(c *client.Client) *cobra.Command {
	o := &Clone{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "clone [[TENANT/]NAME] NEW...",
		Short: "Create copies of an environment, with its data",
		Long: `Create copies of an environment, with its data, and wait until they are running.

Without --from the environment is backed up first, and that backup is kept for 7 days. All copies use the same backup.
An environment that was deleted or has expired is copied from its newest backup. The copy can reuse the old name.`,
		Example: `  # Copy the current state
  kubectl steading clone web web-debug

  # Create three copies from an earlier backup
  kubectl steading clone web try-1 try-2 try-3 --from before-upgrade

  # Only print the manifest, so that you can edit it first
  kubectl steading clone web small --from before-upgrade --dry-run=client -o yaml`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) < 2 {
				return terminal.UsageError("specify the source environment, and then a name for the copy")
			}
			return nil
		},
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Source = args[0]
			o.Copies = args[1:]
			return o.Run(cmd.Context())
		},
	}
	backups.FromFlag(cmd, c, &o.From, "a new backup")
	cmd.Flags().StringVar(&o.On, "on", "", "The context that the copies run on (default: the context in the source's claim)")
	o.Consent.Flags(cmd)
	o.Key.Flags(cmd)
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return project.InFolder(c, cmd)
}
