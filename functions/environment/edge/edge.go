package edge

import (
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Emit adds the Edge together with the Release, if the context can expose services. It omits the Edge when the claim exposes nothing, so
// that Crossplane deletes it. While spec.state is Planned, an existing Edge is kept.
func Emit(e *observed.Environment, x Exposure, out *compose.Output) error {
	ingress := ingressOf(e)
	switch {
	case !x.Asked:
		return nil
	case e.Planned() || !e.IsPlaced() || ingress == nil: // Keep the Edge: the exposure may be missing only briefly.
		return keep(e, x, out)
	case e.Edge == nil && out.Children[observed.ChildRelease].Object == nil:
		return nil
	}
	p := runtimev1.EdgeParameters{
		Identity:          e.ID,
		Claim:             e.Claim,
		Context:           e.Grant().Context,
		Namespace:         e.OwnNamespace(),
		Exposure:          *ingress,
		CertificateSecret: names.TLSSecret(e.ID.Tenant, e.ID.Environment),
		Gate:              x.Gate,
		Invited:           e.Spec.Invited(),
		Services:          exposedServices(e, x),
		Routes:            x.Routes,
	}
	desired := &runtimev1.Edge{
		TypeMeta:   observed.TypeMeta(runtimev1.GroupVersion, runtimev1.EdgeKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       runtimev1.EdgeSpec{ForProvider: p},
	}
	return e.Add(out, observed.ChildEdge, desired, e.Edge, true)
}

// exposedServices returns the exposed services with their hostnames. The context must have an exposure.
func exposedServices(e *observed.Environment, x Exposure) (all []runtimev1.ExposedService) {
	ingress := ingressOf(e)
	for _, entry := range x.Services {
		service, port, _ := strings.Cut(entry, ":")
		all = append(all, runtimev1.ExposedService{
			Name:    service,
			Host:    ingress.Host(service, e.ID),
			Service: names.ServiceOf(e.ID.Tenant, service),
			Port:    port,
		})
	}
	return all
}

// keep emits an existing Edge, and updates only its gate settings, invited users and routes.
func keep(e *observed.Environment, x Exposure, out *compose.Output) error {
	kept := e.Edge.DeepCopy()
	if kept != nil {
		kept.Spec.ForProvider.Gate = x.Gate
		kept.Spec.ForProvider.Invited = e.Spec.Invited()
		kept.Spec.ForProvider.Routes = x.Routes
	}
	return e.Keep(out, observed.ChildEdge, kept)
}

// SetStatus adds the URLs and their access to the status.
func SetStatus(e *observed.Environment, st *steading.EnvironmentStatus) {
	if e.Edge == nil {
		return
	}
	p, o := e.Edge.Spec.ForProvider, e.Edge.Status.AtProvider
	if o.Exposed.OK && len(p.Services) > 0 {
		st.Hostname = p.Services[0].Host
		st.URL = o.URL
	}
	st.Addresses = addressesOf(e.Edge)
	if p.Gate.NeedsLogin() {
		st.Access = p.Gate.Access
	}
}

// Conditions returns the conditions Exposed, GateReady and CertificateReady.
func Conditions(e *observed.Environment, x Exposure) []xpv2.Condition {
	return slices.Concat([]xpv2.Condition{exposed(e, x)}, gated(e), []xpv2.Condition{Certified(e)})
}

func exposed(e *observed.Environment, x Exposure) xpv2.Condition {
	const t = steading.ConditionExposed
	switch {
	case !x.Asked:
		return compose.False(t, steading.ReasonNotExposed, "exposure is not enabled in spec.expose")
	case e.Edge != nil:
		return conditionFromCheck(t, e.Edge, e.Edge.Status.AtProvider.Exposed, steading.ReasonExposed)
	case !e.IsPlaced():
		return compose.False(t, steading.ReasonWaitingForPlacement, "")
	case e.Admission().Exposure == nil:
		return compose.False(t, steading.ReasonNotExposed, "services cannot be exposed, because the context has no ingress and zone")
	default:
		return compose.False(t, steading.ReasonExposing, "")
	}
}

// gated returns the condition GateReady. It returns no condition for a claim that never needed the gate.
func gated(e *observed.Environment) []xpv2.Condition {
	const t = steading.ConditionGateReady
	switch needed := e.Edge != nil && e.Edge.Spec.ForProvider.Gate != nil; {
	case !needed && !e.Had(t):
		return nil
	case !needed:
		return []xpv2.Condition{compose.True(t, steading.ReasonGated, "the auth proxy is not needed")}
	case e.Edge.Status.AtProvider.Gate == nil:
		return []xpv2.Condition{compose.False(t, steading.ReasonExposing, "")}
	default:
		return []xpv2.Condition{conditionFromCheck(t, e.Edge, *e.Edge.Status.AtProvider.Gate, steading.ReasonGated)}
	}
}

// Certified returns the condition CertificateReady.
func Certified(e *observed.Environment) xpv2.Condition {
	if e.Edge == nil {
		return compose.False(steading.ConditionCertificateReady, steading.ReasonNotExposed, "")
	}
	return conditionFromCheck(steading.ConditionCertificateReady, e.Edge, e.Edge.Status.AtProvider.Certificate, steading.ReasonIssued)
}

// conditionFromCheck converts one of an Edge's check results to a condition.
func conditionFromCheck(t xpv2.ConditionType, e *runtimev1.Edge, v runtimev1.Verdict, good xpv2.ConditionReason) xpv2.Condition {
	switch {
	case v.OK:
		return compose.True(t, good, "")
	case v.Reason == "":
		return compose.NotReady(t, e)
	default:
		return observed.FalseCondition(t, e, v.Reason, v.Message)
	}
}
