package task

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// placeLike makes a pod that fills a volume run where the workload's pod could. Most storage classes make a volume in the zone or on
// the node of its first pod. So this pod also mounts the other volumes of the same replica, which then lie together.
func placeLike(pod *corev1.PodSpec, w workload, claim string, found []v1alpha1.FoundStore) {
	if a := w.template.Spec.Affinity; a != nil && a.NodeAffinity != nil {
		pod.Affinity = &corev1.Affinity{NodeAffinity: a.NodeAffinity}
	}
	c := &pod.Containers[0]
	for i, other := range w.claimsBeside(claim) {
		if slices.ContainsFunc(found, func(s v1alpha1.FoundStore) bool { return s.VolumeClaim == other }) {
			name := fmt.Sprint("beside-", i)
			c.VolumeMounts = append(c.VolumeMounts, corev1.VolumeMount{Name: name, MountPath: "/.steading/" + name, ReadOnly: true})
			pod.Volumes = append(pod.Volumes, claimed(name, other))
		}
	}
}

// claimsBeside returns the other volume claims of the replica that has this one.
func (w workload) claimsBeside(claim string) (others []string) {
	ordinal := "0"
	if w.ofFurtherReplica(claim) {
		ordinal = claim[strings.LastIndex(claim, "-")+1:]
	}
	for _, t := range w.templates {
		others = append(others, w.claimOf(t, ordinal))
	}
	for _, v := range w.template.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			others = append(others, v.PersistentVolumeClaim.ClaimName)
		}
	}
	slices.Sort(others)
	return slices.DeleteFunc(slices.Compact(others), func(other string) bool { return other == claim })
}
