package up

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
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
func (pl *planner) requestRestarts(p *deployPlan) {
	p.restarts = restarts{asked: time.Now().UTC().Format(time.RFC3339Nano)}
	if pl.mode != modeUp {
		return
	}
	named := withDerived(p.stack, claimNames(p.stack, pl.Services))
	for _, c := range p.claim.Spec.Containers() {
		isDependency := len(named) > 0 && !slices.Contains(named, c.Name)
		forced := pl.Recreate.Services && !isDependency || pl.Recreate.Dependencies && isDependency && !c.IsRuntime()
		// Use the pods' exits, because the claim's status reports an exit later.
		exited := slices.ContainsFunc(p.earlierExits, func(exit containercmd.Exit) bool { return exit.Service == c.Name && !exit.Superseded })
		if p.selection.has(c.Name) && (forced || exited || pl.startsAgain(c)) {
			p.restarts.containers = append(p.restarts.containers, c.Name)
			p.claim.Annotations[names.AnnotationRestartOf(c.Name)] = p.restarts.asked
		}
	}
}

// startsAgain reports whether a service that is not running needs a new pod in order to run.
//
// A completed one-off service without ports runs again only if an abort flag makes up wait for an exit. Its previous exit code would
// otherwise be mistaken for a new result.
func (pl *planner) startsAgain(c steading.Container) bool {
	state := power.StateOf(pl.stored, c.Name)
	if pl.Abort.enabled() {
		return state == steading.ServiceFailed || state != steading.ServiceRunning && mayExit(c)
	}
	if state == steading.ServiceCompleted { // Restart a service with ports: it is a server that shut down, not a job.
		return !c.Once && len(c.Ports) > 0
	}
	return state == steading.ServiceFailed && containerOf(pl.stored, c.Name).Retries != nil
}

// mayExit reports whether a container stays completed after its command has exited with 0.
func mayExit(c steading.Container) bool { return c.Once || c.Restart == steading.RestartOnFailure }

// awaitRestarts waits for the new pods if only annotations have changed, since the claim's status then does not show whether the platform
// has acted on them.
func (r *rollout) awaitRestarts(ctx context.Context) error {
	stored, e := r.stored, r.claim
	wait := containercmd.RestartOptions{Services: r.restarts.containers, Timeout: r.ChangeTimeout(), Progress: r.details()}
	failureCleared := func(ctx context.Context) (bool, error) {
		now, err := client.Get[steading.Environment](ctx, r.Caller, client.RefOf(e))
		return err == nil && !r.restarts.anyFailed(now), err
	}
	retriesStart := r.retriesStart()
	switch {
	case len(enlargedVolumes(stored, e)) > 0: // A new pod may crash until the expansion has finished, which only the status accounts for.
		return nil
	case retriesStart:
		// Once the status describes the new attempt, awaitServices takes over, because only the status reports an overdue ready check.
		wait.Enough = func() bool {
			cleared, _ := failureCleared(ctx) // Ignore the error: the next poll reads the claim again.
			return cleared
		}
	case len(r.restarts.containers) == 0, stored.Status.Power != steading.PowerRunning, len(changedContainers(stored, e)) > 0:
		return nil
	}
	err := containercmd.AwaitRestart(ctx, r.Caller, e, r.restarts.asked, wait)
	if retriesStart && errors.As(err, new(containercmd.StartError)) { // awaitServices reports the failure, with the new pod's log.
		return nil
	}
	if err != nil {
		return err
	}
	err = client.Await(ctx, statusLag, failureCleared)
	if errors.Is(err, client.ErrTimeout) { // The new pod failed too; the wait for the services reports that.
		return nil
	}
	return err
}

// retriesStart reports whether this up repeats a failed start of the environment with the same pods. Such an environment has pods, although
// status.power becomes Running only after a start has succeeded.
func (p *deployPlan) retriesStart() bool {
	stored := p.stored
	startFailed := stored.Spec.State == steading.StateRunning && stored.Status.Power != steading.PowerRunning && p.restarts.anyFailed(stored)
	return startFailed && !changesPods(stored, p.claim) && !refusesChange(stored)
}

// anyFailed reports whether the claim's status shows any of the containers as failed.
func (r restarts) anyFailed(e *steading.Environment) bool {
	return slices.ContainsFunc(r.containers, func(name string) bool { return power.StateOf(e, name) == steading.ServiceFailed })
}
