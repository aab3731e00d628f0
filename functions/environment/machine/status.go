package machine

import (
	"cmp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Deployed derives the condition Deployed from the Workload.
func (c Container) Deployed(out compose.Output) xpv2.Condition {
	const t = steading.ConditionDeployed
	workload := c.Env.Workload
	switch ready := out.Children[observed.ChildWorkload].Ready; {
	case ready && c.Power == steading.PowerStopped:
		message := "the container is stopped"
		if waits := workload.GetCondition(xpv2.TypeReady).Message; waits != "" {
			message += ", and " + waits
		}
		return compose.True(t, steading.ReasonStopped, message)
	case ready:
		return compose.True(t, steading.ReasonDeployed, "")
	case workload == nil:
		return compose.False(t, steading.ReasonRollingOut, "creating the container")
	}
	condition := compose.NotReady(t, workload)
	condition.Reason = cmp.Or(claimReasons[condition.Reason], condition.Reason)
	return condition
}

// claimReasons translate a Workload's reasons into those that environments have on clusters.
var claimReasons = map[xpv2.ConditionReason]xpv2.ConditionReason{
	xpv2.ReasonCreating:          steading.ReasonRollingOut,
	enginev1.ReasonPulling:       steading.ReasonRollingOut,
	enginev1.ReasonUpdating:      steading.ReasonRollingOut,
	enginev1.ReasonNodeNotReady:  steading.ReasonTargetUnreachable,
	enginev1.ReasonSourceMissing: steading.ReasonValuesUnusable,
	enginev1.ReasonUnplaced:      steading.ReasonUnschedulable,
	enginev1.ReasonFailed:        steading.ReasonDeployFailed,
	enginev1.ReasonVolumeLost:    steading.ReasonDeployFailed,
	enginev1.ReasonUnsupported:   steading.ReasonDeployFailed,
}

// Exposed returns the condition Exposed, which reports whether the exposed ports are published.
func (c Container) Exposed() xpv2.Condition {
	const t = steading.ConditionExposed
	ports, unknown := c.published()
	switch {
	case c.Exposure.Asked && c.Exposure.BehindLogin():
		return compose.False(t, steading.ReasonGateMissing,
			"sign-in is not supported on a machine, so the environment's ports stay closed: set spec.expose.access to Public, if the Tenant allows that")
	case len(unknown) > 0:
		return compose.False(t, steading.ReasonRouteRefused,
			"a machine exposes only ports of the runtime: add "+strings.Join(unknown, ", ")+" to spec.runtime.ports, or change spec.expose.services")
	case len(ports) == 0:
		return compose.False(t, steading.ReasonNotExposed, "exposure is not enabled in spec.expose")
	case len(c.addresses()) < len(ports):
		return compose.False(t, steading.ReasonExposing, "")
	default:
		return compose.True(t, steading.ReasonExposed, "")
	}
}

// SetStatus adds the container's phase, version and published ports to the status.
func (c Container) SetStatus(st *steading.EnvironmentStatus) {
	if g := c.Env.Grant(); g != nil {
		d := c.Env.Admission().Deployed
		st.Phase = c.Env.Workload.Phase(d != nil)
		st.Image = c.withDigest(g.Image)
		if d != nil {
			st.DeployedVersion = d.Version
			st.Power = d.Power
		}
	}
	st.Ports = c.addresses()
	if len(st.Ports) > 0 {
		st.Address = st.Ports[0].Address
	}
}

// withDigest returns a copy of the granted image, with the digest that the machine resolved it to.
func (c Container) withDigest(granted *steading.ChosenImage) *steading.ChosenImage {
	image := granted.DeepCopy()
	if image != nil && c.Env.Workload != nil {
		if digest, pinned := strings.CutPrefix(c.Env.Workload.Status.AtProvider.PinnedImage, image.Ref+"@"); pinned {
			image.Digest = digest
		}
	}
	return image
}

func (c Container) addresses() (all []steading.PortAddress) {
	if c.Env.Workload == nil {
		return nil
	}
	bound := c.Env.Workload.Status.AtProvider.Ports
	if _, known := c.Workspace.Granted(); len(bound) > 0 && (!known || c.Env.Planned()) {
		return c.Env.Status.Ports // Keep the old status: the claim's ports may differ from the container's.
	}
	ports, _ := c.published()
	for _, p := range ports {
		if i := slices.IndexFunc(bound, func(b enginev1.PublishedPort) bool { return b.Port == p.Port }); i >= 0 {
			all = append(all, steading.PortAddress{Name: p.Name, Address: bound[i].Address})
		}
	}
	return all
}
