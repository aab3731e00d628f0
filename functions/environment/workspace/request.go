package workspace

import (
	"cmp"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxProblems limits the number of problems in a refusal, to keep it readable.
const maxProblems = 8

// Request returns the workspace's part of the admission request, or nil.
func (w Workspace) Request() *runtimev1.WorkspaceRequest {
	if w.digest == "" {
		return nil
	}
	spec := w.env.Spec
	request := &runtimev1.WorkspaceRequest{Digest: w.digest, Services: requestServices(spec, w.env.ID.Tenant)}
	if r := spec.Runtime; r != nil {
		request.Sized = true
		request.Image = r.Image
		if r.Home != nil {
			request.Home = r.Home.Size
		}
	}
	return request
}

// requestServices returns the services' part of the admission request, or nil.
func requestServices(spec steading.EnvironmentSpec, tenant string) *runtimev1.ServicesRequest {
	problems, containers := spec.ServiceProblems(tenant), spec.Containers()
	if !hasStack(spec) && len(problems) == 0 {
		return nil
	}
	if more := len(problems) - maxProblems; more > 0 {
		problems = append(problems[:maxProblems], fmt.Sprintf("and %d more", more))
	}
	r := &runtimev1.ServicesRequest{Alone: spec.ServicesAlone(), Clones: spec.Repository != nil, Problem: strings.Join(problems, "; ")}
	for _, v := range spec.Volumes {
		r.Storage.Add(*cmp.Or(v.Size.Quantity(), steading.DefaultVolumeSize.Quantity()))
		r.VolumeSizes = append(r.VolumeSizes, cmp.Or(v.Size, steading.DefaultVolumeSize))
	}
	for _, m := range containers {
		if m.IsRuntime() {
			r.RuntimeLinked = m.LinkedAmong(containers)
			continue
		}
		asked := runtimev1.ServiceRequest{
			Name: m.Name, Image: m.Image, Share: shareOf(m.Service), Memory: m.Memory.Quantity(),
			Linked: m.LinkedAmong(containers), Forwards: len(m.Localhost) > 0,
		}
		if len(m.ExtendedResources) > 0 {
			asked.ExtendedResources = &m.ExtendedResources
		}
		if m.CPU != nil {
			if cpu, err := resource.ParseQuantity(m.CPU.String()); err == nil {
				asked.CPU = &cpu
			}
		}
		r.Services = append(r.Services, asked)
	}
	if steading.SyncedVolume(spec.Volumes) != nil {
		r.Services = append(r.Services, runtimev1.ServiceRequest{Name: names.SyncService, Share: steading.ShareSmall, Memory: new(resource.MustParse("128Mi"))})
	}
	return r
}

func shareOf(s steading.Service) steading.ServiceShare {
	if s.ServesStore() {
		return cmp.Or(s.Share, steading.ShareLarge)
	}
	return cmp.Or(s.Share, steading.ShareMedium)
}
