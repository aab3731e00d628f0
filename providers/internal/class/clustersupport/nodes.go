package clustersupport

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// pageSize and maxPages limit the search for a suitable node. Together they cover the 5000 nodes that Kubernetes supports.
const pageSize, maxPages = 50, 100

// findNode returns an error unless a node could run a pod of the class. It does not check whether the node currently has room.
func findNode(ctx context.Context, cluster client.Reader, s v1alpha1.ClassSettings, runtime *nodev1.RuntimeClass) error {
	scheduling := cmp.Or(runtime.Scheduling, &nodev1.Scheduling{})
	if labels.Conflicts(class.NodeSelector(s), scheduling.NodeSelector) {
		return fmt.Errorf("the class's RuntimeClass %s selects other nodes: %s", runtime.Name, labels.Set(scheduling.NodeSelector))
	}
	selector := labels.Merge(class.NodeSelector(s), scheduling.NodeSelector)
	tolerations := slices.Concat(class.Tolerations(s), scheduling.Tolerations)
	var first, next string
	for range maxPages {
		nodes := &corev1.NodeList{}
		if err := cluster.List(ctx, nodes, client.MatchingLabels(selector), client.Limit(pageSize), client.Continue(next)); err != nil {
			return errors.Wrap(err, "cannot list the cluster's nodes")
		}
		for i := range nodes.Items {
			node := &nodes.Items[i]
			why := cmp.Or(tainted(node, tolerations), missingResource(node, s), missingRuntimeFeature(node, runtime.Handler, s.UserNamespace))
			if why == "" {
				return nil
			}
			first = cmp.Or(first, why)
		}
		if next = nodes.Continue; next == "" {
			break
		}
	}
	nodes := "node"
	if len(selector) > 0 {
		nodes += " with the labels " + selector.String()
	}
	if first == "" {
		return fmt.Errorf("the cluster has no %s", nodes)
	}
	// The message names no node, because tenants read it, and the nodes may be the operator's.
	return fmt.Errorf("no %s is suitable: the first node %s", nodes, first)
}

// tainted describes a taint that keeps the class's pods off a node, or returns "". It ignores the node.kubernetes.io/ taints, which
// Kubernetes itself sets and which are temporary.
func tainted(node *corev1.Node, tolerations []corev1.Toleration) string {
	for _, taint := range node.Spec.Taints {
		if taint.Effect == corev1.TaintEffectPreferNoSchedule || strings.HasPrefix(taint.Key, "node.kubernetes.io/") {
			continue
		}
		if !slices.ContainsFunc(tolerations, func(t corev1.Toleration) bool { return tolerates(t, taint) }) {
			return "has the taint " + taint.ToString() + ", which the class does not tolerate"
		}
	}
	return ""
}

func tolerates(t corev1.Toleration, taint corev1.Taint) bool {
	return (t.Key == "" || t.Key == taint.Key) && (t.Effect == "" || t.Effect == taint.Effect) &&
		(t.Operator == corev1.TolerationOpExists || t.Value == taint.Value)
}

// missingResource describes an extended resource of which a node has less than the class requires, or returns "".
func missingResource(node *corev1.Node, s v1alpha1.ClassSettings) string {
	for _, name := range slices.Sorted(maps.Keys(s.ExtendedResources)) {
		if has := node.Status.Allocatable[corev1.ResourceName(name)]; has.Value() < s.ExtendedResources[name] {
			return fmt.Sprintf("has %d of the required %d %s", has.Value(), s.ExtendedResources[name], name)
		}
	}
	return ""
}

// missingRuntimeFeature describes a feature that is missing from a node's container runtime, or returns "". Older container runtimes report
// no handlers, and are assumed to have every feature.
func missingRuntimeFeature(node *corev1.Node, handler string, userNamespace bool) string {
	handlers := node.Status.RuntimeHandlers
	i := slices.IndexFunc(handlers, func(h corev1.NodeRuntimeHandler) bool { return h.Name == handler })
	switch {
	case len(handlers) == 0, i < 0 && handler == "":
		return ""
	case i < 0:
		return "has no runtime handler " + handler
	case userNamespace && (handlers[i].Features == nil || !ptr.Deref(handlers[i].Features.UserNamespaces, false)):
		return "does not support user namespaces"
	}
	return ""
}
