package charts

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/internal/yamlstream"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// Render renders a chart like helm template, without a cluster. The objects are in the order of their files.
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
		objects, err := yamlstream.Objects([]byte(manifests[name]))
		if err != nil {
			return nil, fmt.Errorf("cannot read the output of chart %s for template %s: %w", c.Name(), name, err)
		}
		out = append(out, objects...)
	}
	return out, nil
}

// WithPods returns values for the runtime chart c, extended with the pod definitions that provider-runtime would build from the input.
func WithPods(c *chart.Chart, in stackpods.Input, values map[string]any) (map[string]any, error) {
	pods, err := forPods(c)
	if err != nil {
		return nil, err
	}
	in.Chart = pods
	built, err := stackpods.Build(in)
	if err != nil {
		return nil, err
	}
	all, err := stackpods.Map(built)
	maps.Copy(all, values)
	return all, err
}

func forPods(c *chart.Chart) (stackpods.Chart, error) {
	values, err := json.Marshal(c.Values)
	if err != nil {
		return stackpods.Chart{}, err
	}
	return stackpods.ChartOf(c.Name(), c.Metadata.Version, values, "")
}
