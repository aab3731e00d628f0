package doctor

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
)

// Command returns the doctor command.
func Command(c *client.Client) *cobra.Command {
	o := &Options{Caller: c}
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Check that the cluster meets Steading's requirements, before or after the installation",
		Example: `  # Check the cluster. The command is read-only, and needs cluster administrator permissions.
  kubectl steading doctor

  # Check a tenant's own cluster
  kubectl steading doctor --kubeconfig lab.yaml

  # Print JSON for a script. The command fails if a requirement is not met.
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
