package rollout

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
)

// OutOfMemory returns advice for a container that was last OOM-killed, or "".
func OutOfMemory(pod corev1.Pod, c corev1.ContainerStatus) string {
	if t := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); t == nil || t.Reason != "OOMKilled" {
		return ""
	}
	if limit, err := resource.ParseQuantity(pod.Annotations[names.AnnotationMemory]); err == nil && pod.Labels[names.LabelService] != "" {
		twice := resource.NewQuantity(2*limit.Value(), resource.BinarySI)
		return fmt.Sprintf(`the container ran out of its %s of memory: set "memory: %s" for %s in spec.services, or "mem_limit: %dm" in its compose file`,
			&limit, twice, pod.Labels[names.LabelService], twice.Value()>>20)
	}
	if pod.Labels[names.LabelComponent] == "" {
		return "the container ran out of memory: raise spec.size.memory, which applies to the container if spec.runtime is set"
	}
	// Take the limit from the status or, if available, from the spec. Cached pods have no spec, and older clusters report no resources in
	// the status.
	limit := cmp.Or(c.Resources, &corev1.ResourceRequirements{}).Limits.Memory()
	for _, spec := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		if spec.Name == c.Name {
			limit = spec.Resources.Limits.Memory()
		}
	}
	if limit.IsZero() {
		return "the container ran out of memory: raise the limit in the component's Helm values, such as resources.limits.memory"
	}
	return fmt.Sprintf("the container ran out of its %s of memory: raise the limit in the component's Helm values, for example by setting resources.limits.memory to %s", limit, resource.NewQuantity(2*limit.Value(), resource.BinarySI))
}
