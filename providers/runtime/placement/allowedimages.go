package placement

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/imagerepo"
)

// allowImages sets the images that a tenant's pods may run: the images that the operator allows, and the platform's own images. Some of the
// platform's images are listed only in the runtime chart, so the previous settings are retained while the chart is unresolved.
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
		if name, valid := imagerepo.Of(image); valid {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	now.AllowedImages, now.AllowedImagesFor = slices.Compact(all), p.config.AllowedImagesFor
}
