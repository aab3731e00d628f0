package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
)

// DeleteCommand returns the delete command.
func DeleteCommand(c *client.Client) *cobra.Command {
	o := &Delete{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "delete [TENANT/]NAME...",
		Short: "Delete environments with their data, and wait until the deletion is complete",
		Long: `Delete environments with their data, and wait until the deletion is complete.

In a terminal, the command asks for confirmation. If any name is wrong, nothing is deleted.
On a platform with backup storage, an environment gets a final backup first by default, which you can restore with the clone command.`,
		Example: `  # Delete an environment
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
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "Do not ask for confirmation")
	cmd.Flags().BoolVar(&o.Force, "force", false, "Delete the environment even if GitOps manages it")
	cmd.Flags().BoolVar(&o.IgnoreNotFound, "ignore-not-found", false, "Treat an environment that does not exist as deleted")
	cmd.Flags().BoolVar(&o.SkipBackup, "skip-backup", false, "Skip the final backup, and stop waiting for any backup")
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return cmd
}
