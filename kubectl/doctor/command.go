package doctor

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/cmdline"
)

// Command returns the doctor command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Caller: c}
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check that the cluster meets Steading's requirements, before or after the installation",
		Example: `  # Is this cluster ready? It only reads, and needs a cluster administrator's rights.
  kubectl steading doctor

  # The same for a script. It fails if something that Steading needs is broken.
  kubectl steading doctor -o json`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Streams = cmdline.Streams(cmd)
			return o.Run(cmd.Context())
		},
	}
	cmdline.OutputFlag(cmd, &o.Format)
	return cmd
}
