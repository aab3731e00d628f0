// Package release composes the Releases: one for the runtime and the services, and one for each component.
package release

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/egress"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/unfinishedrestore"
	"github.com/steading-dev/steading/functions/environment/volumeloss"
	"github.com/steading-dev/steading/functions/environment/workspace"
)

// Releases composes the Helm releases of an environment.
type Releases struct {
	Env       *observed.Environment
	Workspace workspace.Workspace
	Exposure  edge.Exposure
	Egress    *egress.Restriction
	Power     steading.Power
	// StartsEarly is the runtime's [runtimev1.ReleaseParameters.StartsEarly].
	StartsEarly bool
}

// Emit adds the Releases as granted, and keeps existing ones. It does not wait for the Boundary to become ready, which would cost another
// reconcile. Each Release waits for the Boundary itself.
func (r Releases) Emit(out *compose.Output) error {
	if err := r.emitRuntime(out); err != nil {
		return err
	}
	return r.emitComponents(out)
}

// shared returns the parameters that all of the environment's Releases share. The grant must have a context and caps.
func (r Releases) shared(name string, chart runtimev1.Chart) runtimev1.ReleaseParameters {
	g := r.Env.Grant()
	return runtimev1.ReleaseParameters{
		Identity:    r.Env.ID,
		Claim:       r.Env.Claim,
		Context:     g.Context,
		Namespace:   r.Env.OwnNamespace(),
		ReleaseName: name,
		Chart:       chart,
		Power:       r.Power,
		BehindLogin: r.Exposure.BehindLogin(),
		Caps:        *g.Caps,
		Docker:      g.Docker,
		Class:       g.Class,
	}
}

// withVolumes sets p.Power to Stopped while any volume of the environment is lost, and after an unfinished refresh. It also passes on the
// user's acceptance of lost or partially restored volumes.
func (r Releases) withVolumes(p *runtimev1.ReleaseParameters, existing *runtimev1.Release) {
	p.Power = volumeloss.Power(r.Env, existing, p.Power)
	if unfinishedrestore.Stops(r.Env) {
		p.Power = steading.PowerStopped
	}
	p.AcceptLoss = volumeloss.Accepted(r.Env, existing)
	if p.Component == nil {
		p.AcceptRestore = unfinishedrestore.Accepted(r.Env)
	}
}

// awaitsProxy reports whether a Release has to stay as it is until the egress proxy has an address. A stop does not wait.
func (r Releases) awaitsProxy(existing *runtimev1.Release) bool {
	return r.Egress.AwaitsProxy() && (existing == nil || r.Power != steading.PowerStopped)
}

func object(meta metav1.ObjectMeta, p runtimev1.ReleaseParameters) *runtimev1.Release {
	return &runtimev1.Release{
		TypeMeta:   observed.TypeMeta(runtimev1.GroupVersion, runtimev1.ReleaseKind),
		ObjectMeta: meta,
		Spec:       runtimev1.ReleaseSpec{ForProvider: p},
	}
}

// keep emits an existing Release, and updates only its BehindLogin and Egress settings. If the Release has a lost or partially restored
// volume, it also updates the power state and the user's acceptance.
func (r Releases) keep(out *compose.Output, child string, existing *runtimev1.Release) error {
	kept := existing.DeepCopy()
	if kept != nil {
		kept.Spec.ForProvider.BehindLogin = r.Exposure.BehindLogin()
		r.Egress.ApplyTo(&kept.Spec.ForProvider)
		if kept.Status.AtProvider.Volumes.GetLoss() != "" || kept.Status.AtProvider.UnfinishedRestore != nil || unfinishedrestore.Stops(r.Env) {
			r.withVolumes(&kept.Spec.ForProvider, existing)
		}
	}
	return r.Env.Keep(out, child, kept)
}

// serves reports whether the Release exists, and has deployed the given version in the given power state.
func serves(existing *runtimev1.Release, version string, power steading.Power) bool {
	if existing == nil {
		return false
	}
	o := existing.Status.AtProvider
	return o.State == runtimev1.ReleaseDeployed && o.Deployed != nil && o.Deployed.Version == version && o.Deployed.Power == power
}

// IsHealthy reports whether the runtime has a Release, and no Release has failed.
func IsHealthy(e *observed.Environment) bool {
	return e.Release != nil && !slices.ContainsFunc(e.Releases(), func(r *runtimev1.Release) bool {
		o := r.Status.AtProvider
		return o.State == runtimev1.ReleaseFailed || o.State == runtimev1.ReleaseRolledBack || o.FailedRequest != ""
	})
}

// SetStatus adds the deployed version, image, power state and components to the status.
func SetStatus(e *observed.Environment, out compose.Output, st *steading.EnvironmentStatus) {
	st.Components = componentStatuses(e, out)
	st.UnlistedImages = unlistedImages(e)
	if e.Release == nil {
		return
	}
	st.Image = e.Release.Status.AtProvider.Image
	if restored := e.RolledBackTo(); restored != nil {
		st.Image = restored.Image
	}
	if Pause(e) != "" {
		st.PausedBy = e.Release.Status.AtProvider.PausedBy
	}
	if cause := e.Release.Status.AtProvider.Rollback; cause.Reason != "" {
		st.Rollback = &cause
	}
	if d := e.Release.Status.AtProvider.Deployed; d != nil {
		st.DeployedVersion = d.Version
		st.Power = d.Power
	}
}

// unlistedImages returns the image repositories of the containers and of the components' charts that allowedImages does not cover. It
// includes images that are not running yet.
func unlistedImages(e *observed.Environment) (all []string) {
	if len(e.Tenant().AllowedImages) == 0 {
		return nil
	}
	if e.Release != nil {
		for _, c := range e.Release.Spec.ForProvider.Workspace.Containers() {
			if repository := observed.RepositoryOf(c.Image); repository != "" {
				all = append(all, repository)
			}
		}
	}
	for _, r := range e.Components {
		if repositories := r.Status.AtProvider.Repositories; repositories != nil {
			all = append(all, *repositories...)
		}
	}
	all = slices.DeleteFunc(all, e.Allows)
	slices.Sort(all)
	return slices.Compact(all)
}

// notDeployed returns a False condition with the Release's reason and message.
func notDeployed(t xpv2.ConditionType, r *runtimev1.Release) xpv2.Condition {
	if o := r.Status.AtProvider; o.Reason != "" {
		return observed.FalseCondition(t, r, o.Reason, o.Message)
	}
	c := compose.NotReady(t, r)
	if c.Reason == xpv2.ReasonCreating {
		c.Reason = steading.ReasonRollingOut
	}
	return c
}
