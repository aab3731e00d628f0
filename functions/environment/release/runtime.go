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
	"github.com/steading-dev/steading/functions/environment/volumes"
)

func (r Releases) emitRuntime(out *compose.Output) error {
	e, g := r.Env, r.Env.Grant()
	if !e.HasPlace() || g.Caps == nil || g.Version == "" || g.Chart == nil {
		return r.keep(out, observed.ChildRelease, e.Release)
	}
	granted, known := r.Workspace.Granted()
	if e.Release == nil && (!known || out.Children[observed.ChildBoundary].Object == nil) {
		return nil
	}
	var p runtimev1.ReleaseParameters
	if known {
		p = r.shared(names.Release(e.ID.Tenant), *g.Chart)
		p.Version = g.Version
		p.Registry = e.Tenant().Registry
		p.Operations = e.Tenant().Operations
		p.Workspace = granted
	} else {
		// The Release keeps its parameters, except for power, idle time and exposure.
		p = *e.Release.Spec.ForProvider.DeepCopy()
		p.Power = r.Power
		p.StopAfterIdle = ""
		p.BehindLogin = r.Exposure.BehindLogin()
	}
	r.withVolumes(&p, e.Release)
	p.Addresses = edge.Variables(e, r.Exposure, p.Chart)
	if p.Workspace != nil {
		p.Workspace.Exposed = r.Exposure.Ports
		p.Restarts = restartsOf(e.Annotations, p.Workspace.Containers())
		p.RollbackNotBefore = rollbackNotBefore(e.Annotations)
		if s := e.Schedule(); s != nil {
			p.StopAfterIdle = s.StopAfterIdle
		}
	}
	served := serves(e.Release, p.Version, p.Power) && e.Release.Status.AtProvider.Deployed.Caps.Equal(p.Caps)
	return e.Add(out, observed.ChildRelease, object(e.ChildMeta(), p), e.Release, served)
}

// Blocked reports whether the environment should run, and stays stopped because of a lost volume.
func (r Releases) Blocked() bool { return r.Power != steading.PowerStopped && volumes.Stops(r.Env) }

// Deployed returns the condition Deployed.
func (r Releases) Deployed(out compose.Output) xpv2.Condition {
	const t = steading.ConditionDeployed
	switch child := out.Children[observed.ChildRelease]; {
	case child.Object == nil:
		return compose.False(t, steading.ReasonWaitingForBoundary, "")
	case r.Blocked():
		return volumes.Deployed(r.Env)
	case !child.Ready:
		return r.deploying()
	case r.Power == steading.PowerStopped:
		return compose.True(t, steading.ReasonStopped, "scaled to zero")
	default:
		return compose.True(t, steading.ReasonDeployed, r.Env.Release.Status.AtProvider.Message)
	}
}

// deploying returns the condition Deployed for an unready Release. A Release without a status counts as installing: the provider
// reports no progress on quick installs.
func (r Releases) deploying() xpv2.Condition {
	var has *runtimev1.Deployed
	if existing := r.Env.Release; existing != nil {
		if c := notDeployed(steading.ConditionDeployed, existing); c.Message != "" || c.Reason != steading.ReasonRollingOut {
			return c
		}
		has = existing.Status.AtProvider.Deployed
	}
	version := r.Workspace.Version()
	if g := r.Env.Grant(); g != nil && g.Version != "" {
		version = g.Version
	}
	return compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, has.StepTo(version, r.Power))
}

// Phase is that of an environment that is placed on a cluster and has its data.
func Phase(e *observed.Environment, out compose.Output) steading.EnvironmentPhase {
	if out.Children[observed.ChildRelease].Ready {
		return steading.EnvironmentRunning
	}
	switch cmp.Or(e.Release, &runtimev1.Release{}).Status.AtProvider.State {
	case runtimev1.ReleaseFailed:
		return steading.EnvironmentFailed
	case runtimev1.ReleaseRolledBack, runtimev1.ReleaseDeployed:
		return steading.EnvironmentRunning
	default:
		return steading.EnvironmentProvisioning
	}
}

// Unseen explains why the status may be stale, for example because the cluster is unreachable. It is "" otherwise. Plugins up to
// v0.3.0 look for its first words.
func Unseen(e *observed.Environment) string {
	if e.Release == nil {
		return ""
	}
	if why, failed := compose.Failure(e.Release); failed && why.Message != "" {
		return "this is as it was seen last: " + why.Message
	}
	return ""
}
