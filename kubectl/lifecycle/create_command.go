package lifecycle

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/applyenv"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// CreateCommand returns the create command.
func CreateCommand(c *client.Client) *cobra.Command {
	o := &Create{Writer: applyenv.Writer{Caller: c}}
	cmd := &cobra.Command{
		Use:   "create [TENANT/]NAME --image IMAGE [flags] [-- COMMAND...]",
		Short: "Create an environment, and wait until it runs",
		Long: `Create an environment, and wait until it runs.

Without --cpu, --memory and --storage it gets the most that the tenant allows one environment.
With some of them, the others are 1 CPU, 1Gi and 5Gi, or 4, 16Gi and 5Gi for --version alone.`,
		Example: `  # A small web server
  kubectl steading create globex/shop --image nginx:1.27 --port 80 --memory 512Mi

  # A workspace with your code and variables, on the context edge
  kubectl steading create dev --image node:22 --on edge --repository https://git.example.com/acme/shop --env-file .env

  # One that runs on working days, and stops when nobody uses it
  kubectl steading create dev --image node:22 --hours 'Mon-Fri 8:00-20:00' --stop-after-idle 2h

  # Only write the manifest, for git
  kubectl steading create globex/shop --image nginx:1.27 --dry-run=client -o yaml > shop.yaml`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Streams = cmdline.Streams(cmd)
			args, o.Settings.Command = cmdline.SplitAtDash(cmd, args)
			if err := cmdline.OneName(cmd, args); err != nil {
				return err
			}
			o.Name = args[0]
			return o.Run(cmd.Context())
		},
	}
	o.Settings.AddFlags(cmd, c)
	o.AddFlags(cmd)
	o.AddWaitFlag(cmd)
	return cmd
}
