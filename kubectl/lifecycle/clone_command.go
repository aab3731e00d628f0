package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/backups"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// CloneCommand returns the clone command.
func CloneCommand(c *client.Client) *cobra.Command {
	o := &Clone{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "clone [[TENANT/]NAME] NEW...",
		Short: "Create copies of an environment, with its data",
		Long: `Create copies of an environment, with its data, and wait until they run.

Without --from the environment is backed up first, and that backup is kept for 7 days. The copies share it.
An environment that was deleted or has expired is copied from its newest backup, also under its old name.`,
		Example: `  # A copy of the present state
  kubectl steading clone web web-debug

  # Three copies of an earlier one
  kubectl steading clone web try-1 try-2 try-3 --from before-upgrade

  # Only write the manifest, to change it first
  kubectl steading clone web small --from before-upgrade --dry-run=client -o yaml`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) < 2 {
				return terminal.UsageError("name an environment, and then its copy")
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
	backups.FromFlag(cmd, c, &o.From, "a new one")
	cmd.Flags().StringVar(&o.On, "on", "", "The context that the copies run on (default: as the claim says)")
	o.Consent.Flags(cmd)
	o.Key.Flags(cmd)
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return project.InFolder(c, cmd)
}
