package charts

import (
	"testing"

	"helm.sh/helm/v3/pkg/chart"

	"github.com/steading-dev/steading/apis/names"
)

// TestValuesCannotInjectObjects checks that no value that a tenant writes can inject an object into the rendered chart.
func TestValuesCannotInjectObjects(t *testing.T) {
	runtime, err := Runtime()
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		chart *chart.Chart
		given map[string]any
	}{
		{postgres(t), map[string]any{"password": "correct-horse"}},
		{runtime, withDefaultPod(t, values(set("docker", map[string]any{"enabled": true})))},
	} {
		wanted, err := Render(tc.chart, names.Release("acme"), "acme-dev", tc.given)
		if err != nil {
			t.Fatal(err)
		}
		eachText(tc.chart.Values, func(path string, write func(string)) {
			write("1Gi\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: evil}\ndata:")
			objects, err := Render(tc.chart, names.Release("acme"), "acme-dev", tc.given)
			if err == nil && len(objects) != len(wanted) {
				t.Errorf("chart %s: %s adds objects", tc.chart.Name(), path)
			}
		})
	}
}

// eachText calls the callback for each string in values. It passes the string's path, and a function that replaces the string until the
// callback is next called.
func eachText(values map[string]any, do func(path string, write func(string))) {
	for k, v := range values {
		switch v := v.(type) {
		case map[string]any:
			eachText(v, func(path string, write func(string)) { do(k+"."+path, write) })
		case string:
			do(k, func(text string) { values[k] = text })
			values[k] = v
		}
	}
}
