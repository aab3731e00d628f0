package environment

import (
	"cmp"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/equality"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// onMachine reports whether the environment was placed on a machine.
func (s *stages) onMachine() bool { return s.workload != nil || s.grant().OnMachine() }

// clusterOnly lists the claim's settings that admission must refuse on a machine and cannot see elsewhere in the request.
func (s *stages) clusterOnly() []string {
	spec := s.env.Spec
	if spec.ContextRef == nil && !s.onMachine() {
		return nil
	}
	var fields []string
	if spec.Backup != nil {
		fields = append(fields, "spec.backup")
	}
	if spec.Class != "" {
		fields = append(fields, "spec.class")
	}
	if spec.From != nil {
		fields = append(fields, "spec.from")
	}
	if spec.Network != nil && spec.Network.Isolated {
		fields = append(fields, "spec.network.isolated")
	}
	if spec.Repository != nil {
		fields = append(fields, "spec.repository")
	}
	if spec.StopAfterIdle != "" {
		fields = append(fields, "spec.stopAfterIdle")
	}
	return slices.Concat(fields, stackFields(spec), needsGate(spec.Expose))
}

// composeOnMachine completes an output that has the Placement.
func (s *stages) composeOnMachine(out compose.Output) (compose.Output, error) {
	if err := s.emitWorkload(&out); err != nil {
		return compose.Output{}, err
	}
	out.Ready = out.Children[placement].Ready && out.Children[workload].Ready || s.resizes(out) ||
		s.followsSchedule() && s.workload != nil && !s.workload.Failed() && s.workload.Status.AtProvider.StaleSince == nil
	out.Conditions = slices.Concat([]xpv2.Condition{s.admitted(), s.placed(), s.workloadDeployed(out), s.portsExposed()}, s.restored(), s.scheduled())
	// Crossplane keeps the conditions that the claim had before it was placed.
	out.Conditions = append(out.Conditions,
		compose.True(steading.ConditionBoundaryReady, steading.ReasonStands, "a machine needs no namespace"), s.certified())
	out.Conditions = append(out.Conditions, s.componentsDeployed(out)...)

	status := s.status(out)
	if g := s.grant(); g != nil {
		d := s.placement.Status.AtProvider.Deployed
		status.Phase, status.Image = s.workload.Phase(d != nil), g.Image
		if d != nil {
			status.DeployedVersion, status.Power = d.Version, d.Power
		}
	}
	if status.Ports = s.addresses(); len(status.Ports) > 0 {
		status.Address = status.Ports[0].Address
	}
	out.Status = &status
	out.Events = s.events(status, out.Conditions)
	out.Conditions = append(out.Conditions, s.findings()...)
	return out, nil
}

// resizes reports whether a ready environment is only changing its size, which interrupts nothing. Any other change makes the claim
// unready in its first reconcile, and so in the later ones too.
func (s *stages) resizes(out compose.Output) bool {
	asked, _ := out.Children[placement].Object.(*runtimev1.Placement)
	desired, _ := out.Children[workload].Object.(*enginev1.Workload)
	if asked == nil || desired == nil || s.placement == nil || s.workload == nil || s.refusal() != nil {
		return false
	}
	request := asked.Spec.ForProvider.Request
	request.Size = s.placement.Spec.ForProvider.Request.Size
	_, failed := compose.Failure(s.workload)
	return s.env.Status.GetCondition(xpv2.TypeReady).Status == "True" && s.workload.GetCondition(xpv2.TypeReady).Status == "True" && !failed &&
		equality.Semantic.DeepEqual(request, s.placement.Spec.ForProvider.Request) &&
		equality.Semantic.DeepEqual(unsized(desired), unsized(s.workload))
}

// unsized returns a Workload's parameters without those that never touch its container's processes.
func unsized(w *enginev1.Workload) *enginev1.WorkloadParameters {
	p := w.Spec.ForProvider.DeepCopy()
	if p.Resources, p.AcceptLoss = (enginev1.Resources{}), ""; p.Environment != nil {
		p.Environment.Caps, p.Environment.Ports = steading.Resources{}, nil
	}
	return p
}

// seenOnMachine returns what provider-engine has seen of the workspace.
func (s *stages) seenOnMachine() runtimev1.WorkspaceObservation {
	seen := runtimev1.WorkspaceObservation{Unmeasured: "use is not measured on a machine"}
	if s.workload != nil {
		o := s.workload.Status.AtProvider
		seen.NotKept, seen.Ports = cmp.Or(o.Lost, o.NotKept), o.Listening
	}
	return seen
}

// workloadDeployed derives the condition Deployed from the Workload.
func (s *stages) workloadDeployed(out compose.Output) xpv2.Condition {
	switch {
	case out.Children[workload].Ready && s.power() == steading.PowerStopped:
		message := "the container is stopped"
		if waits := s.workload.GetCondition(xpv2.TypeReady).Message; waits != "" {
			message += ", and " + waits
		}
		return compose.True(steading.ConditionDeployed, steading.ReasonStopped, message)
	case out.Children[workload].Ready:
		return compose.True(steading.ConditionDeployed, steading.ReasonDeployed, "")
	case s.workload == nil:
		return compose.False(steading.ConditionDeployed, steading.ReasonRollingOut, "creating the container")
	}
	c := compose.NotReady(steading.ConditionDeployed, s.workload)
	c.Reason = cmp.Or(claimReasons[c.Reason], c.Reason)
	return c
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

// portsExposed says whether the exposed ports have addresses.
func (s *stages) portsExposed() xpv2.Condition {
	ports, unknown := s.published()
	switch {
	case s.exposes() && s.behindLogin():
		return compose.False(steading.ConditionExposed, steading.ReasonGateMissing,
			"a machine has no login, so its ports stay closed: set spec.expose.access to Public, if the Tenant allows that")
	case len(unknown) > 0:
		return compose.False(steading.ConditionExposed, steading.ReasonRouteRefused,
			"a machine exposes only ports of the runtime: add "+strings.Join(unknown, ", ")+" to spec.runtime.ports, or change spec.expose.services")
	case len(ports) == 0:
		return compose.False(steading.ConditionExposed, steading.ReasonNotExposed, "expose is not asked for")
	case len(s.addresses()) < len(ports):
		return compose.False(steading.ConditionExposed, steading.ReasonExposing, "")
	default:
		return compose.True(steading.ConditionExposed, steading.ReasonExposed, "")
	}
}

func (s *stages) addresses() []steading.PortAddress {
	if s.workload == nil {
		return nil
	}
	bound := s.workload.Status.AtProvider.Ports
	if _, known := s.workspace(); len(bound) > 0 && (!known || s.env.Spec.State == steading.StatePlanned) {
		return s.env.Status.Ports // The claim's ports may differ from the running container's.
	}
	var all []steading.PortAddress
	ports, _ := s.published()
	for _, p := range ports {
		if i := slices.IndexFunc(bound, func(b enginev1.PublishedPort) bool { return b.Port == p.Port }); i >= 0 {
			all = append(all, steading.PortAddress{Name: p.Name, Address: bound[i].Address})
		}
	}
	return all
}
