package podsecurity

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
)

// Injected returns the names of the containers that are in a pod but not in its template. The cluster has added them, as a service mesh
// does.
func Injected(pod, template corev1.PodSpec) []string {
	own := slices.Concat(template.InitContainers, template.Containers)
	var added []string
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		if !slices.ContainsFunc(own, func(o corev1.Container) bool { return o.Name == c.Name }) {
			added = append(added, c.Name)
		}
	}
	return added
}

// Outlived reports whether a pod's own containers have terminated permanently, and only an injected container keeps the pod running. Native
// sidecars are init containers and do not count, because the kubelet stops them itself.
func Outlived(pod corev1.Pod, template corev1.PodSpec) bool {
	injected := Injected(pod.Spec, template)
	own, lingers := 0, false
	for _, c := range pod.Status.ContainerStatuses {
		switch t := c.State.Terminated; {
		case slices.Contains(injected, c.Name):
			lingers = lingers || t == nil
		case t != nil && (t.ExitCode == 0 || pod.Spec.RestartPolicy == corev1.RestartPolicyNever):
			own++
		}
	}
	return lingers && own == len(template.Containers)
}

// WithoutInjected returns a copy of a pod whose status has only the containers of its template.
func WithoutInjected(pod corev1.Pod, template corev1.PodSpec) corev1.Pod {
	injected := Injected(pod.Spec, template)
	isInjected := func(c corev1.ContainerStatus) bool { return slices.Contains(injected, c.Name) }
	pod.Status.InitContainerStatuses = slices.DeleteFunc(slices.Clone(pod.Status.InitContainerStatuses), isInjected)
	pod.Status.ContainerStatuses = slices.DeleteFunc(slices.Clone(pod.Status.ContainerStatuses), isInjected)
	return pod
}

// HeldUpBy names the injected container that keeps a pending pod from starting, or returns "".
func HeldUpBy(pod corev1.Pod, template corev1.PodSpec) string {
	injected := Injected(pod.Spec, template)
	for _, c := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		if c.Ready || c.State.Terminated != nil && c.State.Terminated.ExitCode == 0 {
			continue
		}
		// Only the first container that is not ready can be the cause, because containers start in order. If it is waiting without a
		// message, it is only waiting for its turn or its volumes.
		if begun := c.State.Waiting == nil || c.State.Waiting.Message != ""; begun && slices.Contains(injected, c.Name) {
			return c.Name
		}
		return ""
	}
	return ""
}
