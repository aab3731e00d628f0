package minresources

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"

	"github.com/steading-dev/steading/internal/yamlstream"
)

// Render renders a chart without a cluster, like helm template. The objects are sorted by file name.
func Render(c *chart.Chart, release, namespace string, values map[string]any) ([]*unstructured.Unstructured, error) {
	opts := chartutil.ReleaseOptions{Name: release, Namespace: namespace, Revision: 1, IsInstall: true}
	v, err := chartutil.ToRenderValues(c, values, opts, chartutil.DefaultCapabilities)
	if err != nil {
		return nil, fmt.Errorf("cannot render chart %s: %w", c.Name(), err)
	}
	manifests, err := engine.Render(c, v)
	if err != nil {
		return nil, fmt.Errorf("cannot render chart %s: %w", c.Name(), err)
	}
	return objectsIn(c, manifests)
}

func objectsIn(c *chart.Chart, manifests map[string]string) ([]*unstructured.Unstructured, error) {
	var out []*unstructured.Unstructured
	for _, name := range slices.Sorted(maps.Keys(manifests)) {
		if base := path.Base(name); strings.HasPrefix(base, "_") || base == chartutil.NotesName {
			continue
		}
		objects, err := decode(manifests[name])
		if err != nil {
			return nil, fmt.Errorf("cannot read the output of chart %s for template %s: %w", c.Name(), name, err)
		}
		out = append(out, objects...)
	}
	return out, nil
}

func decode(manifest string) ([]*unstructured.Unstructured, error) {
	var out []*unstructured.Unstructured
	d := utilyaml.NewYAMLOrJSONDecoder(yamlstream.Terminated([]byte(manifest)), 4096)
	for {
		u := &unstructured.Unstructured{}
		switch err := d.Decode(&u.Object); {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return nil, err
		case len(u.Object) > 0:
			out = append(out, u)
		}
	}
}
