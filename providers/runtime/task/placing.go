package task

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// place sets the affinity of a step's pod, so that the pod is scheduled where its volumes are. The parameter "like" is the workload that
// the step is for.
func (e stepJob) place(pod *corev1.PodSpec, like workload, all workloads) {
	claims := claimsOf(*pod)
	if len(claims) == 0 {
		return
	}
	// Most volumes attach to only one node, so colocate the pod with a running workload that uses one of the pod's volumes.
	for _, w := range slices.Concat(workloads{like}, all) {
		if w.replicas > 0 && slices.ContainsFunc(claims, func(claim string) bool { return w.volumeOf(claim) != "" }) {
			pod.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
				LabelSelector: &metav1.LabelSelector{MatchLabels: w.template.Labels}, TopologyKey: corev1.LabelHostname,
			}}}}
			return
		}
	}
	if len(e.want.Expected) > 0 && like.Object != nil {
		placeLike(pod, like, claims, e.seen.Inventory.Stores)
	}
	if e.restoresTogether() { // Colocate the steps' pods, which mount each other's volumes. The first pod may use any node.
		steps := metav1.LabelSelectorRequirement{Key: names.LabelStep, Operator: metav1.LabelSelectorOpExists}
		pod.Affinity = cmp.Or(pod.Affinity, &corev1.Affinity{})
		pod.Affinity.PodAffinity = &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
			LabelSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{steps}}, TopologyKey: corev1.LabelHostname,
		}}}
	}
}

func claimsOf(pod corev1.PodSpec) (all []string) {
	for _, v := range pod.Volumes {
		if v.PersistentVolumeClaim != nil {
			all = append(all, v.PersistentVolumeClaim.ClaimName)
		}
	}
	return all
}

// placeLike restricts a pod that restores a volume to the nodes where the workload's pod could run. Most storage classes create a volume in
// the zone or on the node of its first pod. The pod therefore also mounts the other volumes of the same replica, so that they are created
// in the same place.
func placeLike(pod *corev1.PodSpec, w workload, mounted []string, found []v1alpha1.FoundStore) {
	if a := w.template.Spec.Affinity; a != nil && a.NodeAffinity != nil {
		pod.Affinity = &corev1.Affinity{NodeAffinity: a.NodeAffinity}
	}
	c := &pod.Containers[0]
	for i, other := range w.claimsBeside(mounted[0]) {
		if !slices.Contains(mounted, other) && slices.ContainsFunc(found, func(s v1alpha1.FoundStore) bool { return s.VolumeClaim == other }) {
			name := fmt.Sprint("beside-", i)
			c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: "/.steading/" + name, ReadOnly: true})
			pod.Volumes = append(pod.Volumes, claimed(name, other))
		}
	}
}

// claimsBeside returns the other PersistentVolumeClaims of the replica that uses the given PersistentVolumeClaim.
func (w workload) claimsBeside(claim string) (others []string) {
	ordinal := "0"
	if w.ofFurtherReplica(claim) {
		ordinal = claim[strings.LastIndex(claim, "-")+1:]
	}
	for _, t := range w.templates {
		others = append(others, w.claimOf(t, ordinal))
	}
	others = append(others, claimsOf(w.template.Spec)...)
	slices.Sort(others)
	return slices.DeleteFunc(slices.Compact(others), func(other string) bool { return other == claim })
}
