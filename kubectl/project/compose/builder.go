package compose

import (
	"cmp"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/distribution/reference"
)

// builderOf returns the service that builds the image of s: s itself, or another service whose build is tagged with that image name. With
// docker such an image is local, so the name must not be looked up in a registry.
func (p *Project) builderOf(s types.ServiceConfig) (builder types.ServiceConfig, found bool) {
	if s.Build != nil || s.PullPolicy == types.PullPolicyAlways {
		return s, s.Build != nil
	}
	if builders := p.BuildersOf(s.Image); len(builders) > 0 {
		return builders[0], true
	}
	return s, false
}

// BuildersOf returns the services whose build docker would tag with the given image name, enabled services first. It includes services that
// a profile disables, because such a service may exist only to build an image.
func (p *Project) BuildersOf(image string) (builders []types.ServiceConfig) {
	for _, other := range slices.Concat(withBuild(p.Services), withBuild(p.DisabledServices)) {
		tags := slices.Concat([]string{cmp.Or(other.Image, p.Name+"-"+other.Name)}, other.Build.Tags)
		if slices.ContainsFunc(tags, func(tag string) bool { return sameImage(tag, image) }) {
			builders = append(builders, other)
		}
	}
	return builders
}

// withBuild returns the services that have a build, sorted by name.
func withBuild(services types.Services) (all []types.ServiceConfig) {
	for _, name := range slices.Sorted(maps.Keys(services)) {
		if services[name].Build != nil {
			all = append(all, services[name])
		}
	}
	return all
}

// BuildOf returns the build configuration of a service's image, or nil if the image is not built.
func (p *Project) BuildOf(service string) *types.BuildConfig {
	builder, _ := p.builderOf(p.Services[service])
	return builder.Build
}

func sameImage(a, b string) bool {
	first, errA := reference.ParseDockerRef(a)
	second, errB := reference.ParseDockerRef(b)
	return errA == nil && errB == nil && first.String() == second.String()
}
