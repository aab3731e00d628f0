package up

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/containercmd"
	"github.com/steading-dev/steading/kubectl/power"
)

// statusLag is how long the claim's status may still show the failure of a pod that has been replaced.
const statusLag = 30 * time.Second

// Recreate selects the services that get new containers although they are unchanged.
type Recreate struct {
	// Services recreates the named services, or all services if none is named.
	Services bool
	// Dependencies recreates the services that the named services depend on.
	Dependencies bool
}

// restarts lists the containers whose restart is requested through annotations, as with the restart command.
type restarts struct {
	containers []string
	// asked is the time of the request, which is the value of the restart annotations.
	asked string
}

// requestRestarts annotates the claim for the containers that the flags recreate, and for those that docker compose would start again
// because they have exited.
func (o *Options) requestRestarts(stored, e *steading.Environment, stack *compose.Stack, earlierExits []containercmd.Exit) {
	o.restarts = restarts{asked: time.Now().UTC().Format(time.RFC3339Nano)}
	if o.watching || o.forRun {
		return
	}
	named := withDerived(stack, claimNames(stack, o.Services))
	for _, c := range e.Spec.Containers() {
		isDependency := len(named) > 0 && !slices.Contains(named, c.Name)
		forced := o.Recreate.Services && !isDependency || o.Recreate.Dependencies && isDependency && !c.IsRuntime()
		// Use the pods' exits, because the claim's status reports an exit later.
		exited := slices.ContainsFunc(earlierExits, func(exit containercmd.Exit) bool { return exit.Service == c.Name && !exit.Superseded })
		if o.selection.has(c.Name) && (forced || exited || o.startsAgain(stored, c)) {
			o.restarts.containers = append(o.restarts.containers, c.Name)
			e.Annotations[names.AnnotationRestartOf(c.Name)] = o.restarts.asked
		}
	}
}

// startsAgain reports whether a service that is not running needs a new pod in order to run.
//
// A completed one-off service without ports runs again only if an abort flag makes up wait for an exit. Its previous exit code would
// otherwise be mistaken for a new result.
func (o *Options) startsAgain(stored *steading.Environment, c steading.Container) bool {
	state := power.StateOf(stored, c.Name)
	if o.Abort.enabled() {
		return state == steading.ServiceFailed || state != steading.ServiceRunning && mayExit(c)
	}
	if state == steading.ServiceCompleted { // Restart a service with ports: it is a server that shut down, not a job.
		return !c.Once && len(c.Ports) > 0
	}
	return state == steading.ServiceFailed && containerOf(stored, c.Name).Retries != nil
}

// mayExit reports whether a container stays completed after its command has exited with 0.
func mayExit(c steading.Container) bool { return c.Once || c.Restart == steading.RestartOnFailure }

// awaitRestarts waits for the new pods if only annotations have changed, since the claim's status then does not show whether the platform
// has acted on them.
func (o *Options) awaitRestarts(ctx context.Context, stored, e *steading.Environment) error {
	wait := containercmd.RestartOptions{Services: o.restarts.containers, Timeout: o.ChangeTimeout(), Progress: o.Err}
	failureCleared := func() (bool, error) {
		now, err := client.Get[steading.Environment](ctx, o.Caller, client.RefOf(e))
		return err == nil && !o.restarts.anyFailed(now), err
	}
	retriesStart := o.retriesStart(stored, e)
	switch {
	case retriesStart:
		// Once the status describes the new attempt, awaitServices takes over, because only the status reports an overdue ready check.
		wait.Enough = func() bool {
			cleared, _ := failureCleared() // Ignore the error: the next poll reads the claim again.
			return cleared
		}
	case len(o.restarts.containers) == 0, stored.Status.Power != steading.PowerRunning, len(changedContainers(stored, e)) > 0:
		return nil
	}
	err := containercmd.AwaitRestart(ctx, o.Caller, e, o.restarts.asked, wait)
	if retriesStart && errors.As(err, new(containercmd.StartError)) { // awaitServices reports the failure, with the new pod's log.
		return nil
	}
	if err != nil {
		return err
	}
	err = client.Poll(ctx, statusLag, failureCleared)
	if errors.Is(err, client.ErrTimeout) { // The new pod failed too; the wait for the services reports that.
		return nil
	}
	return err
}

// retriesStart reports whether this up repeats a failed start of the environment with the same pods. Such an environment has pods, although
// status.power becomes Running only after a start has succeeded.
func (o *Options) retriesStart(stored, e *steading.Environment) bool {
	startFailed := stored.Spec.State == steading.StateRunning && stored.Status.Power != steading.PowerRunning && o.restarts.anyFailed(stored)
	return startFailed && !changesPods(stored, e) && !refusesChange(stored)
}

// anyFailed reports whether the claim's status shows any of the containers as failed.
func (r restarts) anyFailed(e *steading.Environment) bool {
	return slices.ContainsFunc(r.containers, func(name string) bool { return power.StateOf(e, name) == steading.ServiceFailed })
}
