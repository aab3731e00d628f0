// Package update composes the Updater. It replaces the builds in the claim with those that the Updater requests, and reports the outcome of
// their deployment to the Updater.
package update

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/workspace"
)

// Updates is the state of an environment's updates. It is empty for a claim without an update policy.
type Updates struct {
	env     *observed.Environment
	status  runtimev1.UpdaterObservation
	targets []runtimev1.UpdateTarget
	// Unpinned is true until the digest of each image has been resolved in the registry. The images are not deployed until then, because
	// deploying the tag first and the digest later would restart the containers twice.
	Unpinned bool
}

// Apply writes the builds that the Updater requests into the spec. All other packages then treat them as part of the claim.
func Apply(e *observed.Environment) *Updates {
	u := &Updates{env: e}
	if !e.Spec.Updates() {
		return u
	}
	if e.Updater != nil {
		u.status = e.Updater.Status.AtProvider
	}
	u.targets = targetsOf(e, u.status)
	for _, t := range u.targets {
		if part := u.status.Part(t.Name(), t.Claimed); part != nil {
			e.Spec.Take(t.Name(), u.status.Wanted(part))
		} else if t.Source == runtimev1.SourceImage && t.Repository != "" {
			u.Unpinned = true
		}
	}
	// Clear the update policy, because the services are copied into the Release, and changing the policy must not redeploy them.
	for i := range e.Spec.Services {
		e.Spec.Services[i].Update = nil
	}
	return u
}

// IsRollingBack reports whether an update has failed, so that the environment must stay stopped until its data is restored.
func (u *Updates) IsRollingBack() bool { return u.status.Attempt.GoesBack() }

// Emit adds the Updater to an output that already has all other children and the status. An environment that is only planned (spec.state
// Planned) gets no Updater.
func (u *Updates) Emit(w workspace.Workspace, wanted steading.Power, out *compose.Output, st *steading.EnvironmentStatus) error {
	e := u.env
	if len(u.targets) == 0 || st.Phase == steading.EnvironmentExpired || e.Updater == nil && !e.IsPlaced() {
		out.Conditions = append(out.Conditions, e.ProblemCondition(steading.ConditionUpdated, "", "")...)
		return nil
	}
	report, err := trial{env: e, attempt: u.status.Attempt, version: w.Version(), power: wanted}.report(u.status.StepID(), *out)
	if err != nil {
		return err
	}
	p := runtimev1.UpdaterParameters{
		Identity:      e.ID,
		Claim:         e.Claim,
		Targets:       u.targets,
		Request:       e.AskedUpdate(),
		OnMachine:     e.OnMachine(),
		Report:        report,
		PullSecretRef: cmp.Or(e.Tenant().Registry, &steading.Registry{}).PullSecretRef,
	}
	for _, c := range w.Containers() {
		if check := c.Check(); check != nil {
			p.ReadyWithinSeconds = max(p.ReadyWithinSeconds, check.WithinSeconds)
		}
	}
	out.Add(observed.ChildUpdater, compose.Child{
		Object: &runtimev1.Updater{
			TypeMeta:   observed.TypeMeta(runtimev1.GroupVersion, runtimev1.UpdaterKind),
			ObjectMeta: e.ChildMeta(),
			Spec:       runtimev1.UpdaterSpec{ForProvider: p},
		},
		// Count the Updater as ready once it has reported Ready for any generation. Otherwise each change of its spec would briefly make
		// the claim unready.
		Ready: e.Updater != nil && e.Updater.GetCondition(xpv2.TypeReady).Status == "True",
	})
	u.setStatus(out, st)
	return nil
}
