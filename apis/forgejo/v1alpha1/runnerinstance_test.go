package v1alpha1_test

import (
	"os"
	"testing"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// TestRunnerPhaseDefaultsToPending checks that the phase defaults to Pending, also for a runner that the server has not registered and
// that has no observation.
func TestRunnerPhaseDefaultsToPending(t *testing.T) {
	raw, err := os.ReadFile("../../../package/provider-forgejo/crds/forgejo.steading.dev_runnerinstances.yaml")
	if err != nil {
		t.Fatal(err)
	}
	crd, internal := &extv1.CustomResourceDefinition{}, &apiextensions.JSONSchemaProps{}
	if err := yaml.UnmarshalStrict(raw, crd); err != nil {
		t.Fatal(err)
	}
	if err := extv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, internal, nil); err != nil {
		t.Fatal(err)
	}
	schema, err := structuralschema.NewStructural(internal)
	if err != nil {
		t.Fatal(err)
	}
	i := map[string]any{"status": map[string]any{"atProvider": map[string]any{}}}
	defaulting.Default(i, schema)
	if phase, _, _ := unstructured.NestedString(i, "status", "atProvider", "phase"); phase != "Pending" {
		t.Errorf("it is %q", phase)
	}
}
