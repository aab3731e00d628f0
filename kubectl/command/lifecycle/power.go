package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
	"github.com/steading-dev/steading/kubectl/project"
)

// Power holds the options of the stop, start and restart commands.
type Power struct {
	applyenv.Writer
	Files project.Files
	// Args are [ENVIRONMENT] [SERVICE...].
	Args []string
	To   power.Change
	// Force changes spec.state even if git sets that field.
	Force bool
	// Down is true for the commands down and rm. It suppresses the note that files outside volumes are lost, because docker compose
	// discards the containers for these commands too.
	Down bool
}

// Run applies the change to the named services, or else to the whole environment, and waits until it is complete.
func (o *Power) Run(ctx context.Context) error { return applyenv.Within(ctx, o.Limit, o.run) }

func (o *Power) run(ctx context.Context) error {
	if o.To.Awake < 0 {
		return terminal.UsageError("--for cannot be negative")
	}
	if o.Force {
		o.Caller.OverrideGit()
	}
	s, err := o.Files.Find(ctx, o.Caller, o.Args, o.Err)
	if err != nil {
		return err
	}
	e := s.Environment
	if s.InFolder && len(s.Rest) == 0 && len(o.Files.Compose.Files) > 0 {
		s.Rest = servicesOfFiles(s)
	}
	services, err := client.ContainerNames(e, s.Rest)
	if err != nil {
		return err
	}
	verb, done := o.verbs()
	if len(services) == 0 || o.To.State == steading.StateRunning && !o.To.Restart { // Only these cases may change spec.state.
		if err := o.check(e); err != nil {
			return fmt.Errorf("cannot %s %s: %w", verb, e.Name, err)
		}
	}
	o.Caller.Announce(ctx, o.Err, e)
	replaces := o.To.Restart || o.To.State == steading.StateStopped
	if err := o.saveKeys(ctx, e, services, replaces); err != nil {
		return fmt.Errorf("cannot %s %s: %w", verb, e.Name, err)
	}
	if replaces && len(e.Spec.Services) > 0 && e.Spec.State == steading.StateRunning && !o.Down {
		terminal.Sayf(o.Err, "Note: unlike under docker compose, a %s discards the files that a service has written outside its volumes.", verb)
	}
	hookFailures := func() error { return nil }
	if replaces && o.Wait && !o.IsDryRun() {
		hookFailures = containercmd.WatchPreStop(ctx, o.Caller, e, o.Err)
	}
	changed, err := o.change(ctx, e, services)
	switch failed := hookFailures(); {
	case err != nil:
		return err
	case changed:
		return errors.Join(o.Report(e, strings.TrimSpace(done+" "+strings.Join(s.Rest, ", "))), failed)
	default:
		return o.Report(e, "unchanged")
	}
}

// saveKeys returns an error if replacing the containers would discard keys that a Redis server cannot save. With a stop timeout of zero, it
// prints a warning instead.
func (o *Power) saveKeys(ctx context.Context, e *steading.Environment, services []string, replaces bool) error {
	if !replaces || o.IsDryRun() {
		return nil
	}
	err := containerexec.SaveKeys(ctx, o.Caller, e, services)
	if unsaved, ok := errors.AsType[*containerexec.UnsavedError](err); ok && o.To.StopTimeout != nil && *o.To.StopTimeout == 0 {
		terminal.Say(o.Err, "Warning: the stop discards recent changes: "+unsaved.Cause)
		return nil
	}
	return err
}

// servicesOfFiles returns the environment's services that the compose files define. It returns nil, which selects the whole environment, if
// those services and their dependencies are all that the environment has.
func servicesOfFiles(s project.Subject) []string {
	e := s.Environment
	written := slices.DeleteFunc(s.Project.Services(), func(name string) bool { return !project.HasService(e, name) })
	own, _ := client.ContainerNames(e, written) // This cannot fail: the list contains only the environment's services.
	own = power.Needed(e.Spec, own)
	if slices.ContainsFunc(e.Spec.Services, func(service steading.Service) bool { return !slices.Contains(own, service.Name) }) {
		return written
	}
	return nil
}

// change applies the power change, and reports whether there was anything to do.
func (o *Power) change(ctx context.Context, e *steading.Environment, services []string) (bool, error) {
	stops := o.To.State == steading.StateStopped
	switch {
	case len(services) == 0 && stops:
		return o.Switch(ctx, e, o.To, nil)
	case len(services) == 0:
		return o.Switch(ctx, e, o.To, power.StartingAll(e))
	case o.To.Restart:
		return true, containercmd.Restart(ctx, o.Caller, e, containercmd.RestartOptions{
			Services: services, Wait: o.Wait, Timeout: o.Timeout, DryRun: o.IsDryRun(), Progress: o.Err,
		})
	case !stops:
		return o.Switch(ctx, e, o.To, power.Starting(e, services))
	case slices.Contains(services, names.RuntimeContainer):
		return false, fmt.Errorf("the runtime cannot be stopped separately from its environment: run kubectl steading stop %s", client.NameOf(e))
	default:
		return o.Stop(ctx, e, services, o.To.StopTimeout)
	}
}

func (o *Power) check(e *steading.Environment) error {
	err := o.To.Check(e)
	if gitops.IsRejected(err) && (o.Force || o.IsDryRun()) {
		return nil
	}
	return gitops.SuggestForce(err)
}

// verbs returns the verb for the change, in its present and past forms.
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
