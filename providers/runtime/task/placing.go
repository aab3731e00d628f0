package task

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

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
	if e.earlyNode != "" {
		pod.Affinity = onNode(e.earlyNode)
		return
	}
	near := claims
	if len(e.want.Expected) > 0 && like.Object != nil { // The workload has to start on the node of its volumes that are still in use.
		near = slices.Concat(claims, like.claimsBeside(claims[0]))
	}
	// Most volumes attach to only one node, so colocate the pod with a running workload that uses one of these volumes.
	for _, claim := range near {
		for _, w := range slices.Concat(workloads{like}, all) {
			if w.replicas > 0 && w.volumeOf(claim) != "" {
				pod.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{
					LabelSelector: &metav1.LabelSelector{MatchLabels: w.labelsOfUser(claim)}, TopologyKey: corev1.LabelHostname,
				}}}}
				return
			}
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

// labelsOfUser returns the labels of the workload's pods that mount a PersistentVolumeClaim. Each replica of a StatefulSet has its own
// claims, and may be on another node.
func (w workload) labelsOfUser(claim string) map[string]string {
	for _, t := range w.templates {
		for i := range int(w.replicas) {
			if ordinal := strconv.Itoa(i); claim == w.claimOf(t, ordinal) {
				return labels.Merge(w.template.Labels, labels.Set{appsv1.StatefulSetPodNameLabel: w.GetName() + "-" + ordinal})
			}
		}
	}
	return w.template.Labels
}

// placed returns the workloads, with zero replicas for each that has no pod on a node. A step's pod cannot be colocated with such a
// workload, and does not need to be.
func (e *external) placed(ctx context.Context, all workloads) (workloads, error) {
	unready := func(w workload) bool { return w.replicas > 0 && w.ready == 0 }
	if !slices.ContainsFunc(all, unready) {
		return all, nil
	}
	running, err := e.runningPods(ctx)
	all = slices.Clone(all)
	for i, w := range all {
		if unready(w) && !slices.ContainsFunc(running, func(p corev1.Pod) bool { return w.owns(p) && p.Spec.NodeName != "" }) {
			all[i].replicas = 0
		}
	}
	return all, err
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
