package charts

import (
	"encoding/json"
	"maps"

	"helm.sh/helm/v3/pkg/chart"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/providers/runtime/minresources"
	"github.com/steading-dev/steading/providers/runtime/stackpods"
)

// Render renders a chart like helm template, without a cluster. The objects are in the order of their files.
func Render(c *chart.Chart, release, namespace string, values map[string]any) ([]*unstructured.Unstructured, error) {
	return minresources.Render(c, release, namespace, values)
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
