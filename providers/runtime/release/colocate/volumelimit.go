package colocate

import (
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// volumeLimits holds the nodes that could not attach all volumes of a stack, by name. Each value is the number of other volumes that the
// node had at that time. Only the scheduler's message shows the limit, because it depends on each volume's CSI driver.
type volumeLimits map[string]int

// observe returns the limits with the stack's node added, if the scheduler has rejected a pod because of the number of volumes.
func (l volumeLimits) observe(s *stack, found survey) volumeLimits {
	refused := slices.ContainsFunc(s.waiting, func(pod corev1.Pod) bool {
		return strings.Contains(condition(pod, corev1.PodScheduled).Message, "exceed max volume count")
	})
	if !refused || len(s.placed) == 0 {
		return l
	}
	name := s.placed[0].Spec.NodeName
	own := found.nodes[name]
	if own == nil || !own.holds(requestsOf(s.movable()...), own.taken) { // The message is about another node.
		return l
	}
	all := volumeLimits{}
	maps.Copy(all, l)
	all[name] = len(own.claims)
	return all
}

// mark flags the nodes that have not released a volume since they reached their limit.
func (l volumeLimits) mark(found survey) {
	for name, claims := range l {
		if n := found.nodes[name]; n != nil {
			n.atVolumeLimit = len(n.claims) >= claims
		}
	}
}

func claimsOf(pod corev1.Pod) (all []string) {
	for _, v := range pod.Spec.Volumes {
		if v.PersistentVolumeClaim != nil {
			all = append(all, pod.Namespace+"/"+v.PersistentVolumeClaim.ClaimName)
		}
	}
	return all
}
