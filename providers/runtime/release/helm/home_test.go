package helm

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestAHomeGrowsAndNeverShrinks(t *testing.T) {
	for written, want := range map[string]string{"2Gi": "3Gi", "4Gi": "4Gi"} {
		requests := map[string]any{"storage": written}
		must(t, stamp{identity: id, sizes: map[string]*resource.Quantity{"acme-devops-home": new(resource.MustParse("3Gi"))}}.keepSize(&unstructured.Unstructured{Object: map[string]any{
			"kind": "PersistentVolumeClaim", "metadata": map[string]any{"name": "acme-devops-home"}, "spec": map[string]any{"resources": map[string]any{"requests": requests}},
		}}))
		if requests["storage"] != want {
			t.Errorf("%s became %s, want %s", written, requests["storage"], want)
		}
	}
}
