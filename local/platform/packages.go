package platform

import (
	"context"
	"fmt"
	"path"

	"github.com/steading-dev/steading/package/build"
)

// packageVersion is the version of a working tree's packages. It is higher than any release.
const packageVersion = "v0.999.0"

// repository is the path prefix of all artifacts in the registry.
const repository = "steading-dev"

// pushed holds references to the artifacts in the registry.
type pushed struct {
	packages                      map[string]string // pinned by digest, so that any change creates a new revision
	chartRepository, chartVersion string
	components                    string // prefix of the charts of components
	image                         string // without tag
}

// publish builds the packages, the charts and the canonical image, and pushes
// them to the registry.
func (p *Platform) publish(ctx context.Context) (pushed, error) {
	p.logDetail("building the packages, charts and images")
	o := p.buildOptions()
	o.Version, o.External = packageVersion, true
	a, err := build.PushAll(ctx, o)
	if err != nil {
		return pushed{}, fmt.Errorf("cannot publish: %w", err)
	}
	packages := map[string]string{}
	for _, name := range Processes() {
		pkg, ok := a.Packages[name]
		if !ok {
			return pushed{}, fmt.Errorf("cannot publish: there is no package %s", name)
		}
		packages[name] = pkg.Pinned()
	}
	return pushed{
		packages:        packages,
		chartRepository: a.Chart.Repository,
		chartVersion:    a.Chart.Tags[0],
		components:      path.Join(p.Registry.Host(), repository, build.ComponentCharts),
		image:           a.Image.Repository,
	}, nil
}
