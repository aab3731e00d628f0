package applyenv

import (
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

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

// TimeoutFlag adds --timeout. Its default limits only each wait for the platform, because builds and backups can take much longer. A value
// that the user passes also limits the whole command.
func TimeoutFlag(cmd *cobra.Command, eachWait, whole *time.Duration) {
	cmd.Flags().DurationVar(eachWait, "timeout", 10*time.Minute, "How long the command may take; 0 means no limit. The default limits each wait instead")
	flag := cmd.Flags().Lookup("timeout")
	flag.Value = timeoutValue{Value: flag.Value, eachWait: eachWait, whole: whole}
}

type timeoutValue struct {
	pflag.Value
	eachWait, whole *time.Duration
}

func (v timeoutValue) Set(text string) error {
	err := v.Value.Set(text)
	*v.whole = *v.eachWait
	return err
}
