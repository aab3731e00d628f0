// Package edge computes which services an environment exposes and who may access them, and composes the Edge.
package edge

import (
	"cmp"
	"slices"
	"strings"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
	"github.com/steading-dev/steading/functions/environment/workspace"
	"github.com/steading-dev/steading/internal/urlaccess"
)

// mcp is the default of expose.services.
const mcp = "mcp"

// An Exposure describes the services, ports and routes that an environment exposes.
type Exposure struct {
	// Asked is true if the claim exposes any service. It is also true if spec.state is Planned and an Edge exists.
	Asked bool
	// Services are the entries of expose.services, with their default resolved.
	Services []string
	// Ports are the names of the runtime's ports that its network policy opens.
	Ports []string
	// Gate contains the environment's gate settings, or is nil. The settings need no grant, so sign-in is enforced even while the claim is
	// rejected.
	Gate *runtimev1.EdgeGate
	// Routes are the routes for the Edge.
	Routes []steading.Route
}

// ExposureOf returns the exposure of an environment with the given workspace. inherited is the value of status.inheritedAccess.
func ExposureOf(e *observed.Environment, w workspace.Workspace, inherited steading.Access) Exposure {
	x := Exposure{Services: servicesOf(e.Spec.Expose.Services, w.Containers())}
	policy := policyOf(e)
	claim := *e.Environment
	claim.Status.InheritedAccess = inherited
	asked, hosts := accessOf(e, urlaccess.Effective(&claim, policy), x.Services)
	x.Routes = routesOf(policy, asked, hosts)
	x.Gate = gateOf(policy, asked, x.Routes)
	enabled := e.Spec.Expose.Enabled == nil || *e.Spec.Expose.Enabled
	x.Asked = e.Planned() && e.Edge != nil || e.Spec.Type == steading.TypeRuntime && enabled && len(x.Services) > 0
	switch {
	case e.Planned() && e.Release != nil && e.Release.Spec.ForProvider.Workspace != nil:
		x.Ports = e.Release.Spec.ForProvider.Workspace.Exposed
	case x.Asked:
		reached := slices.Clone(x.Services)
		for _, r := range x.Routes {
			reached = append(reached, r.Service)
		}
		x.Ports = namedPorts(w.Runtime().Ports, reached)
	}
	return x
}

// policyOf returns the Tenant's settings for the environment's URLs. A machine does not support sign-in, so its default is Public.
func policyOf(e *observed.Environment) *steading.ExposePolicy {
	policy := *cmp.Or(e.Tenant().Expose, &steading.ExposePolicy{})
	if e.OnMachine() {
		policy.Access = cmp.Or(policy.Access, steading.AccessPublic)
	}
	return &policy
}

// ingressOf returns the exposure settings of the environment's context, or nil. If the Edge already exists in the same zone, the result
// keeps the Edge's WildcardCertificate setting. That setting determines the format of hostnames, and users have saved links to them.
func ingressOf(e *observed.Environment) *runtimev1.Exposure {
	x := e.Admission().Exposure.DeepCopy()
	if x != nil && e.Edge != nil && e.Edge.Spec.ForProvider.Exposure.Zone == x.Zone {
		x.Ingress.WildcardCertificate = e.Edge.Spec.ForProvider.Exposure.Flat()
	}
	return x
}

// BehindLogin reports whether only the gate may reach the environment.
func (x Exposure) BehindLogin() bool { return x.Gate.NeedsLogin() }

// servicesOf returns the entries of spec.expose.services with the default [mcp] resolved. If no container serves the name mcp, the default
// resolves to the runtime's first port, or to no service if the runtime has no ports.
func servicesOf(services []string, containers []steading.Container) []string {
	hasMCP := func(c steading.Container) bool {
		defaultImage := c.Image == ""
		return c.Name == mcp || defaultImage || slices.ContainsFunc(c.NamedPorts, func(p steading.Port) bool { return p.Name == mcp })
	}
	if !slices.Equal(services, []string{mcp}) || slices.ContainsFunc(containers, hasMCP) {
		return services
	}
	for _, c := range containers {
		if len(c.NamedPorts) > 0 {
			return []string{c.NamedPorts[0].Name}
		}
	}
	return nil
}

func namedPorts(ports []steading.Port, services []string) (named []string) {
	for _, p := range ports {
		if slices.ContainsFunc(services, func(entry string) bool { return strings.HasPrefix(entry+":", p.Name+":") }) {
			named = append(named, p.Name)
		}
	}
	return named
}

// gateOf returns the gate settings that the claim requests, with the tenant's defaults and limits applied. It returns nil if no gate is
// needed.
func gateOf(policy *steading.ExposePolicy, asked steading.Expose, routes []steading.Route) *runtimev1.EdgeGate {
	g := &runtimev1.EdgeGate{Access: policy.AccessOf(asked), Wake: policy.Wakes(asked)}
	for _, r := range routes {
		g.Access = g.Access.AtMost(r.Access)
		g.Wake = g.Wake || *r.Wake
	}
	g.WakeOutsideHours = g.Wake && policy.WakeOutsideHours
	if !g.Wake && !g.NeedsLogin() {
		return nil
	}
	return g
}

// accessOf returns the claim's wake and route settings with the given access, and the names of its hosts. If spec.state is Planned, it
// returns the settings that are currently in effect instead. The tenant's limit still applies to those settings.
func accessOf(e *observed.Environment, access steading.Access, services []string) (asked steading.Expose, hosts []string) {
	if !e.Planned() || e.Boundary == nil && e.Workload == nil {
		asked, hosts = e.Spec.Expose, steading.Expose{Services: services}.Hosts()
		asked.Access = access
		if len(hosts) == 1 {
			asked.Routes = renamed(asked.Routes, mcp, hosts[0])
		}
		return asked, hosts
	}
	asked = steading.Expose{Access: steading.AccessPublic, Wake: new(false)}
	switch {
	case e.Edge != nil && e.Edge.Spec.ForProvider.Gate != nil:
		g := e.Edge.Spec.ForProvider.Gate
		asked = steading.Expose{Access: g.Access, Wake: &g.Wake}
	case e.Boundary != nil && e.Boundary.Spec.ForProvider.BehindLogin:
		asked.Access = steading.AccessOwners
	}
	if e.Edge != nil {
		asked.Routes = e.Edge.Spec.ForProvider.Routes
		for _, s := range e.Edge.Spec.ForProvider.Services {
			hosts = append(hosts, s.Name)
		}
	}
	return asked, hosts
}
