package kubectl

import (
	"errors"
	"fmt"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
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

// hasFailed reports whether an environment was refused, or could not be deployed. Other faults often pass by themselves.
func hasFailed(c *chain.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok || c.State != chain.Broken {
		return false
	}
	// Crossplane writes the conditions after the phase, and the report needs both.
	broken := func(t xpv2.ConditionType) bool { return chain.StateOf(e.Status.GetCondition(t)) == chain.Broken }
	switch e.Status.Phase {
	case steading.EnvironmentPending:
		return broken(steading.ConditionAdmitted) || broken(steading.ConditionPlaced)
	case steading.EnvironmentFailed:
		return broken(steading.ConditionDeployed) || broken(steading.ConditionRestored)
	default:
		return e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonRolledBack ||
			e.Status.GetCondition(steading.ConditionBoundaryReady).Reason == steading.ReasonForeignNamespace ||
			slices.ContainsFunc(e.Status.Components, func(c steading.ComponentStatus) bool { return c.State == steading.ComponentFailed })
	}
}
