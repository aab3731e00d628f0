package setup

import (
	"context"
	"fmt"
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

const (
	settingsName = "default"
	// annotationDefaults marks a ClusterProviderConfig that the chart created. Only such an object gets the chart's defaults.
	annotationDefaults = "steading.dev/chart-defaults"
	runtimeChart       = "runtimeChart"
)

// Settings holds the chart's defaults and the operator's values for the spec of a provider's ClusterProviderConfig. The fields are not
// validated here, but by the API server.
type Settings struct {
	// Provider is the first label of the provider's API group, such as "runtime" for runtime.steading.dev.
	Provider string         `json:"provider"`
	Defaults map[string]any `json:"defaults"`
	// Given are the operator's values. Each overrides the default with the same name.
	Given map[string]any `json:"given"`
}

func (s Settings) resource() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: s.Provider + ".steading.dev", Version: "v1alpha1", Resource: "clusterproviderconfigs"}
}

// desired returns the ClusterProviderConfig to apply over existing, which may be nil. An object that an operator created does not get the
// chart's defaults, because a default could allow images that the object rejects. If such an object uses Steading's runtime chart, it does
// get the chart's new version.
func (s Settings) desired(existing *unstructured.Unstructured) *unstructured.Unstructured {
	spec := map[string]any{}
	o := object(s.resource(), "ClusterProviderConfig", settingsName, spec)
	ours := text(&unstructured.Unstructured{Object: s.Defaults}, runtimeChart, "repository")
	switch {
	case existing == nil || existing.GetAnnotations()[annotationDefaults] == "true":
		maps.Copy(spec, s.Defaults)
		o.SetAnnotations(map[string]string{annotationDefaults: "true"})
	case ours != "" && ours == text(existing, "spec", runtimeChart, "repository"):
		spec[runtimeChart] = s.Defaults[runtimeChart]
	}
	maps.Copy(spec, s.Given)
	return o
}

func (s Setup) configure(ctx context.Context, settings Settings) error {
	s.Say("applying the settings of provider-" + settings.Provider)
	var existing *unstructured.Unstructured
	err := retryRequest(ctx, func() error {
		// Use a list request, because a get returns NotFound both for a kind that is not served yet and for an object that does not exist.
		all, err := s.Client.Resource(settings.resource()).List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + settingsName})
		if err == nil && len(all.Items) > 0 {
			existing = &all.Items[0]
		}
		return err
	})
	if err == nil {
		err = s.apply(ctx, settings.resource(), settings.desired(existing))
	}
	if err != nil {
		return fmt.Errorf("cannot apply the chart's value settings.%s: %w", settings.Provider, err)
	}
	return nil
}
