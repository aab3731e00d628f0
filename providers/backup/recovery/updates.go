package recovery

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// takeUpdates writes the currently running versions into an Environment's spec. A new platform would otherwise start older versions on the
// environment's data. All other fields are left as they were read, since this binary may not recognize them.
func takeUpdates(o *unstructured.Unstructured) error {
	spec, _ := o.Object["spec"].(map[string]any)
	if _, updated, _ := unstructured.NestedFieldNoCopy(o.Object, "status", "updates"); !updated || spec == nil {
		return nil
	}
	e := &steading.Environment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, e); err != nil {
		return fmt.Errorf("cannot read %s: %w", describe(o), err)
	}
	e.TakeUpdates()
	if delete(spec, "version"); e.Spec.Version != "" {
		spec["version"] = e.Spec.Version
	}
	if r, ok := spec["runtime"].(map[string]any); ok && e.Spec.Runtime.Image != "" {
		r["image"] = e.Spec.Runtime.Image
	}
	services, _ := spec["services"].([]any)
	for i, item := range services {
		if s, ok := item.(map[string]any); ok {
			s["image"] = e.Spec.Services[i].Image
		}
	}
	components, _ := spec["components"].([]any)
	for i, item := range components {
		if c, ok := item.(map[string]any); ok {
			c["version"] = e.Spec.Components[i].Version
		}
	}
	return nil
}
