package helm

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// limit adds missing limits to a pod's containers. Many charts set only requests, and the pod would be invalid if a request exceeded the
// namespace's default limit. If defaultMemory is not nil, no added memory limit is lower than defaultMemory.
func limit(pod map[string]any, defaultMemory *resource.Quantity) error {
	if whole, _, _ := unstructured.NestedFieldNoCopy(pod, "spec", "resources", "limits", "memory"); whole != nil {
		defaultMemory = nil
	}
	for _, field := range []string{"initContainers", "containers"} {
		found, _, _ := unstructured.NestedFieldNoCopy(pod, "spec", field)
		containers, _ := found.([]any)
		for _, c := range containers {
			container, ok := c.(map[string]any)
			if !ok {
				continue // Skip the malformed entry: the API server rejects it.
			}
			if err := limitContainer(container, defaultMemory); err != nil {
				return refuse("cannot set a container's limits to its requests: %w", err)
			}
		}
	}
	return nil
}

func limitContainer(c map[string]any, defaultMemory *resource.Quantity) error {
	cpu, err := requested(c, corev1.ResourceCPU)
	if err != nil {
		return err
	}
	memory, err := requested(c, corev1.ResourceMemory)
	if err != nil {
		return err
	}
	limits := v1alpha1.LimitsOf(steading.Resources{CPU: cpu, Memory: memory})
	if defaultMemory != nil {
		limits = limits.Max(steading.Resources{Memory: *defaultMemory})
	}
	for _, l := range limits.Amounts() {
		own, _, _ := unstructured.NestedFieldNoCopy(c, "resources", "limits", l.Name)
		if own != nil || l.Quantity.IsZero() {
			continue
		}
		if err := setNested(c, l.Quantity.String(), "resources", "limits", l.Name); err != nil {
			return err
		}
		if l.Name == string(corev1.ResourceMemory) && memory.IsZero() {
			// Add a small request. Without a request, Kubernetes would reserve the whole limit on the node.
			if err := setNested(c, "128Mi", "resources", "requests", l.Name); err != nil {
				return err
			}
		}
	}
	return nil
}

// requested returns a container's request for a resource, or zero.
func requested(c map[string]any, name corev1.ResourceName) (resource.Quantity, error) {
	request, _, _ := unstructured.NestedFieldNoCopy(c, "resources", "requests", string(name))
	if request == nil {
		return resource.Quantity{}, nil
	}
	return resource.ParseQuantity(fmt.Sprint(request))
}
