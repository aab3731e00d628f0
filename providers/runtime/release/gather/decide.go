package gather

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// A decision says whether all pods of a stack start again, and which nodes they then avoid.
type decision struct {
	move  bool
	avoid []string
	// problem says why pods have no node, if the scheduler's own words would mislead.
	problem string
}

const moving = "the services share volumes, and are moving to a node that has room for all of them"

// A choice is the nodes that suit a stack, by host name.
type choice struct {
	roomy, full []string
	// own is the node of the placed pods, or nil.
	own       *node
	karpenter bool
}

func choose(s *stack, found survey, need corev1.ResourceList) (c choice) {
	for name, n := range found.nodes {
		if len(s.placed) > 0 && s.placed[0].Spec.NodeName == name {
			c.own = n
		}
		c.karpenter = c.karpenter || n.ofKarpenter()
		switch {
		case !n.suits(s.waiting[0], found.volumes):
		case n.holds(need, n.taken):
			c.roomy = append(c.roomy, n.hostname())
		default:
			c.full = append(c.full, n.hostname())
		}
	}
	return c
}

// decide is for a stack with waiting pods.
func decide(s *stack, found survey) decision {
	need := requestsOf(s.movable()...)
	c := choose(s, found, need)
	switch {
	case len(s.placed) > 0 && c.own == nil: // Kubernetes is about to delete the pods of a node that is gone.
		return decision{}
	case len(c.roomy) == 0:
		return awaitRoom(s, c, need, len(found.volumes) > 0)
	case c.own != nil:
		return leave(s, c)
	case s.refusedForAffinity(), len(without(c.roomy, s.avoided()...)) == 0:
		return decision{move: true, avoid: distinct(c.full), problem: moving}
	default:
		return decision{}
	}
}

// leave moves a stack from its node to one with room. The sums do not show every limit of a node, such as that of attached volumes. So a
// node that seems to have room is left too if the scheduler would take another, and is avoided until all others were tried.
func leave(s *stack, c choice) decision {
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

// awaitRoom takes a stack that is starting off its node, so that an autoscaler sees all of its need, and other stacks get the room. One that
// is in use stays.
func awaitRoom(s *stack, c choice, need corev1.ResourceList, zonal bool) decision {
	nodes := "no node"
	if zonal {
		nodes = "no node that reaches their volumes"
	}
	d := decision{problem: fmt.Sprintf("the services have to share a node, and %s has room for %s: ask the operator for a node, or lower the size", nodes, describe(need))}
	if !c.karpenter {
		d.avoid = distinct(c.full)
	}
	if c.own == nil {
		d.move = s.refusedForAffinity() || c.karpenter && len(s.avoided()) > 0
	} else {
		// An autoscaler would add nodes of the same size without end.
		tooSmall := !c.own.holds(need)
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
