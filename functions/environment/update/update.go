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

// Updates is the state of an environment's updates. It is empty for a claim without an update policy or spec.backupBeforeUpgrade.
type Updates struct {
	env     *observed.Environment
	status  runtimev1.UpdaterObservation
	targets []runtimev1.UpdateTarget
	// upgrade is nil without spec.backupBeforeUpgrade.
	upgrade *upgrade
	// Unpinned is true until the digest of each image has been resolved in the registry. The images are not deployed until then, because
	// deploying the tag first and the digest later would restart the containers twice.
	Unpinned bool
}

// Apply writes the builds that the Updater requests into the spec. All other packages then treat them as part of the claim.
func Apply(e *observed.Environment) (*Updates, error) {
	u := &Updates{env: e}
	if !e.Spec.Updates() && !e.Spec.BackupBeforeUpgrade {
		return u, nil
	}
	if e.Updater != nil {
		u.status = e.Updater.Status.AtProvider
	}
	if e.Spec.BackupBeforeUpgrade {
		return u, u.holdUpgrade()
	}
	u.takeBuilds()
	return u, nil
}

// holdUpgrade keeps the previous versions in the spec until the Updater tries the new ones. A plan shows the new versions, because it
// deploys nothing.
func (u *Updates) holdUpgrade() (err error) {
	u.upgrade, err = upgradeOf(u.env, u.status)
	if err != nil {
		return err
	}
	u.targets = []runtimev1.UpdateTarget{u.upgrade.target}
	if !u.isTrying() && !u.env.Planned() {
		u.env.Spec = *u.upgrade.accepted.DeepCopy()
	}
	return nil
}

func (u *Updates) isTrying() bool {
	return u.status.Attempt != nil && u.status.Attempt.Step == runtimev1.StepTrying
}

func (u *Updates) takeBuilds() {
	e := u.env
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
}

// IsRollingBack reports whether an update has failed, so that the environment must stay stopped until its data is restored. It is also
// true as soon as the claim withdraws an upgrade that is being tried, so that the previous versions never start on migrated data.
func (u *Updates) IsRollingBack() bool {
	return u.status.Attempt.GoesBack() || u.upgrade != nil && u.isTrying() && u.status.Attempt.Export != "" && !u.upgrade.isPending()
}

// needsUpdater reports whether the output gets an Updater. The Updater of an upgrade is created only once the environment works, because
// it records the versions to which a rollback returns.
func (u *Updates) needsUpdater(out *compose.Output, st *steading.EnvironmentStatus) bool {
	switch e := u.env; {
	case len(u.targets) == 0, st.Phase == steading.EnvironmentExpired:
		return false
	case e.Updater != nil:
		return true
	case u.upgrade != nil:
		return out.Ready && st.Phase == steading.EnvironmentRunning && !e.Planned()
	default:
		return e.IsPlaced()
	}
}

// Emit adds the Updater to an output that already has all other children and the status. An environment that is only planned (spec.state
// Planned) gets no Updater.
func (u *Updates) Emit(w workspace.Workspace, wanted steading.Power, out *compose.Output, st *steading.EnvironmentStatus) error {
	e := u.env
	if !u.needsUpdater(out, st) {
		out.Conditions = append(out.Conditions, e.ProblemCondition(steading.ConditionUpdated, "", "")...)
		return nil
	}
	report, err := trial{env: e, attempt: u.status.Attempt, version: w.Version(), power: wanted, whole: u.upgrade != nil}.report(u.status.StepID(), *out)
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
	u.setStatus(wanted, out, st)
	return nil
}
