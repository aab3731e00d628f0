package update

import (
	"cmp"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/power"
)

// A trial is the Updater's current attempt, with the version and the power state that the environment should have during it.
type trial struct {
	env *observed.Environment
	// attempt may be nil.
	attempt *runtimev1.UpdateAttempt
	version string
	power   steading.Power
	// whole is true if the attempt changes all parts together.
	whole bool
}

// report returns the outcome of the attempt's current step, for the Updater. It returns nil while the outcome is unknown, and for the steps
// that wait for provider-backup.
func (t trial) report(step string, out compose.Output) (report *runtimev1.UpdateReport, _ error) {
	a := t.attempt
	if a == nil || a.Step == runtimev1.StepExporting || a.Step == runtimev1.StepRestoring {
		return report, nil
	}
	// Wait until the children have reported on the current spec, so that a status for an earlier spec is not mistaken for this step's
	// result.
	children := []string{observed.ChildPlacement, observed.ChildRelease, observed.ChildWorkload}
	for _, c := range t.components() {
		children = append(children, observed.ChildOf(c.Name))
	}
	answered, err := t.env.HaveReported(out, children...)
	if err != nil || !answered {
		return report, err
	}
	if outcome, message := t.outcome(); outcome != "" {
		report = &runtimev1.UpdateReport{Step: step, Outcome: outcome, Message: message}
	}
	return report, nil
}

func (t trial) outcome() (runtimev1.UpdateOutcome, string) {
	e, a := t.env, t.attempt
	switch handed := t.buildApplied(); {
	case e.Planned() && a.Step != runtimev1.StepWaiting:
		return "", ""
	case e.Refusal() != nil && (!handed || a.Step == runtimev1.StepWaiting):
		return runtimev1.OutcomeRefused, e.Refusal().Message
	case !handed:
		return "", ""
	case a.Step == runtimev1.StepStopping:
		return t.outcomeOfStop()
	case t.power == steading.PowerStopped, e.Planned():
		return runtimev1.OutcomeStopped, ""
	case e.OnMachine():
		return outcomeOnMachine(e.Workload)
	case t.whole && len(e.Spec.Components) > 0:
		return t.outcomeOfAll()
	}
	outcome, message := outcomeOf(t.release())
	if outcome != runtimev1.OutcomeServes || a.Component == "" {
		return outcome, message
	}
	// The component is ready, so also check the runtime. Ignore a runtime that was rolled back for an unrelated reason: it still serves,
	// and does not indicate a problem with the component.
	outcome, message = outcomeOf(e.Release)
	if outcome == runtimev1.OutcomeFailed || outcome == runtimev1.OutcomeRefused {
		return runtimev1.OutcomeServes, ""
	}
	return outcome, message
}

// outcomeOfAll returns the worst outcome of the runtime and the components. A refused Release counts as failed, because the other Releases
// may already have changed the data.
func (t trial) outcomeOfAll() (runtimev1.UpdateOutcome, string) {
	worstFirst := []runtimev1.UpdateOutcome{runtimev1.OutcomeFailed, runtimev1.OutcomeRefused, runtimev1.OutcomeFailing, "", runtimev1.OutcomeServes}
	worst, message := outcomeOf(t.env.Release)
	for _, c := range t.components() {
		if outcome, why := outcomeOf(t.env.Components[c.Name]); slices.Index(worstFirst, outcome) < slices.Index(worstFirst, worst) {
			worst, message = outcome, why
		}
	}
	if worst == runtimev1.OutcomeRefused {
		return runtimev1.OutcomeFailed, message
	}
	return worst, message
}

// components returns the components of the claim that the attempt changes.
func (t trial) components() []steading.Component {
	return slices.DeleteFunc(slices.Clone(t.env.Spec.Components), func(c steading.Component) bool { return !t.whole && c.Name != t.attempt.Component })
}

// release returns the Release that deploys the attempt's target. It may be nil.
func (t trial) release() *runtimev1.Release {
	if t.attempt.Component == "" {
		return t.env.Release
	}
	return t.env.Components[t.attempt.Component]
}

// buildApplied reports whether the desired build has passed admission and reached the target's Release or Workload. It is also true for a
// component that is no longer in the claim.
func (t trial) buildApplied() bool {
	spec, r := t.env.Spec, t.release()
	awaited := func(c steading.Component) bool {
		deployed := t.env.Components[c.Name]
		return deployed == nil || deployed.Spec.ForProvider.Chart.Version != c.Version
	}
	switch {
	case slices.ContainsFunc(t.components(), awaited):
		return false
	case t.attempt.Component != "":
		return true
	case t.env.Workload != nil:
		p, image := t.env.Workload.Spec.ForProvider, cmp.Or(spec.Runtime, &steading.Runtime{}).Image
		return p.Environment != nil && p.Environment.Version == t.version && (image == "" || p.Image == image)
	default:
		return r != nil && r.Spec.ForProvider.Version == t.version &&
			slices.EqualFunc(r.Spec.ForProvider.Workspace.Containers(), spec.Containers(), sameImage)
	}
}

func sameImage(a, b steading.Container) bool { return a.Name == b.Name && a.Image == b.Image }

// outcomeOfStop returns Stopped once the old build is deployed again and nothing is running.
func (t trial) outcomeOfStop() (runtimev1.UpdateOutcome, string) {
	if !power.IsDown(t.env) {
		return "", ""
	}
	if r := t.release(); r != nil && r.Status.AtProvider.State != runtimev1.ReleaseDeployed {
		return runtimev1.OutcomeFailed, r.Status.AtProvider.Message
	}
	return runtimev1.OutcomeStopped, ""
}

func outcomeOf(r *runtimev1.Release) (runtimev1.UpdateOutcome, string) {
	if r == nil {
		return "", ""
	}
	switch o := r.Status.AtProvider; {
	case o.Paused != "": // No outcome yet: the status is from before the pause.
		return "", ""
	case o.State == runtimev1.ReleaseDeployed:
		return runtimev1.OutcomeServes, ""
	case o.Reason == string(steading.ReasonRolledBack):
		return runtimev1.OutcomeFailed, causeOfRollback(o)
	case o.State == runtimev1.ReleaseRolledBack:
		return runtimev1.OutcomeRefused, o.Message
	case o.State == runtimev1.ReleaseFailed:
		return runtimev1.OutcomeFailing, o.Message
	default:
		return "", ""
	}
}

// causeOfRollback returns the cause of a rollback without the versions and the remedy, which the Updater adds itself. It falls back to the
// full message, because earlier provider versions recorded only that.
func causeOfRollback(o runtimev1.ReleaseObservation) string {
	if o.Rollback.Reason == "" {
		return o.Message
	}
	return o.Rollback.Reason + ": " + o.Rollback.Message
}

func outcomeOnMachine(w *enginev1.Workload) (runtimev1.UpdateOutcome, string) {
	switch ready := w.GetCondition(xpv2.TypeReady); {
	case w.Status.AtProvider.StaleSince != nil:
		return "", ""
	case ready.Status == "True":
		return runtimev1.OutcomeServes, ""
	case w.Failed(), slices.Contains([]xpv2.ConditionReason{steading.ReasonCheckFailing, enginev1.ReasonUnhealthy, enginev1.ReasonFailed}, ready.Reason):
		return runtimev1.OutcomeFailing, ready.Message
	default:
		return "", ""
	}
}
