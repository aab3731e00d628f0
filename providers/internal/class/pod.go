package class

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Pod applies a class to a pod. It returns an error that names the setting if the pod contradicts the class. A nil class leaves the pod
// unchanged.
func Pod(c *v1alpha1.GrantedClass, pod *corev1.PodSpec) error {
	if c == nil {
		return nil
	}
	if why := firstConflict(c, pod); why != "" {
		return fmt.Errorf("%s, which class %s does not allow", why, c.Name)
	}
	if c.RuntimeClassName != "" {
		pod.RuntimeClassName = new(c.RuntimeClassName)
	}
	if c.UserNamespace {
		pod.HostUsers = new(false)
	}
	// Copy the node selector and the tolerations before changing them, because the pod may share them with another pod.
	if len(c.NodeSelector) > 0 {
		selector := NodeSelector(c.ClassSettings)
		maps.Copy(selector, pod.NodeSelector)
		pod.NodeSelector = selector
	}
	for _, t := range Tolerations(c.ClassSettings) {
		if !slices.ContainsFunc(pod.Tolerations, func(has corev1.Toleration) bool { return FormatToleration(has) == FormatToleration(t) }) {
			pod.Tolerations = append(slices.Clip(pod.Tolerations), t)
		}
	}
	return nil
}

// firstConflict returns the first setting of a pod that contradicts the class, or "".
func firstConflict(c *v1alpha1.GrantedClass, pod *corev1.PodSpec) string {
	switch runtime := ptr.Deref(pod.RuntimeClassName, ""); {
	case runtime != "" && runtime != c.RuntimeClassName:
		return "runtimeClassName " + runtime
	case pod.NodeName != "":
		return "nodeName " + pod.NodeName
	}
	for _, key := range slices.Sorted(maps.Keys(c.NodeSelector)) {
		if value, set := pod.NodeSelector[key]; set && value != string(c.NodeSelector[key]) {
			return "nodeSelector " + key + "=" + value
		}
	}
	allowed := tolerated(c)
	for _, t := range pod.Tolerations {
		if !covered(t, allowed) {
			return "the toleration " + FormatToleration(t)
		}
	}
	for _, container := range slices.Concat(pod.InitContainers, pod.Containers) {
		for _, name := range slices.Sorted(maps.Keys(Extended(container.Resources))) {
			if c.ExtendedResources[name] == 0 {
				return "the extended resource " + name
			}
		}
	}
	return ""
}

// NodeSelector returns a class's node selector in the form of a pod spec.
func NodeSelector(s v1alpha1.ClassSettings) map[string]string {
	selector := make(map[string]string, len(s.NodeSelector))
	for key, value := range s.NodeSelector {
		selector[key] = string(value)
	}
	return selector
}

// Extended returns the extended resources that a container requests. Kubernetes requires a limit for each.
func Extended(r corev1.ResourceRequirements) map[string]int64 {
	all := map[string]int64{}
	for name, amount := range r.Limits {
		if strings.Contains(string(name), "/") && !amount.IsZero() {
			all[string(name)] = amount.Value()
		}
	}
	return all
}

// Volume returns the storage class for a PersistentVolumeClaim, given the storage class that it requests, which may be empty. An empty
// result means that the PersistentVolumeClaim stays unchanged.
func Volume(c *v1alpha1.GrantedClass, asked string) (string, error) {
	if c == nil || c.StorageClassName == "" {
		return "", nil
	}
	if asked != "" && asked != c.StorageClassName {
		return "", fmt.Errorf("storageClassName %s, but class %s requires %s", asked, c.Name, c.StorageClassName)
	}
	return c.StorageClassName, nil
}
