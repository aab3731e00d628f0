package environment

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// gate returns what the environment needs of the gate, after its tenant's defaults and limits, or nil. It needs no grant, so a login
// holds even while the claim is refused.
func (s *stages) gate() *runtimev1.EdgeGate {
	var policy *steading.ExposePolicy
	if s.placement != nil && s.placement.Status.AtProvider.Tenant != nil {
		policy = s.placement.Status.AtProvider.Tenant.Expose
	}
	x := s.expose()
	g := &runtimev1.EdgeGate{Access: policy.AccessOf(x), Wake: policy.Wakes(x)}
	g.WakeOutsideHours = g.Wake && policy != nil && policy.WakeOutsideHours
	if !g.Wake && !g.NeedsLogin() {
		return nil
	}
	return g
}

// expose returns the access and the waking that the claim asks for. A plan keeps what holds, but cannot escape the tenant's limit.
func (s *stages) expose() steading.Expose {
	switch {
	case s.env.Spec.State != steading.StatePlanned || s.boundary == nil && s.workload == nil:
		return s.env.Spec.Expose
	case s.edge != nil && s.edge.Spec.ForProvider.Gate != nil:
		g := s.edge.Spec.ForProvider.Gate
		return steading.Expose{Access: g.Access, Wake: &g.Wake}
	case s.boundary != nil && s.boundary.Spec.ForProvider.BehindLogin:
		return steading.Expose{Access: steading.AccessOwners, Wake: new(false)}
	default:
		return steading.Expose{Access: steading.AccessPublic, Wake: new(false)}
	}
}

func (s *stages) behindLogin() bool { return s.gate().NeedsLogin() }

// keepEdge emits an existing Edge with only its gate changed.
func (s *stages) keepEdge(out *compose.Output) error {
	kept := s.edge.DeepCopy()
	if kept != nil {
		kept.Spec.ForProvider.Gate = s.gate()
	}
	return s.keep(out, edge, kept)
}

// keepRelease emits an existing Release with only its login changed.
func (s *stages) keepRelease(out *compose.Output, name string, observed *runtimev1.Release) error {
	kept := observed.DeepCopy()
	if kept != nil {
		kept.Spec.ForProvider.BehindLogin = s.behindLogin()
	}
	return s.keep(out, name, kept)
}

// gated returns the condition GateReady. A claim that never needed the gate does not get it.
func (s *stages) gated() []xpv2.Condition {
	const t = steading.ConditionGateReady
	switch {
	case s.edge == nil || s.edge.Spec.ForProvider.Gate == nil:
		if s.env.Status.GetCondition(t).Reason == "" {
			return nil
		}
		return []xpv2.Condition{compose.True(t, steading.ReasonGated, "the gate is not needed")}
	case s.edge.Status.AtProvider.Gate == nil:
		return []xpv2.Condition{compose.False(t, steading.ReasonExposing, "")}
	default:
		return []xpv2.Condition{verdict(t, s.edge, *s.edge.Status.AtProvider.Gate, steading.ReasonGated)}
	}
}

// needsGate lists the claim's settings that only the gate can honour.
func needsGate(x steading.Expose) (fields []string) {
	if x.Access.NeedsLogin() {
		fields = append(fields, "spec.expose.access")
	}
	if x.Wake != nil && *x.Wake {
		fields = append(fields, "spec.expose.wake")
	}
	return fields
}
