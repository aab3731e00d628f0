package kubectl

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

const (
	dryRunNone   = "none"
	dryRunClient = "client"
	dryRunServer = "server"
)

// A change is what the commands that write a claim share: their flags, their report and their wait.
type change struct {
	caller         *caller.Caller
	format, dryRun string
	wait           bool
	timeout        time.Duration
}

func (o *change) flags(cmd *cobra.Command) {
	o.dryRun = dryRunNone
	outputFlag(cmd, &o.format)
	choiceFlag(cmd, &o.dryRun, "dry-run", "", "Change nothing: client only prints, server also validates", dryRunNone, dryRunClient, dryRunServer)
	cmd.Flags().Lookup("dry-run").NoOptDefVal = dryRunClient
	cmd.Flags().DurationVar(&o.timeout, "timeout", 10*time.Minute, "How long to wait; 0 is no limit")
}

func (o *change) waitFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&o.wait, "wait", true, "Print progress until it is done")
}

func (o *change) ref(e *steading.Environment) caller.Ref {
	ref := caller.RefOf(e)
	ref.DryRun = o.dryRun == dryRunServer
	return ref
}

// report prints the manifest, or what was done in kubectl's words.
func (o *change) report(cmd *cobra.Command, e *steading.Environment, verb string) error {
	if o.format != "" {
		return encode(cmd.OutOrStdout(), o.format, manifestOf(e))
	}
	suffix := map[string]string{dryRunClient: " (dry run)", dryRunServer: " (server dry run)"}[o.dryRun]
	_, err := fmt.Fprintf(cmd.OutOrStdout(), "environment.%s/%s %s%s\n", steading.Group, e.Name, verb, suffix)
	return err
}

// await waits until a change has succeeded or failed. After a failure it shows the cause.
func (o *change) await(cmd *cobra.Command, e *steading.Environment, succeeded, failed func(*chain.Chain) bool) error {
	if !o.wait || o.dryRun != dryRunNone {
		return nil
	}
	last, err := await(cmd, o.caller, e, o.timeout, func(c *chain.Chain) bool { return succeeded(c) || failed(c) })
	if err != nil || succeeded(last) {
		return err
	}
	s := newScreen(cmd.ErrOrStderr())
	s.blocks = []string{""}
	s.why(last)
	s.block(wrap, rows{{"The claim stays. To correct it: kubectl edit environment " + e.Name + " -n " + e.Namespace}})
	return errors.Join(s.flush(), caller.Exit(1))
}
