package up

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// stopRolledBack adds entries to switches that keep unselected services stopped if they are not running after a rollback. Those services
// are still in the claim, so this change would otherwise start them again and be rolled back too.
func (p *deployPlan) stopRolledBack() {
	stored, e := p.stored, p.claim
	if stored.Spec.State != steading.StateRunning || power.CheckRollback(stored) == nil {
		return
	}
	var stopped []string
	down := []steading.ServiceState{steading.ServicePending, steading.ServiceStopped, steading.ServiceFailed}
	for _, s := range e.Spec.Services {
		if !p.selection.has(s.Name) && !power.IsStopped(stored, s.Name) && slices.Contains(down, power.StateOf(stored, s.Name)) {
			p.switches[s.Name] = false
			stopped = append(stopped, s.Name)
		}
	}
	if len(stopped) > 0 {
		p.notes.addf("Leaving %s stopped, since the last change was rolled back. To start a stopped service, run \"up SERVICE\".", abbreviateList(stopped))
	}
}

// stopCrashing adds entries to switches that stop unselected services which keep crashing or fail their readiness check. It does so only if
// this up changes containers, because the platform would then blame the change for those failures and roll it back.
func (p *deployPlan) stopCrashing() {
	stored, e := p.stored, p.claim
	if p.selection == nil || stored.Spec.State != steading.StateRunning || !changesPods(stored, e) {
		return
	}
	var stopped []string
	needed := power.Needed(e.Spec, p.selection.needed)
	for _, s := range e.Spec.Services {
		runs, switched := p.switches[s.Name]
		crashes := (s.Retries == nil || s.Ready != nil) && power.StateOf(stored, s.Name) == steading.ServiceFailed
		if crashes && !slices.Contains(needed, s.Name) && (runs || !switched) {
			p.switches[s.Name] = false
			stopped = append(stopped, s.Name)
		}
	}
	if len(stopped) > 0 {
		p.notes.addf("Stopping %s, which keeps failing and would cause a rollback of this change. To start a stopped service, run \"up SERVICE\".",
			abbreviateList(stopped))
	}
}

func changesPods(stored, now *steading.Environment) bool {
	return len(changedContainers(stored, now)) > 0 || !equality.Semantic.DeepEqual(stored.Spec.Size, now.Spec.Size)
}

// othersFailed reports whether all failed services are unselected and had already failed before this up.
//
// It returns false if containers have changed. The platform then decides whether the failures count against the change, and may roll it
// back.
func (p *deployPlan) othersFailed(now *steading.Environment) bool {
	reason := now.Status.GetCondition(steading.ConditionDeployed).Reason
	if changesPods(p.stored, now) || now.Status.Phase != steading.EnvironmentFailed || reason != steading.ReasonContainerCrashing || refusesChange(now) {
		return false
	}
	failed := failedServices(now)
	return len(failed) > 0 && !slices.ContainsFunc(failed, func(s steading.ServiceStatus) bool {
		return p.selection.has(s.Name) || power.StateOf(p.stored, s.Name) != steading.ServiceFailed
	})
}

// selectedRun reports whether each selected service runs, has completed, or is meant to be stopped.
func (p *deployPlan) selectedRun(e *steading.Environment) bool {
	return !slices.ContainsFunc(e.Spec.Services, func(s steading.Service) bool {
		return p.selection.has(s.Name) && !power.IsStopped(e, s.Name) && trace.StateOfService(power.StateOf(e, s.Name)) != trace.Good
	})
}

// checkFailed returns an error if a selected service has failed although the environment is ready. That can happen if an earlier change
// started the service. For any other failed service, checkFailed prints a note.
func (r *rollout) checkFailed(e *steading.Environment) error {
	for _, s := range failedServices(e) {
		if r.selection.has(s.Name) && r.mode == modeUp {
			if r.private != nil { // The message can quote the service's output.
				return fmt.Errorf("service %s has failed: run kubectl steading logs %s %[1]s", s.Name, client.NameOf(e))
			}
			return fmt.Errorf("service %s has failed (%s): run kubectl steading logs %s %[1]s", s.Name, s.Message, client.NameOf(e))
		}
		terminal.Sayf(r.Err, "Note: %s has failed, and this \"up\" does not start it again. See kubectl steading logs %s %[1]s", s.Name, client.NameOf(e))
	}
	return nil
}

func failedServices(e *steading.Environment) []steading.ServiceStatus {
	return slices.DeleteFunc(slices.Clone(e.Status.Services), func(s steading.ServiceStatus) bool { return s.State != steading.ServiceFailed })
}
