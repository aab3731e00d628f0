package compose

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// Keep returns a desired object that leaves an observed child unchanged. It omits the fields that the API server and the child's
// controller added.
func Keep(observed client.Object) (client.Object, error) {
	raw, err := runtime.DefaultUnstructuredConverter.ToUnstructured(observed)
	if err != nil {
		return nil, err
	}
	in := &unstructured.Unstructured{Object: raw}
	out := &unstructured.Unstructured{}
	out.SetGroupVersionKind(in.GroupVersionKind())
	out.SetNamespace(in.GetNamespace())
	out.SetName(in.GetName())
	labels := map[string]string{}
	for _, k := range []string{names.LabelTenant, names.LabelEnvironment, names.LabelComposite, names.LabelRehearsal} {
		if v, ok := in.GetLabels()[k]; ok {
			labels[k] = v
		}
	}
	out.SetLabels(labels)
	if labels[names.LabelRehearsal] != "" {
		out.SetAnnotations(map[string]string{names.AnnotationSkipFinalExport: "true"})
		out.Object["spec"] = raw["spec"] // A rehearsal's Environment gets no finalizer: no provider would remove it.
		return out, nil
	}
	// Keep the finalizer and spec.forProvider in the desired object: Crossplane removes a field that it applied earlier unless the field is
	// still desired.
	out.SetFinalizers([]string{names.Finalizer})
	if p, ok, _ := unstructured.NestedMap(raw, "spec", "forProvider"); ok {
		_ = unstructured.SetNestedMap(out.Object, p, "spec", "forProvider")
	}
	return out, nil
}
