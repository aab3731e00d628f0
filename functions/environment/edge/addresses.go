package edge

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Variables returns the environment's URLs and hostnames as variables for a runtime chart, or nil. They are known before the Edge exists,
// so they are available at the first start.
func Variables(e *observed.Environment, x Exposure) *map[string]string {
	seen := e.Admission()
	switch {
	case !x.Asked:
		return nil
	case (e.Planned() || seen.Exposure == nil) && e.Release != nil:
		return e.Release.Spec.ForProvider.Addresses
	case seen.Exposure == nil:
		return nil
	}
	if keepsPublicURLs(e, x) {
		return e.Release.Spec.ForProvider.Addresses
	}
	return variablesOf(e, x)
}

// keepsPublicURLs reports whether the deployed variables are those of public URLs, and nobody has chosen the environment's access. In a
// zone without certificates, sign-in changes the URLs to https, which restarts the containers that use them. The platform's default must
// not cause that restart.
func keepsPublicURLs(e *observed.Environment, x Exposure) bool {
	policy := policyOf(e)
	if e.Release == nil || cmp.Or(e.Spec.Expose.Access, policy.Access) != "" || policy.WidestAccess.NeedsLogin() {
		return false
	}
	x.Gate = nil
	return equality.Semantic.DeepEqual(e.Release.Spec.ForProvider.Addresses, variablesOf(e, x))
}

// SetPlanStatus adds the URLs that a planned environment would get to status.planVerdict, so that a build can use them before the
// environment exists.
func SetPlanStatus(e *observed.Environment, x Exposure, st *steading.EnvironmentStatus) {
	if st.PlanVerdict == nil || !e.Planned() || !x.Asked || e.Admission().Exposure == nil {
		return
	}
	subject, verdict := *e, *st.PlanVerdict
	subject.ID.Environment = cmp.Or(e.Placement.Spec.ForProvider.Request.PlanFor, e.ID.Environment)
	verdict.Addresses = variablesOf(&subject, x)
	st.PlanVerdict = &verdict
}

// variablesOf returns the URL and hostname variables of all exposed services. The context must have an exposure.
func variablesOf(e *observed.Environment, x Exposure) *map[string]string {
	seen := e.Admission()
	all, certified := map[string]string{}, seen.Certificates || ingressOf(e).Flat()
	for i, s := range exposedServices(e, x) {
		for variable, value := range map[string]string{names.VariableHostname: s.Host, names.VariableURL: seen.Exposure.Link(s.Host, certified, x.BehindLogin())} {
			all[names.AddressVariable(variable, s.Name)] = value
			if i == 0 {
				all[variable] = value
			}
		}
	}
	return &all
}

// addressesOf returns the URL and the access of each host that an Edge routes. The URLs differ from the first host's URL only in the
// hostname.
func addressesOf(edge *runtimev1.Edge) (all []steading.Address) {
	p, seen := edge.Spec.ForProvider, edge.Status.AtProvider
	if p.Gate.NeedsLogin() && seen.Gate != nil && seen.Gate.Reason == string(steading.ReasonGateMissing) {
		return nil // The hosts stay reserved, but have no routes.
	}
	for _, s := range p.Services {
		if !slices.Contains(seen.Hosts, s.Host) || seen.URL == "" {
			continue
		}
		a := steading.Address{Name: s.Name, URL: strings.Replace(seen.URL, seen.Hosts[0], s.Host, 1), Access: steading.AccessPublic}
		if p.Gate != nil {
			a.Access = p.Gate.Access
		}
		for _, r := range p.Routes {
			switch {
			case r.Host != s.Name:
			case r.Path == steading.RootPath:
				a.Access = r.Access
			case a.Access.NeedsLogin() && !r.Access.NeedsLogin():
				a.PublicPaths = append(a.PublicPaths, r.Path)
			}
		}
		all = append(all, a)
	}
	return all
}
