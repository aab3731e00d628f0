package task

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"path"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// maxChartFile bounds what is read of a Chart.yaml.
const maxChartFile = 256 << 10

// A component is a deployed chart and the stores that it declares.
type component struct {
	name, release, chart, version string
	declared                      []stores.Store
	// unreadable says why the chart's declaration is ignored.
	unreadable error
}

// component reads the stores that the claim declares for a Release, or else its chart.
func (e *external) component(ctx context.Context, p v1alpha1.ReleaseParameters) (component, error) {
	c := component{name: p.Component.Name, release: p.ReleaseName, chart: path.Base(p.Chart.Repository), version: p.Chart.Version}
	for _, s := range e.want.Declared[c.name] {
		c.declared = append(c.declared, stores.Store(s))
	}
	if len(c.declared) > 0 {
		return c, nil
	}
	config, err := kit.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, e.task)
	if err != nil {
		return c, err
	}
	archive, err := e.pull(ctx, config, p)
	if err != nil {
		return c, errors.Wrapf(err, "cannot read the stores of component %s", c.name)
	}
	c.declared, c.unreadable = declaredIn(archive)
	return c, nil
}

// declaredIn reads only Chart.yaml. Helm's loader would also parse values and subcharts, which is safe only in the render child.
func declaredIn(archive []byte) ([]stores.Store, error) {
	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return nil, errors.Wrap(err, "cannot unpack the chart")
	}
	for files := tar.NewReader(unzipped); ; {
		h, err := files.Next()
		if err != nil {
			return nil, errors.Wrapf(err, "cannot find a Chart.yaml of at most %d KiB", maxChartFile>>10)
		}
		if _, name, _ := strings.Cut(h.Name, "/"); name != "Chart.yaml" || h.Size > maxChartFile {
			continue
		}
		var chart struct {
			Annotations map[string]string `json:"annotations"`
		}
		raw, err := io.ReadAll(files)
		if err := errors.Join(err, yaml.Unmarshal(raw, &chart)); err != nil {
			return nil, errors.Wrap(err, "cannot read Chart.yaml")
		}
		return stores.Parse(chart.Annotations[stores.Annotation])
	}
}
