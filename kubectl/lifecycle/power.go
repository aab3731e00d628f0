package lifecycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/enter"
	"github.com/steading-dev/steading/kubectl/power"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Power has the options of the commands stop, start and restart.
type Power struct {
	change.Writer
	Name string
	To   power.Change
	// Force changes spec.state even where git sets it.
	Force bool
}

// Run makes the change, and waits until it is complete.
func (o *Power) Run(ctx context.Context) error {
	if o.To.Awake < 0 {
		return terminal.UsageError("--for cannot be negative")
	}
	e, err := o.Caller.Environment(ctx, o.Name)
	if err != nil {
		return err
	}
	return o.change(ctx, e)
}

// Restart reads [ENVIRONMENT] [SERVICE...], and restarts the services, or else the environment.
func (o *Power) Restart(ctx context.Context, args []string) error {
	s, err := new(project.Files).Find(ctx, o.Caller, args, o.Err)
	if err != nil {
		return err
	}
	if len(s.Rest) == 0 {
		o.Name = cmp.Or(cmp.Or(args...), caller.NameOf(s.Environment))
		return o.change(ctx, s.Environment)
	}
	o.Caller.Announce(ctx, o.Err, s.Environment)
	err = enter.Restart(ctx, o.Caller, s.Environment, enter.RestartOptions{
		Services: s.Rest, Wait: o.Wait, Timeout: o.Timeout, DryRun: o.IsDryRun(), Progress: o.Err,
	})
	if err != nil {
		return err
	}
	return o.Report(s.Environment, "restarted "+strings.Join(s.Rest, ", "))
}

func (o *Power) change(ctx context.Context, e *steading.Environment) error {
	verb, done := o.verbs()
	if err := o.check(e); err != nil {
		return fmt.Errorf("cannot %s %s: %w", verb, o.Name, err)
	}
	o.Caller.Announce(ctx, o.Err, e)
	patch := o.To.Edit(e)
	if until := patch.Metadata.Annotations.AwakeUntil; until != "" {
		terminal.Say(o.Err, "Hours and idleness apply again from "+until)
	}
	changed := patch != power.Patch{}
	if changed && o.DryRun != change.DryRunClient {
		if err := o.Caller.Patch(ctx, o.Ref(e), patch); err != nil {
			return err
		}
	}
	if err := o.Await(ctx, e, o.To.Reached, o.To.Failed(e, patch)); err != nil {
		return err
	}
	if !changed {
		return o.Report(e, "unchanged")
	}
	return o.Report(e, done)
}

func (o *Power) check(e *steading.Environment) error {
	switch err := o.To.Check(e); {
	case !errors.Is(err, power.ErrGit):
		return err
	case o.Force, o.IsDryRun():
		return nil
	default:
		return fmt.Errorf("%w. Commit this, or pass --force:\n\n spec:\n-  state: %s\n+  state: %s", err, e.Spec.State, o.To.State)
	}
}

// verbs name the change, before and after it is made.
func (o *Power) verbs() (verb, done string) {
	switch {
	case o.To.Restart:
		return "restart", "restarted"
	case o.To.State == steading.StateStopped:
		return "stop", "stopped"
	default:
		return "start", "started"
	}
}
