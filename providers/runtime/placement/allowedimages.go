package placement

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/repository"
)

// allowImages sets what a tenant's pods may run: what the operator allows, and the platform's own images. Only the runtime chart names
// some of those, so the earlier settings stay while the chart is unknown.
func (p *reconciliation) allowImages(now, before *v1alpha1.TenantSettings) {
	if p.state.Chart == nil {
		if before != nil {
			now.AllowedImages, now.AllowedImagesFor = before.AllowedImages, before.AllowedImagesFor
		}
		return
	}
	var all []string
	for _, place := range p.state.AllowedImages {
		all = append(all, strings.TrimSuffix(place, "/"))
	}
	own := []string{p.config.CanonicalImage, names.UnitImage(p.state.Chart.Repository, p.state.Chart.Version)}
	if p.state.Builds != nil {
		own = append(own, p.state.Builder.Image)
	}
	for _, image := range append(own, p.chartImages...) {
		if name, valid := repository.Of(image); valid {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	now.AllowedImages, now.AllowedImagesFor = slices.Compact(all), p.config.AllowedImagesFor
}
