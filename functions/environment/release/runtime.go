package release

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/edge"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/volumeloss"
	"github.com/steading-dev/steading/internal/runtimechart"
)

func (r Releases) emitRuntime(out *compose.Output) error {
	e, g := r.Env, r.Env.Grant()
	if !e.IsPlaced() || g.Caps == nil || g.Version == "" || g.Chart == nil || r.awaitsProxy(e.Release) {
		return r.keep(out, observed.ChildRelease, e.Release)
	}
	granted, known := r.Workspace.Granted()
	if e.Release == nil && (!known || out.Children[observed.ChildBoundary].Object == nil) {
		return nil
	}
	// A start or restart that is requested together with a change waits until admission has decided on the change. Otherwise the
	// containers would run once more with their previous settings.
	mayStart := !r.Workspace.Undecided() || e.Refusal() != nil
	var p runtimev1.ReleaseParameters
	if known {
		p = r.shared(names.Release(e.ID.Tenant), *g.Chart)
		p.Version = g.Version
		p.Registry = e.Tenant().Registry
		p.Operations = e.Tenant().Operations
		p.Workspace = granted
	} else {
		// The current workspace is not granted, so keep the Release's parameters. Update only the power state, the idle period and the
		// exposure.
		p = *e.Release.Spec.ForProvider.DeepCopy()
		if mayStart || r.Power == steading.PowerStopped {
			p.Power = r.Power
		}
		// Admission replaces a chart that cannot be deployed, even while it refuses the workspace.
		if p.Power == steading.PowerStopped || runtimechart.Outdated(p.Chart.Version) {
			p.Chart = *g.Chart
		}
		p.StopAfterIdle = ""
		p.BehindLogin = r.Exposure.BehindLogin()
	}
	p.StartsEarly = r.StartsEarly
	r.withVolumes(&p, e.Release)
	r.Egress.ApplyTo(&p)
	p.Addresses = edge.Variables(e, r.Exposure)
	if p.Workspace != nil {
		p.Workspace.Exposed = r.Exposure.Ports
		if mayStart {
			p.Restarts = restartsOf(e.Annotations, p.Workspace.Containers())
		}
		p.RollbackNotBefore = rollbackNotBefore(e.Annotations)
		p.StopTimeout = stopTimeoutOf(e.Annotations)
		if s := e.Schedule(); s != nil {
			p.StopAfterIdle = s.StopAfterIdle
		}
	}
	served := serves(e.Release, p.Version, p.Power) && e.Release.Status.AtProvider.Deployed.Caps.Equal(p.Caps)
	return e.Add(out, observed.ChildRelease, object(e.ChildMeta(), p), e.Release, served)
}

// Blocked reports whether the environment should run, and stays stopped because of a lost volume.
func (r Releases) Blocked() bool { return r.Power != steading.PowerStopped && volumeloss.Stops(r.Env) }

// Deployed returns the condition Deployed.
func (r Releases) Deployed(out compose.Output) xpv2.Condition {
	const t = steading.ConditionDeployed
	switch child := out.Children[observed.ChildRelease]; {
	case child.Object == nil:
		return compose.False(t, steading.ReasonWaitingForBoundary, "")
	case r.Blocked():
		return volumeloss.Deployed(r.Env)
	case !child.Ready, r.awaitsGrant():
		return r.deploying()
	case r.Power == steading.PowerStopped:
		return compose.True(t, steading.ReasonStopped, "scaled to zero")
	default:
		return compose.True(t, steading.ReasonDeployed, r.Env.Release.Status.AtProvider.Message)
	}
}

// deploying returns the condition Deployed for an unready Release. A Release without a status is reported as installing, because the
// provider reports no progress for installs that finish quickly.
func (r Releases) deploying() xpv2.Condition {
	var has *runtimev1.Deployed
	if existing := r.Env.Release; existing != nil {
		if c := notDeployed(steading.ConditionDeployed, existing); c.Message != "" || c.Reason != steading.ReasonRollingOut {
			return c
		}
		has = existing.Status.AtProvider.Deployed
	}
	return compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, has.StepTo(r.Version(), r.Power))
}

// Version returns the version that is being deployed.
func (r Releases) Version() string {
	if g := r.Env.Grant(); g != nil && g.Version != "" && !r.awaitsGrant() {
		return g.Version
	}
	return r.Workspace.Version()
}

// awaitsGrant reports whether admission has not yet decided on a change to a deployed workspace. During that time, the claim already shows
// the status that it will have once the Release receives the change. Admission decides within moments, and showing a separate state would
// cost three writes.
func (r Releases) awaitsGrant() bool {
	e := r.Env
	return r.Workspace.Undecided() && e.Refusal() == nil && !e.Planned() && e.Release != nil && lastReportedDeployed(e.Release)
}

// lastReportedDeployed reports whether a Release's last reported state is Deployed, without a visible pause or a reconcile error. The
// provider may be working on a later spec.
func lastReportedDeployed(r *runtimev1.Release) bool {
	_, failed := compose.Failure(r)
	return r.Status.AtProvider.State == runtimev1.ReleaseDeployed && (r.Status.AtProvider.Paused == "" || isPausedByOrigin(r)) && !failed
}

// RollsOutSilently reports whether the provider is deploying a change without having reported it. The provider reports a rollout only if it
// takes long or fails.
func RollsOutSilently(r *runtimev1.Release) bool {
	return lastReportedDeployed(r) && compose.IsStale(r)
}

// IsRecovering reports whether a Release is unready although nothing is being deployed, for example because the kubelet restarts a
// container. r may be nil.
func IsRecovering(r *runtimev1.Release) bool {
	if r == nil || compose.IsStale(r) {
		return false
	}
	o := r.Status.AtProvider
	return o.State == runtimev1.ReleaseRollingOut && o.Deployed != nil && o.Deployed.Revision == o.Revision
}

// Phase returns the phase of an environment that is placed on a cluster and is not waiting for a restore.
func (r Releases) Phase(out compose.Output) steading.EnvironmentPhase {
	existing := cmp.Or(r.Env.Release, &runtimev1.Release{})
	switch state := existing.Status.AtProvider.State; {
	case out.Children[observed.ChildRelease].Ready && !r.awaitsGrant():
		return steading.EnvironmentRunning
	case lastReportedDeployed(existing), isPausedByOrigin(existing):
		return steading.EnvironmentProvisioning
	case state == runtimev1.ReleaseFailed:
		return steading.EnvironmentFailed
	case state == runtimev1.ReleaseRolledBack, state == runtimev1.ReleaseDeployed:
		return steading.EnvironmentRunning
	default:
		return steading.EnvironmentProvisioning
	}
}

// StaleMessage returns a message that explains why the status may be stale, for example because the cluster is unreachable, or "".
func StaleMessage(e *observed.Environment) string {
	if e.Release == nil {
		return ""
	}
	if why, failed := compose.Failure(e.Release); failed && why.Message != "" {
		return "this is as it was seen last: " + why.Message
	}
	return ""
}
