package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/lifecycle"
	"github.com/steading-dev/steading/kubectl/project"
)

// Down holds the options of the down command.
type Down struct {
	applyenv.Writer
	Files project.Files
	// Arguments are [NAME] [SERVICE...]. Default: the project's environment.
	Arguments []string
	// Volumes deletes the environment instead of stopping it. Yes skips the confirmation prompt for the deletion.
	Volumes, Yes bool
	// Force acts on the environment even if it comes from git or from another project.
	Force bool
	// SkipBackup deletes the environment without a final backup.
	SkipBackup bool
	// StopTimeout, if set, is how many seconds the containers may take to exit.
	StopTimeout *int
	// Listed, if set, is the environment as the caller has read it, without a UID if it did not exist. If that has changed, Run returns
	// [lifecycle.ErrReplaced], and deletes nothing.
	Listed *steading.Environment
}

// Run stops the project's environment, or deletes it with its Secrets.
func (o *Down) Run(ctx context.Context) error {
	if o.Volumes { // The deletion starts its own timeout after the prompt.
		return o.run(ctx)
	}
	return applyenv.Within(ctx, o.Limit, o.run)
}

func (o *Down) run(ctx context.Context) error {
	if o.SkipBackup && !o.Volumes {
		return terminal.UsageError("--skip-backup requires --volumes: \"down\" alone deletes nothing")
	}
	if stopped, err := o.stopServices(ctx); stopped || err != nil {
		return err
	}
	e, err := o.target(ctx)
	if err != nil {
		return err
	}
	if o.StopTimeout != nil && machineOf(ctx, o.Caller, e, "") != nil {
		return fmt.Errorf("environment %s is on a machine, where -t is not supported: omit -t, and set spec.runtime.stopTimeoutSeconds instead", e.Name)
	}
	switch name := client.ArgumentFor(e); {
	case o.Listed != nil && o.Listed.UID != e.UID:
		return lifecycle.ErrReplaced
	case e.UID == "":
		terminal.Say(o.Err, "There is no environment "+client.NameOf(e))
	case o.Volumes:
		deletion := lifecycle.Delete{Writer: o.Writer, Names: []string{name}, Yes: o.Yes, Force: o.Force, SkipBackup: o.SkipBackup, StopTimeout: o.StopTimeout, UID: e.UID}
		err = deletion.Run(ctx)
		if err == nil && !o.Wait && !o.IsDryRun() && deletion.BacksUp(e) {
			terminal.Say(o.Err, "The environment's Secret is kept for the final backup. To delete the Secret afterwards, run \"down --volumes\" again.")
			return nil
		}
	default:
		stop := lifecycle.Power{Writer: o.Writer, Args: []string{name}, To: o.stop(), Force: o.Force, Down: true}
		err = stop.Run(ctx)
	}
	if err != nil || !o.Volumes || o.IsDryRun() {
		return err
	}
	return secretsOf(ctx, &role{caller: o.Caller}, e).remove(ctx)
}

func (o *Down) setStopTimeout(value string) error {
	seconds, err := strconv.Atoi(value)
	if err != nil || seconds < 0 || seconds > runtimev1.MaxStopSeconds {
		return fmt.Errorf("specify a whole number of seconds between 0 and %d", runtimev1.MaxStopSeconds)
	}
	o.StopTimeout = &seconds
	return nil
}

func (o *Down) stop() power.Change {
	return power.Change{State: steading.StateStopped, StopTimeout: o.StopTimeout}
}

// stopServices stops the services that the arguments name, and reports whether they named any. With --volumes it rejects service names, so
// that a service's name can never delete an environment.
func (o *Down) stopServices(ctx context.Context) (bool, error) {
	if len(o.Arguments) == 0 {
		return false, nil
	}
	s, err := o.Files.Find(ctx, o.Caller, o.Arguments, o.Err)
	switch {
	case len(s.Rest) > 0 && o.Volumes:
		return false, terminal.UsageError(fmt.Sprintf("%s is a service, and --volumes would delete the data of all services. "+
			"To delete one volume, remove it from the compose file, run \"up\", and then purge it. For an environment of that name, write TENANT/%[1]s", s.Rest[0]))
	case len(s.Rest) == 0 && errors.As(err, new(*client.NotFoundError)): // Continue without the environment, because its Secrets may still exist.
		return false, nil
	case len(s.Rest) == 0 || err != nil:
		return false, err
	}
	args := append([]string{client.ArgumentFor(s.Environment)}, s.Rest...)
	stop := lifecycle.Power{Writer: o.Writer, Args: args, To: o.stop(), Down: true}
	return true, stop.Run(ctx)
}

// target returns the environment to act on. It reads the project's files only if the environment is not named.
func (o *Down) target(ctx context.Context) (*steading.Environment, error) {
	target := project.Target{Name: cmp.Or(o.Arguments...), Force: o.Force}
	if len(o.Arguments) == 0 {
		p, err := o.Files.Read(ctx)
		if err != nil {
			return nil, fmt.Errorf("%w; or specify the environment's name", err)
		}
		target.Project = p.Name
		target.Folder = p.Folder
	}
	return target.ToChange(ctx, o.Caller)
}
