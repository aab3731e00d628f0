package share

import (
	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
)

// Command returns the share command.
func Command(c *client.Client) *cobra.Command {
	o := &Share{Writer: applyenv.Writer{Caller: c}, May: steading.MayOpen}
	var work, copies, logs, end bool
	cmd := &cobra.Command{
		Use:   "share [[TENANT/]NAME]",
		Short: "Let colleagues open an environment's addresses, read its logs, or work in it",
		Example: `  # Let a group past its login
  kubectl steading share shop --with-group support

  # Let all members read its logs
  kubectl steading share shop --with-group system:authenticated --logs

  # Let a member enter and change it
  kubectl steading share shop --with ben@example.com --work

  # End that
  kubectl steading share shop --with ben@example.com --end`,
		Args:              cmdline.OneName,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			switch {
			case work:
				o.May = steading.MayWork
			case copies:
				o.May = steading.MayCopy
			case logs:
				o.May = steading.MayLogs
			case end:
				o.May = ""
			}
			return o.Run(cmd.Context())
		},
	}
	f := cmd.Flags()
	f.StringArrayVar(&o.Users, "with", nil, "A `USER`, as kubectl auth whoami prints the name (repeatable)")
	f.StringArrayVar(&o.Groups, "with-group", nil, "A `GROUP` (repeatable)")
	f.BoolVar(&work, "work", false, "Also let them enter and change it, and so read its Secrets")
	f.BoolVar(&copies, "copy", false, "Also let them copy the data of its later backups")
	f.BoolVar(&logs, "logs", false, "Let them read its logs, and nothing else")
	f.BoolVar(&end, "end", false, "Stop sharing it with them")
	cmd.MarkFlagsMutuallyExclusive("work", "copy", "logs", "end")
	o.AddDryRunFlags(cmd)
	return project.InFolder(c, cmd)
}

// HandOverCommand returns the hand-over command.
func HandOverCommand(c *client.Client) *cobra.Command {
	o := &HandOver{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "hand-over [[TENANT/]NAME] --to USER",
		Short: "Give an environment to another person, with its Secrets",
		Example: `  # As an owner of the tenant, make it Ben's
  kubectl steading hand-over shop --to ben@example.com`,
		Args:              cmdline.OneName,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	cmd.Flags().StringVar(&o.To, "to", "", "The `USER`, as kubectl auth whoami prints the name")
	cmd.Flags().BoolVarP(&o.Yes, "yes", "y", false, "Do not ask")
	cmd.Flags().BoolVar(&o.Force, "force", false, "Do it even if GitOps manages the environment")
	o.AddDryRunFlags(cmd)
	return project.InFolder(c, cmd)
}
