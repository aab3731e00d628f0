package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

// defaultAwake is how long start overrides hours and idleness.
const defaultAwake = 2 * time.Hour

// power is the commands stop and start.
type power struct {
	change
	state steading.EnvironmentState
	verb  string
	force bool
	awake time.Duration
}

func stopCommand(c *caller.Caller) *cobra.Command {
	o := &power{change: change{caller: c}, state: steading.StateStopped, verb: "stopped"}
	return o.command(&cobra.Command{
		Use:   "stop [TENANT/]NAME",
		Short: "Stop an environment; it keeps its data",
		Example: `  # Stop it, and wait until it is down
  kubectl steading stop web

  # Only print the changed manifest, for git
  kubectl steading stop web --dry-run=client -o yaml`,
	})
}

func startCommand(c *caller.Caller) *cobra.Command {
	o := &power{change: change{caller: c}, state: steading.StateRunning, verb: "started"}
	cmd := o.command(&cobra.Command{
		Use:   "start [TENANT/]NAME",
		Short: "Start an environment that is stopped, idle or outside its hours",
		Example: `  # Start it, and wait until it runs
  kubectl steading start web

  # Keep it running for the evening, whatever its hours say
  kubectl steading start web --for 5h`,
	})
	cmd.Flags().DurationVar(&o.awake, "for", 0, "How long hours and idleness may not stop it (default 2h, if they stop it now)")
	return cmd
}

func (o *power) command(cmd *cobra.Command) *cobra.Command {
	cmd.Args, cmd.ValidArgsFunction, cmd.RunE = oneName, o.caller.CompleteEnvironment, o.run
	cmd.Flags().BoolVar(&o.force, "force", false, "Change spec.state even where git sets it")
	o.flags(cmd)
	o.waitFlag(cmd)
	return cmd
}

func (o *power) run(cmd *cobra.Command, args []string) error {
	if o.awake < 0 {
		return usageError(cmd, "--for cannot be negative")
	}
	e, err := o.caller.Environment(cmd.Context(), args[0])
	if err != nil {
		return err
	}
	if err := o.check(e); err != nil {
		return fmt.Errorf("cannot %s %s: %w", cmd.Name(), args[0], err)
	}
	patch := o.edit(cmd, e)
	if len(patch) > 0 && o.dryRun != dryRunClient {
		if err := o.caller.Patch(cmd.Context(), o.ref(e), patch); err != nil {
			return err
		}
	}
	if err := o.await(cmd, e, o.reached, o.failed(e, len(patch) > 0)); err != nil {
		return err
	}
	if len(patch) == 0 {
		return o.report(cmd, e, "unchanged")
	}
	return o.report(cmd, e, o.verb)
}

// failed returns the test for a start that has failed. After a change, it ignores the failure that the status had before.
func (o *power) failed(before *steading.Environment, changed bool) func(*chain.Chain) bool {
	// The condition Observed tells that better, but an older platform lacks it.
	current := !changed || before.Status.GetCondition(steading.ConditionObserved).Reason != "" || before.Status.Phase == steading.EnvironmentPending
	return func(c *chain.Chain) bool {
		current = current || c.Message != before.Status.Message
		return o.state == steading.StateRunning && current && hasFailed(c)
	}
}

// check says why the state should not be set.
func (o *power) check(e *steading.Environment) error {
	switch {
	case e.DeletionTimestamp != nil:
		return errors.New("it is being deleted")
	case e.Status.Phase == steading.EnvironmentExpired:
		return errors.New(e.Status.Message)
	case e.Spec.Type != steading.TypeRuntime:
		return fmt.Errorf("it is of type %s, which the platform does not run", e.Spec.Type)
	case e.Spec.State == steading.StatePlanned:
		return fmt.Errorf("it is Planned, and another state would carry the plan out; if you want that, set spec.state to %s with kubectl edit", o.state)
	case e.Spec.Version == "" && (e.Spec.Runtime == nil || e.Spec.Runtime.Image == "") && e.Status.Context == nil:
		return errors.New("it has nothing to run: set spec.runtime.image or spec.version")
	case e.Spec.State != o.state && !o.force && o.dryRun == dryRunNone && argoSetsState(e):
		return fmt.Errorf("git sets its state, and Argo CD would undo the change. Commit this, or pass --force:\n\n spec:\n-  state: %s\n+  state: %s", e.Spec.State, o.state)
	default:
		return nil
	}
}

// edit changes the environment in memory, and returns the same change as a merge patch.
func (o *power) edit(cmd *cobra.Command, e *steading.Environment) map[string]any {
	patch := map[string]any{}
	if e.Spec.State != o.state {
		e.Spec.State, patch["spec"] = o.state, map[string]any{"state": o.state}
	}
	asleep := e.Status.Schedule.Is(steading.ScheduleOutsideHours) || e.Status.Schedule.Is(steading.ScheduleIdle)
	if o.state == steading.StateRunning && (asleep || o.awake > 0) {
		until := time.Now().Add(cmp.Or(o.awake, defaultAwake)).Format(time.RFC3339)
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationAwakeUntil, until)
		patch["metadata"] = map[string]any{"annotations": map[string]string{names.AnnotationAwakeUntil: until}}
		say(cmd.ErrOrStderr(), "Hours and idleness apply again from "+until)
	}
	return patch
}

// reached does not ask for Ready: an environment also stops and starts while another change of it is refused.
func (o *power) reached(c *chain.Chain) bool {
	e, ok := c.Claim.(*steading.Environment)
	if !ok {
		return false
	}
	if e.Status.Phase == steading.EnvironmentPending {
		return o.state == steading.StateStopped
	}
	behind := slices.ContainsFunc(e.Status.Components, func(c steading.ComponentStatus) bool {
		switch c.State {
		case steading.ComponentPending, steading.ComponentRolledBack:
			return false
		case steading.ComponentFailed:
			return o.state == steading.StateRunning
		default:
			return string(c.State) != string(o.state)
		}
	})
	return c.Phase == string(o.state) && c.State != chain.Waiting && !behind
}
