package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

var serviceMarks = map[steading.ServiceState]trace.State{
	steading.ServiceRunning: trace.Good, steading.ServiceCompleted: trace.Good, steading.ServiceFailed: trace.Broken,
	steading.ServiceWaiting: trace.Waiting, steading.ServiceStarting: trace.Waiting,
}

// A rollout waits for the result of a plan that has been executed, and reports the progress.
type rollout struct {
	applyenv.Writer
	*deployPlan
	flags Flags
	mode  mode
	// began is when the deployment started to write the claim.
	began time.Time
	// private is [Options.Details].
	private io.Writer
	// anticipated is true if the wait has ended before the environment was ready.
	anticipated bool
}

// await waits until the services are running and returns the latest claim, or reports why they are not running.
func (r *rollout) await(ctx context.Context) (*steading.Environment, error) {
	if err := r.awaitRestarts(ctx); err != nil {
		return nil, r.withoutOutput(err)
	}
	return r.awaitServices(ctx)
}

// awaitServices prints each service's progress until all are running, and returns the latest claim.
func (r *rollout) awaitServices(ctx context.Context) (*steading.Environment, error) {
	stored, e := r.stored, r.claim
	shown := map[string]string{}
	placed := stored.Status.Context != nil
	start := power.Change{State: steading.StateRunning}
	// Wait only for the services that start. The others stop in the background.
	switches := maps.Clone(r.switches)
	maps.DeleteFunc(switches, func(_ string, runs bool) bool { return !runs })
	runs := func(c *trace.Chain) bool {
		return (c.State == trace.Good && c.Reached(start) || r.othersFailed(e) && r.selectedRun(e)) && switches.Reached(e)
	}
	var written *steading.Environment // The first claim that the platform has observed. Unlike r.claim, it has its defaults.
	var replaced []string
	last, err := r.Follow(ctx, r.began, e, r.details(), func(c *trace.Chain) bool {
		if now, ok := c.Claim.(*steading.Environment); ok {
			e, written = now, cmp.Or(written, now)
		}
		replaced = r.replacedChanges(written, e)
		if len(replaced) > 0 {
			return true
		}
		if !placed && e.Status.Context != nil {
			placed = true
			r.Caller.AnnouncePlacement(ctx, r.details(), e)
		}
		if r.private != nil {
			e = datagaps.WithoutOutput(e)
		}
		// Print nothing until a service starts, because until then the status still describes the previous version.
		begun := len(shown) > 0 || runs(c) ||
			slices.ContainsFunc(c.Services, func(s steading.ServiceStatus) bool { return s.State == steading.ServiceStarting })
		ends := runs(c) || c.Failed() && !r.othersFailed(e) || c.State == trace.Broken && upgradeFailed(e) || isRefused(e) || c.BundleRefused() ||
			client.AwaitsRefresh(e)
		s, table := terminal.NewScreen(r.details()), terminal.Rows{}
		for _, service := range c.Services {
			state, underWay := serviceMarks[service.State]
			line := strings.TrimSuffix(fmt.Sprintf("  %s %s %s: %s", state.Mark(), service.Name, service.State, trace.InUserTerms(e, service.Message)), ": ")
			isNews := shown[service.Name] != "" || ends || !isOutdated(service, stored, e)
			if underWay && begun && isNews && shown[service.Name] != line {
				shown[service.Name] = line
				table.Add(fmt.Sprintf("%5s", s.Age(r.began)), line)
			}
		}
		s.Block(terminal.Cut, table)
		_ = s.Flush() // A failure to print does not fail the command.
		return ends
	})
	if err != nil {
		r.sayPublicCause(last)
		return nil, err
	}
	if len(replaced) > 0 {
		return nil, fmt.Errorf("another change of %s has replaced this one. To follow it: kubectl steading status --watch %s", abbreviateList(replaced), last.Argument())
	}
	r.anticipated = last.Anticipated
	missingData := r.checkData(e)
	if runs(last) {
		if note := last.NotKept(); note != "" {
			terminal.Say(r.Err, "Note: "+note)
		}
		return e, errors.Join(missingData, r.checkFailed(e))
	}
	if missingData != nil { // The missing data may be the cause of the failure.
		terminal.Say(r.Err, "Warning: "+missingData.Error())
	}
	r.sayCause(ctx, e, last)
	s := terminal.NewScreen(r.Err)
	s.Gap()
	next := rollbackNote(stored, e, last.Cause) + "The environment was not deleted. Correct the cause, and " + retryAdvice(last.Cause, r.flags.InCI)
	switch {
	case refusesChange(e) && r.flags.InCI && e.Status.Context == nil: // The preview command may withdraw the environment.
		next = "Correct the cause, and " + retryAdvice(last.Cause, true)
	case refusesChange(e):
	case client.AwaitsRefresh(e):
		next = "The project's definition was applied, but only a restore starts the environment. Run one of the commands above."
	case r.flags.Watch:
		next = "The environment was not deleted. Editing the synced files may fix the failure; if you change the project's definition, run \"up\" again."
	}
	s.Paragraph(explainFields(e, last.Cause) + next)
	return nil, errors.Join(s.Flush(), terminal.Exit(1))
}

// replacedChanges returns the containers that this up has changed, and that someone else has changed again since. Their rollout then says
// nothing about this change. A preview or a watch expects later changes.
func (r *rollout) replacedChanges(written, now *steading.Environment) []string {
	if r.mode != modeUp || r.flags.InCI || r.flags.Watch || written == nil || written.Generation == now.Generation {
		return nil
	}
	own := changedContainers(r.stored, written)
	return slices.DeleteFunc(changedContainers(now, written), func(name string) bool { return !slices.Contains(own, name) })
}

// isFinal reports whether a successful change cannot be rolled back anymore. If the wait has ended early, it waits for that result.
func (r *rollout) isFinal(ctx context.Context) bool {
	if !r.anticipated {
		return true
	}
	e, err := client.Get[steading.Environment](ctx, r.Caller, client.RefOf(r.claim))
	return err == nil && trace.StateOf(r.Caller.Settled(ctx, e).Status.GetCondition(steading.ConditionDeployed)) == trace.Good
}

// retryAdvice returns the end of a sentence that explains how to repeat a failed up. cause may be nil.
func retryAdvice(cause *trace.Cause, inCI bool) string {
	switch {
	case inCI:
		return "push again. If the cause was temporary, run the job again."
	case cause != nil && cause.Reason == string(steading.ReasonRolledBack):
		return `run "up" again. To retry the same version, add --force-recreate.`
	default:
		return `run "up" again.`
	}
}

// isOutdated reports whether a service's status still shows its state from before a change that is about to replace that state.
func isOutdated(now steading.ServiceStatus, stored, e *steading.Environment) bool {
	same := slices.ContainsFunc(stored.Status.Services, func(s steading.ServiceStatus) bool { return s.Name == now.Name && s.State == now.State })
	switch now.State {
	case steading.ServiceFailed:
		return same
	case steading.ServiceRunning:
		return same && !equality.Semantic.DeepEqual(containerOf(stored, now.Name), containerOf(e, now.Name))
	default:
		return false
	}
}

// explainFields translates the claim fields that a cause mentions to the terms of the compose file or devcontainer.json, since those are
// the files that the user wrote. For an environment with services, [trace.InUserTerms] rewords the cause itself.
func explainFields(e *steading.Environment, cause *trace.Cause) string {
	if cause == nil {
		return ""
	}
	reason := cause.Reason
	if reason == string(steading.ReasonRolledBack) && e.Status.Rollback != nil {
		reason = e.Status.Rollback.Reason
	}
	hasSetup := e.Spec.Runtime != nil && len(e.Spec.Runtime.Setup) > 0
	switch {
	case reason == string(steading.ReasonCheckFailing) && len(e.Spec.Services) == 0:
		return "In a compose file, \"healthcheck\" sets the field \"ready\", and a longer start_period increases withinSeconds. "
	case reason == string(steading.ReasonContainerCrashing) && hasSetup && cause.Service() == "":
		return "The set-up steps are the commands of devcontainer.json; run \"up --skip-setup\" to connect and try them manually. "
	default:
		return ""
	}
}

// upgradeFailed reports whether the last change was undone from the backup that was taken before it.
func upgradeFailed(e *steading.Environment) bool {
	return e.Status.GetCondition(steading.ConditionDeployed).Reason == steading.ReasonUpdateFailed
}

// isRefused reports whether admission has rejected the last change, and will not admit it by itself.
func isRefused(e *steading.Environment) bool {
	return refusesChange(e) && !trace.AwaitsRoom(e.Status)
}

// refusesChange reports whether admission has rejected the last change, even if the environment keeps running as before.
func refusesChange(e *steading.Environment) bool {
	return trace.Fails(e.Status.GetCondition(steading.ConditionAdmitted))
}
