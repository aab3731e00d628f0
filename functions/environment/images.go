package environment

import (
	"maps"
	"slices"
	"strings"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// enforcedImages returns the places of the images that pods may run. Nil: they may run any.
func enforcedImages(t *runtimev1.TenantSettings) []string {
	if t.AllowedImagesFor != runtimev1.ImageScopeAllPods {
		return nil
	}
	return t.AllowedImages
}

// unlistedImages returns the repositories of the runtime's and the components' images that allowedImages does not cover.
func (s *stages) unlistedImages() []string {
	t := s.placement.Status.AtProvider.Tenant
	if t == nil || len(t.AllowedImages) == 0 {
		return nil
	}
	var all []string
	for _, r := range append(slices.Collect(maps.Values(s.components)), s.release) {
		if r != nil && r.Status.AtProvider.Repositories != nil {
			all = append(all, *r.Status.AtProvider.Repositories...)
		}
	}
	all = slices.DeleteFunc(all, func(repository string) bool {
		return slices.ContainsFunc(t.AllowedImages, func(place string) bool { return strings.HasPrefix(repository+"/", place+"/") })
	})
	slices.Sort(all)
	return slices.Compact(all)
}
