package colocate

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// A decision states whether to restart all pods of a stack, and which nodes they then avoid.
type decision struct {
	move  bool
	avoid []string
	// problem explains why pods are unscheduled, if the scheduler's message would be misleading.
	problem string
}

const moving = "the services share volumes, and are moving to a node that has room for all of them"

// A choice holds the hostnames of the nodes that are suitable for a stack. The nodes in roomy have enough capacity, and the nodes in full
// do not.
type choice struct {
	roomy, full []string
	// own is the node that the stack's scheduled pods are on, or nil.
	own       *node
	karpenter bool
	// diskPressure is true if a node is unsuitable only because it is low on disk space.
	diskPressure bool
	// volumeLimit is true if a node is full only because it cannot attach enough volumes.
	volumeLimit bool
}

func choose(s *stack, found survey, need corev1.ResourceList) (c choice) {
	for name, n := range found.nodes {
		if len(s.placed) > 0 && s.placed[0].Spec.NodeName == name {
			c.own = n
		}
		c.karpenter = c.karpenter || n.ofKarpenter()
		switch {
		case !n.suits(s.waiting[0], found.volumes):
			c.diskPressure = c.diskPressure || n.suits(toleratingDiskPressure(s.waiting[0]), found.volumes)
		case !n.holds(need, n.taken):
			c.full = append(c.full, n.hostname())
		case n.atVolumeLimit:
			c.full = append(c.full, n.hostname())
			c.volumeLimit = true
		default:
			c.roomy = append(c.roomy, n.hostname())
		}
	}
	return c
}

func toleratingDiskPressure(pod corev1.Pod) corev1.Pod {
	pod.Spec.Tolerations = append(slices.Clone(pod.Spec.Tolerations), corev1.Toleration{Key: corev1.TaintNodeDiskPressure, Operator: corev1.TolerationOpExists})
	return pod
}

// decide returns the decision for a stack that has unschedulable pods.
func decide(s *stack, found survey) decision {
	need := requestsOf(s.movable()...)
	c := choose(s, found, need)
	switch {
	case len(s.placed) > 0 && c.own == nil: // The stack's node is gone, and Kubernetes is about to delete its pods.
		return decision{}
	case len(c.roomy) == 0:
		return awaitCapacity(s, c, need, len(found.volumes) > 0)
	case c.own != nil:
		return moveToOtherNode(s, c)
	case s.refusedForAffinity(), len(without(c.roomy, s.avoided()...)) == 0:
		return decision{move: true, avoid: distinct(c.full), problem: moving}
	default:
		return decision{}
	}
}

// moveToOtherNode decides whether to move a stack from its node to another node with capacity. The summed requests do not reflect every
// limit of a node, such as its free host ports. The stack therefore also leaves a node that seems to have capacity, if the
// scheduler would accept another node. The stack then avoids the node that it left until all other nodes have been tried.
func moveToOtherNode(s *stack, c choice) decision {
	own := c.own.hostname()
	others := without(c.roomy, own)
	if len(others) == 0 || slices.Contains(c.roomy, own) && !s.refusedForAffinity() {
		return decision{}
	}
	if untried := without(others, s.avoided()...); len(untried) > 0 {
		others = untried
	}
	return decision{move: true, avoid: without(distinct(c.full, c.roomy, []string{own}), others...), problem: moving}
}

// awaitCapacity returns the decision for a stack for which no node has capacity. A stack that is still starting is removed from its node,
// so that an autoscaler sees the stack's whole demand and other stacks can use the capacity. A stack that is in use stays on its node.
func awaitCapacity(s *stack, c choice, need corev1.ResourceList, zonal bool) decision {
	nodes := "no node"
	if zonal {
		nodes = "no node that can mount their volumes"
	}
	d := decision{problem: fmt.Sprintf("the services have to share a node, and %s has room for %s: ask the operator for a node, or lower the size", nodes, describe(need))}
	if c.volumeLimit {
		d.problem = "the services have to share a node, and no node can attach all of their volumes: ask the operator for a node, or use fewer volumes"
	}
	if c.diskPressure {
		d.problem = "the node that could run the services is low on disk space, and accepts pods again a few minutes after space is freed"
	}
	if !c.karpenter {
		d.avoid = distinct(c.full)
	}
	if c.own == nil {
		d.move = s.refusedForAffinity() || c.karpenter && len(s.avoided()) > 0
	} else {
		// Do not move if even the empty node is too small, because an autoscaler would keep adding nodes of the same size.
		tooSmall := !c.own.holds(need) || c.own.atVolumeLimit && len(c.own.claims) == 0
		d.move = !s.inUse() && !c.karpenter && !tooSmall
	}
	return d
}

func describe(need corev1.ResourceList) string {
	var all []string
	for _, name := range slices.Sorted(maps.Keys(need)) {
		all = append(all, fmt.Sprintf("%s %s", new(need[name]), name))
	}
	return strings.Join(all, ", ")
}
