package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
	"github.com/steading-dev/steading/kubectl/project"
)

// UpdateCommand returns the update command.
func UpdateCommand(c *client.Client) *cobra.Command {
	o := &Update{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "update [[TENANT/]NAME]",
		Short: "Update an environment to the newest images and charts that its policies allow",
		Long: `Ask the registries now, and take the newest images and charts that the environment's update policies allow, even outside their hours.

Where backups are set up, each update follows a backup. A failed update is rolled back, with its data. The platform carries this out, so it
completes even if you do not wait. The spec is not changed, so this also works for a claim that git owns.`,
		Example: `  # Run the image that was just pushed under the same tag
  kubectl steading update web

  # Only see what is available
  kubectl steading status web`,
		Args:              cmdline.OneName,
		ValidArgsFunction: cmdline.CompleteEnvironment(c),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return project.InFolder(c, cmd)
}
