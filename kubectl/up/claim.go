package up

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/compose"
	"github.com/steading-dev/steading/kubectl/project"
)

// translate converts the project to a stack. images is keyed by service, and does not contain the images that are not built yet.
func (o *Options) translate(p *project.Project, e *steading.Environment, images map[string]string) (*compose.Stack, error) {
	stack := compose.NewStack(e.Name)
	switch {
	case p.Compose != nil:
		stack = compose.Translate(p.Compose, compose.Options{
			Tenant: client.TenantOf(e), Name: e.Name, Images: images, Runtime: p.Runtime(), Expose: o.Expose, Forwarded: o.Watch || o.InCI, Inspect: o.inspect,
			OwnImages: o.Build.OwnImages, Built: slices.DeleteFunc(slices.Collect(maps.Keys(images)), o.isImageGiven),
		})
	case len(o.Expose) > 0:
		return nil, errors.New("--expose names a service, but there is no compose file")
	}
	if p.DevContainer != nil {
		p.DevContainer.Apply(stack, images[p.Runtime()])
	}
	return stack, o.narrow(stack, e)
}

// apply writes the stack and the command-line flags into a claim. It leaves the other fields of the claim unchanged.
func (o *Options) apply(e *steading.Environment, p *project.Project, stack *compose.Stack) error {
	spec, from := &e.Spec, stack.Spec.DeepCopy()
	o.selection.complete(from, *spec)
	if e.Annotations == nil {
		e.Annotations = map[string]string{}
	}
	e.Annotations[names.AnnotationProject] = p.Name
	// Remove the URLs and routes of services that are removed.
	leaves := func(text string) bool {
		name, _, _ := strings.Cut(text, ":")
		called := func(s steading.Service) bool { return s.Name == name }
		return slices.ContainsFunc(spec.Services, called) && !slices.ContainsFunc(from.Services, called)
	}
	spec.Expose.Services = slices.DeleteFunc(spec.Expose.Services, leaves)
	spec.Expose.Routes = slices.DeleteFunc(spec.Expose.Routes, func(r steading.Route) bool { return leaves(r.Service) })
	annotateForRun(e, stack)
	spec.Services = from.Services
	spec.Volumes = from.Volumes
	if from.Runtime != nil {
		spec.Runtime = from.Runtime
		spec.Repository = from.Repository
	}
	if len(from.Expose.Services) > 0 {
		spec.Expose.Services = from.Expose.Services
		spec.Expose.Enabled = nil
	}
	spec.Expose.Routes = slices.DeleteFunc(spec.Expose.Routes, func(r steading.Route) bool { return !slices.Contains(spec.Expose.Hosts(), r.Host) })
	if from.Expose.Enabled != nil && e.UID == "" {
		spec.Expose.Enabled = from.Expose.Enabled
	}
	spec.Docker.Enabled = spec.Docker.Enabled || from.Docker.Enabled
	if from.Size != nil {
		spec.Size = from.Size
	}
	if o.guessesSize(e) {
		spec.Size = sizeFor(o.selection.sized(spec), o.largest)
	}
	if err := o.Settings.Apply(e); err != nil || o.SecretOnly {
		return err
	}
	if o.Amend != nil {
		o.Amend(e)
	}
	return checkAddresses(spec, stack)
}
