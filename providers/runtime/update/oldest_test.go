package update

import (
	"os"
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/registry"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/charts"
)

func (s *shelf) pushChart(version, oldest string) {
	must := func(err error) {
		if err != nil {
			s.t.Fatal(err)
		}
	}
	file, err := chartutil.Save(&chart.Chart{Metadata: &chart.Metadata{
		APIVersion: chart.APIVersionV2, Name: "shop", Version: version, Annotations: map[string]string{v1alpha1.AnnotationMinVersion: oldest},
	}}, s.t.TempDir())
	must(err)
	archive, err := os.ReadFile(file)
	must(err)
	image := mutate.ConfigMediaType(mutate.MediaType(empty.Image, types.OCIManifestSchema1), registry.ConfigMediaType)
	image, err = mutate.Append(image, mutate.Addendum{Layer: static.NewLayer(archive, registry.ChartLayerMediaType)})
	must(err)
	ref, err := name.ParseReference(s.host+"/shop:"+version, name.Insecure)
	must(err)
	must(remote.Write(ref, image))
}

func TestAnUpdateSkipsChartsThatNeedALaterSteading(t *testing.T) {
	s := newShelf(t)
	s.pushChart("2.0.0", "v0.1.0")
	s.pushChart("2.1.0", charts.Release)
	s.pushChart("2.2.0", "v99.0.0")
	s.pushChart("2.3.0", "v99.0.0")
	for range 2 {
		r := s.reader()
		target := v1alpha1.UpdateTarget{Source: v1alpha1.SourceChart, Repository: r.Repository, Policy: steading.UpdatePolicy{Range: "^2"}}
		if offer, err := offerOf(t.Context(), r, target, steading.Build{Version: "2.0.0"}); err != nil || offer.Newest.Version != "2.1.0" {
			t.Errorf("the offer is %+v, %v; want 2.1.0", offer, err)
		}
		s.retryAfter.Store(new("60")) // The second round must work without the registry.
	}
}
