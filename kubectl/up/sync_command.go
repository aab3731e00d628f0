package up

import (
	"cmp"
	"time"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// SyncCommand returns the sync command.
func SyncCommand(c *client.Client) *cobra.Command {
	o := &Sync{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "sync [[TENANT/]NAME] [--back [-- PATH...]] [flags]",
		Short: "Sync this folder's files to its environment, or fetch the files generated there",
		Long: `Send what has changed in this folder to the environment that up has made of it. No image is built.
A service restarts only if it has crashed, or if a rule of develop.watch says so.

Only what was sent is ever replaced or deleted. Files that programs have made or changed there stay, and are named.`,
		Example: `  # Send the edits once. up --watch goes on sending them
  kubectl steading sync

  # Fetch a new migration or lock file
  kubectl steading sync --back

  # In a script: also fetch the executables and dotfiles below bin
  kubectl steading sync --back --yes -- bin`,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			args, o.Paths = cmdline.SplitAtDash(cmd, args)
			if err := atMostOneName(cmd, args); err != nil {
				return err
			}
			o.Streams = cmdline.Streams(cmd)
			o.Name = cmp.Or(args...)
			o.SendIgnored = sendIgnored(cmd)
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.BoolVar(&o.Back, "back", false, "Fetch what programs have made, changed or deleted there, and git would track")
	f.BoolVarP(&o.Yes, "yes", "y", false, "With --back, agree to the diffs of the named paths; nothing is deleted")
	f.BoolVar(&o.Overwrite, "overwrite", false, "Also send the files that have changed only there")
	addSendIgnoredFlag(cmd)
	cmd.MarkFlagsMutuallyExclusive("back", "overwrite")
	cmd.MarkFlagsMutuallyExclusive("back", "send-ignored")
	o.Files.AddFlags(cmd)
	f.BoolVar(&o.Force, "force", false, "Do it even if the environment comes from git or from another project")
	f.DurationVar(&o.Timeout, "timeout", 10*time.Minute, "How long to wait for an environment that is starting; 0 is no limit")
	return cmd
}

func addSendIgnoredFlag(cmd *cobra.Command) {
	cmd.Flags().Bool("send-ignored", false, "Also send what git ignores, such as vendor; the environment remembers this")
}

// sendIgnored returns the value of --send-ignored, or nil if the flag is not given.
func sendIgnored(cmd *cobra.Command) *bool {
	if flag := cmd.Flag("send-ignored"); flag.Changed {
		return new(flag.Value.String() == "true")
	}
	return nil
}
