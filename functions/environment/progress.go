package environment

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// withoutRoutineDecision removes the condition Admitted=False with reason PendingDecision, if the previous request was fully granted.
// Crossplane then keeps Admitted=True while admission decides, which saves two status changes. The claim is still unready in the meantime.
func withoutRoutineDecision(e *observed.Environment, conditions []xpv2.Condition) []xpv2.Condition {
	if e.Grant() == nil || e.Status.GetCondition(steading.ConditionAdmitted).Status != "True" {
		return conditions
	}
	return slices.DeleteFunc(conditions, func(c xpv2.Condition) bool {
		return c.Type == steading.ConditionAdmitted && c.Reason == steading.ReasonPendingDecision
	})
}

// collapseInitialConditions replaces a new environment's conditions with a single condition while the environment progresses normally
// toward Ready. Each change of the conditions would cost Crossplane three writes and their reconciles. The rest of the status is updated as
// usual, because it changes together with the list of children, which Crossplane writes anyway.
//
// The full conditions appear permanently as soon as anything other than normal progress is reported, or a Release reports a state. A
// Release reports a state within a minute.
func (c *composition) collapseInitialConditions() {
	e := c.env
	if c.out.Ready || e.Had(steading.ConditionAdmitted) || e.Planned() || !c.workspace.Deploys() || reportsMoreThanProgress(e, c.out.Conditions) {
		return
	}
	step := (*runtimev1.Deployed)(nil).StepTo(c.workspace.Version(), c.power)
	c.out.Conditions = []xpv2.Condition{compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, step)}
}

// reportsMoreThanProgress reports whether a condition or a child reports anything other than a first deployment in progress.
func reportsMoreThanProgress(e *observed.Environment, conditions []xpv2.Condition) bool {
	stalls := func(c xpv2.Condition) bool { return c.Status != "True" && !claimstatus.Of(c.Reason).Routine }
	reports := func(r *runtimev1.Release) bool { return r.Status.AtProvider.State != "" || hasReconcileError(r) }
	return slices.ContainsFunc(conditions, stalls) || slices.ContainsFunc(e.Releases(), reports) ||
		e.Placement != nil && hasReconcileError(e.Placement) || e.Boundary != nil && hasReconcileError(e.Boundary) || e.Edge != nil && hasReconcileError(e.Edge)
}

func hasReconcileError(child compose.Conditioned) bool {
	_, failed := compose.Failure(child)
	return failed
}

// inProgress reports whether the result of the current spec is still unknown. Normal progress is not a result, because reporting the
// generation for it would cost another change of the status.
func (c *composition) inProgress() (bool, error) {
	e, conditions := c.env, c.out.Conditions
	switch {
	case !slices.ContainsFunc(conditions, func(c xpv2.Condition) bool { return c.Type == steading.ConditionObserved }):
		return true, nil
	case !c.out.Ready:
		return !slices.ContainsFunc(conditions, isUnusual) && c.status.Phase != steading.EnvironmentFailed, nil
	case c.status.Phase == steading.EnvironmentExpired:
		return false, nil
	}
	// An environment with a schedule can stay ready during a rollout, and a child stays ready until Crossplane has removed a field from it.
	reported, err := e.HaveReported(c.out, append(decidingChildren(e), observed.ChildBoundary)...)
	return !reported || mayStillFail(e), err
}

// isUnusual reports whether a condition describes a failure, or a wait that does not occur in every change. It ignores the conditions
// that can be false in a working environment, because they would make every change of that environment unusual.
func isUnusual(c xpv2.Condition) bool {
	if c.Type == steading.ConditionPaused || claimstatus.IsMinor(c.Type) {
		return false
	}
	reason := claimstatus.Of(c.Reason)
	return c.Status != "True" && !reason.Routine && reason.Function != claimstatus.Note
}
