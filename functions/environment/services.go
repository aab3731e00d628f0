package environment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// mostProblems keeps a refusal readable.
const mostProblems = 8

// hasStack reports whether the claim has services or volumes.
func hasStack(spec steading.EnvironmentSpec) bool { return len(spec.Services)+len(spec.Volumes) > 0 }

// requestServices returns what admission needs to know of the services, or nil.
func (s *stages) requestServices() *runtimev1.ServicesRequest {
	spec := s.env.Spec
	problems, members := spec.ServiceProblems(s.id.Tenant), spec.Members()
	if !hasStack(spec) && len(problems) == 0 {
		return nil
	}
	if more := len(problems) - mostProblems; more > 0 {
		problems = append(problems[:mostProblems], fmt.Sprintf("and %d more", more))
	}
	r := &runtimev1.ServicesRequest{Alone: spec.ServicesAlone(), Clones: spec.Repository != nil, Problem: strings.Join(problems, "; ")}
	for _, v := range spec.Volumes {
		r.Storage.Add(*cmp.Or(v.Size.Quantity(), steading.DefaultVolumeSize.Quantity()))
	}
	for _, m := range members {
		if m.Name == names.RuntimeContainer {
			r.RuntimeLinked = m.Linked(members)
			continue
		}
		asked := runtimev1.ServiceRequest{Name: m.Name, Image: m.Image, Share: shareOf(m), Memory: m.Memory.Quantity(), Linked: m.Linked(members)}
		if m.CPU != nil {
			if cpu, err := resource.ParseQuantity(m.CPU.String()); err == nil {
				asked.CPU = &cpu
			}
		}
		r.Services = append(r.Services, asked)
	}
	return r
}

func shareOf(s steading.Service) steading.ServiceShare {
	if len(s.Stores) > 0 {
		return cmp.Or(s.Share, steading.ShareLarge)
	}
	return cmp.Or(s.Share, steading.ShareMedium)
}

// grantedStack returns the claim's services with their parts of the size, or nil.
func (s *stages) grantedStack(g *runtimev1.GrantedWorkspace) *runtimev1.Stack {
	spec := s.env.Spec
	if !hasStack(spec) {
		return nil
	}
	return &runtimev1.Stack{Services: spec.Services, Volumes: spec.Volumes, Shares: g.GetServices(), Alone: spec.ServicesAlone()}
}

// stack returns the services that are deployed, or else the requested ones.
func (s *stages) stack() runtimev1.Stack {
	if _, known := s.workspace(); !known && s.release != nil {
		return s.release.Spec.ForProvider.Workspace.GetStack()
	}
	return *cmp.Or(s.grantedStack(nil), &runtimev1.Stack{})
}

// serviceStatuses lists the claim's services, each as the provider has seen it.
func (s *stages) serviceStatuses() (all []steading.ServiceStatus) {
	seen := *cmp.Or(s.seen().Services, new([]steading.ServiceStatus))
	for _, service := range s.env.Spec.Services {
		st := steading.ServiceStatus{Name: service.Name, State: steading.ServicePending}
		if i := slices.IndexFunc(seen, func(o steading.ServiceStatus) bool { return o.Name == service.Name }); i >= 0 {
			st = seen[i]
		}
		for _, g := range cmp.Or(s.grant(), &runtimev1.Grant{}).Workspace.GetServices() {
			if g.Name == service.Name {
				st.CPU, st.Memory = &g.CPU, &g.Memory
			}
		}
		all = append(all, st)
	}
	return all
}

// listsVolume reports whether a volume claim is one of spec.volumes, in the claim or in what is deployed.
func (s *stages) listsVolume(claim string) bool {
	listed := s.env.Spec.Volumes
	if s.release != nil {
		listed = slices.Concat(listed, s.release.Spec.ForProvider.Workspace.GetStack().Volumes)
	}
	return slices.ContainsFunc(listed, func(v steading.Volume) bool { return names.VolumeClaim(s.id.Tenant, v.Name) == claim })
}

// stackFields names the claim's fields that have to do with services.
func stackFields(spec steading.EnvironmentSpec) (fields []string) {
	r := cmp.Or(spec.Runtime, &steading.Runtime{})
	for field, items := range map[string]int{
		"spec.services": len(spec.Services), "spec.volumes": len(spec.Volumes), "spec.runtime.aliases": len(r.Aliases),
		"spec.runtime.dependsOn": len(r.DependsOn), "spec.runtime.localhost": len(r.Localhost), "spec.runtime.mounts": len(r.Mounts),
	} {
		if items > 0 {
			fields = append(fields, field)
		}
	}
	slices.Sort(fields)
	return fields
}
