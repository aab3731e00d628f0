package setup

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// The tests in cluster/install run the whole setup against Crossplane.
func TestDefaultsDoNotWidenAnOperatorsSettings(t *testing.T) {
	parse := func(text string) (fields map[string]any) {
		if err := yaml.Unmarshal([]byte(text), &fields); err != nil {
			t.Fatal(err)
		}
		return fields
	}
	const chart = "runtimeChart: {repository: ours, version: new}"
	for name, tc := range map[string]struct{ existing, given, want string }{
		"None yet":             {"", "", "{allowedImages: [hub], " + chart + "}"},
		"A list is replaced":   {"", "allowedImages: []", "{allowedImages: [], " + chart + "}"},
		"Made by the chart":    {"metadata: {annotations: {steading.dev/chart-defaults: 'true'}}", "", "{allowedImages: [hub], " + chart + "}"},
		"Written by hand":      {"spec: {runtimeChart: {repository: ours, version: old}}", "", chart},
		"With their own chart": {"spec: {runtimeChart: {repository: theirs, version: old}}", "gate: {}", "gate: {}"},
	} {
		var existing *unstructured.Unstructured
		if tc.existing != "" {
			existing = &unstructured.Unstructured{Object: parse(tc.existing)}
		}
		s := Settings{Provider: "runtime", Defaults: parse("{allowedImages: [hub], " + chart + "}"), Given: parse(tc.given)}
		if diff := cmp.Diff(parse(tc.want), s.desired(existing).Object["spec"]); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", name, diff)
		}
	}
}
