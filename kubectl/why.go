package kubectl

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

func whyCommand(c *caller.Caller) *cobra.Command {
	var format string
	cmd := &cobra.Command{
		Use:   "why [KIND/][TENANT/]NAME",
		Short: "Show why something is not ready, and what to do",
		Example: `  # Why does the environment not run?
  kubectl steading why globex/web

  # Why does the pool start no runners?
  kubectl steading why pool/builders`,
		Args:              cobra.MaximumNArgs(2),
		ValidArgsFunction: c.CompleteClaim,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return oneName(cmd, args)
			}
			found, err := readChain(cmd.Context(), c, args)
			if err != nil {
				return err
			}
			if format != "" {
				return encode(cmd.OutOrStdout(), format, struct {
					chain.Summary
					Cause *chain.Cause `json:"cause,omitempty"`
				}{found.Summary, found.Cause})
			}
			s := newScreen(cmd.OutOrStdout())
			s.why(found)
			return s.flush()
		},
	}
	outputFlag(cmd, &format)
	return cmd
}
