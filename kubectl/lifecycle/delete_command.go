package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// DeleteCommand returns the delete command.
func DeleteCommand(c *client.Client) *cobra.Command {
	o := &Delete{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "delete [TENANT/]NAME...",
		Short: "Delete environments with their data, and wait until they are gone",
		Long: `Delete environments with their data, and wait until they are gone.

On a terminal it asks first. If a name is wrong, it deletes nothing.
If the Tenant has backup.keepDeleted, each gets a last backup first, from which clone brings it back.`,
		Example: `  # Delete it
  kubectl steading delete web

  # In a script that may run twice
  kubectl steading delete globex/pr-7 globex/pr-8 --yes --ignore-not-found`,
		ValidArgsFunction: func(cmd *cobra.Command, _ []string, typed string) ([]string, cobra.ShellCompDirective) {
			return cmdline.CompleteEnvironment(c)(cmd, nil, typed)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Names = args
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "Do not ask")
	cmd.Flags().BoolVar(&o.Force, "force", false, "Delete it even if GitOps manages it")
	cmd.Flags().BoolVar(&o.IgnoreNotFound, "ignore-not-found", false, "Count an environment that does not exist as deleted")
	cmd.Flags().BoolVar(&o.SkipBackup, "skip-backup", false, "Make no last backup, or stop waiting for one")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return cmd
}
