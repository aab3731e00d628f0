package kubectl

import (
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/doctor"
	"github.com/steading-dev/steading/kubectl/version"
)

func doctorCommand(c *caller.Caller) *cobra.Command {
	var format string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Say what the cluster lacks for Steading, before or after the installation",
		Example: `  # Is this cluster ready? It only reads, and needs a cluster administrator's rights.
  kubectl steading doctor

  # The same for a script. It fails if something that Steading needs is broken.
  kubectl steading doctor -o json`,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			checks, err := doctor.Examine(cmd.Context(), c)
			if err != nil {
				return err
			}
			if format != "" {
				err = encode(cmd.OutOrStdout(), format, struct {
					Checks []version.Check `json:"checks"`
				}{checks})
			} else {
				var table rows
				for _, check := range checks {
					table.add(marks[check.State]+" "+check.Name, check.Message)
				}
				s := newScreen(cmd.OutOrStdout())
				s.block(wrap, table)
				err = s.flush()
			}
			if err == nil && slices.ContainsFunc(checks, func(c version.Check) bool { return c.State == chain.Broken }) {
				err = errors.New("the cluster lacks something that Steading needs")
			}
			return err
		},
	}
	outputFlag(cmd, &format)
	return cmd
}
