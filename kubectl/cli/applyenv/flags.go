package applyenv

import (
	"github.com/spf13/cobra"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/cmdline"
)

// AddFlags adds -o, --dry-run and --timeout.
func (w *Writer) AddFlags(cmd *cobra.Command) {
	w.AddDryRunFlags(cmd)
	TimeoutFlag(cmd, &w.Timeout, &w.Limit)
}

// AddDryRunFlags adds -o and --dry-run.
func (w *Writer) AddDryRunFlags(cmd *cobra.Command) {
	w.DryRun = client.DryRunNone
	cmdline.OutputFlag(cmd, &w.Format)
	cmdline.ChoiceFlag(cmd, &w.DryRun, "dry-run", "", "Change nothing: \"client\" only prints the result, and \"server\" also validates it on the API server", client.DryRunNone, client.DryRunClient, client.DryRunServer)
	cmd.Flags().Lookup("dry-run").NoOptDefVal = client.DryRunClient
}

// AddWaitFlag adds --wait.
func (w *Writer) AddWaitFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&w.Wait, "wait", true, "Wait for the change to complete, and print its progress")
}
