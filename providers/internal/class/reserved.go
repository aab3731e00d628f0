package class

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Reserved returns the taints, RuntimeClasses and extended resources that give access to the nodes of the classes, or nil.
func Reserved(classes []v1alpha1.Class) *v1alpha1.Reserved {
	var taints, runtimes, resources []string
	for _, c := range classes {
		for _, t := range Tolerations(c.ClassSettings) {
			// Do not reserve the node.kubernetes.io/ taints, which Kubernetes puts on any unhealthy node.
			if !strings.HasPrefix(t.Key, "node.kubernetes.io/") {
				taints = append(taints, FormatToleration(t))
			}
		}
		// Reserve the RuntimeClass too, because it can add tolerations of its own to a pod.
		if c.RuntimeClassName != "" {
			runtimes = append(runtimes, c.RuntimeClassName)
		}
		// Also reserve a taint for each extended resource, because GKE and EKS taint a node with the resource's name.
		for name := range c.ExtendedResources {
			resources, taints = append(resources, name), append(taints, name+"=*:NoSchedule")
		}
	}
	if len(taints)+len(runtimes) == 0 {
		return nil
	}
	set := func(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }
	return &v1alpha1.Reserved{Taints: set(taints), RuntimeClasses: set(runtimes), ExtendedResources: set(resources)}
}

// MarkReserved is like [Mark], for the settings that a namespace may not use. Both have and r may be nil.
func MarkReserved(ns, have *corev1.Namespace, r *v1alpha1.Reserved) {
	r = cmp.Or(r, &v1alpha1.Reserved{})
	for key, list := range map[string][]string{
		names.AnnotationReservedTaints:         r.Taints,
		names.AnnotationReservedRuntimeClasses: r.RuntimeClasses,
		names.AnnotationReservedResources:      r.ExtendedResources,
	} {
		if len(list) > 0 || have != nil && have.Annotations[key] != "" {
			metav1.SetMetaDataAnnotation(&ns.ObjectMeta, key, strings.Join(list, ","))
		}
	}
}
