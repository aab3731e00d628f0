package deletionblockers

import (
	"context"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/metadata"
)

// VolumeClaims is the resource of PersistentVolumeClaims.
var VolumeClaims = corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")

// counted lists the resources that use a tenant's quota.
var counted = []schema.GroupVersionResource{corev1.SchemeGroupVersion.WithResource("pods"), VolumeClaims}

// deployable lists the other resources that the ClusterRole steading:environment-deployer can create, except for events.
var deployable = []schema.GroupVersionResource{
	{Version: "v1", Resource: "configmaps"},
	{Version: "v1", Resource: "secrets"},
	{Version: "v1", Resource: "serviceaccounts"},
	{Version: "v1", Resource: "services"},
	{Group: "apps", Version: "v1", Resource: "deployments"},
	{Group: "apps", Version: "v1", Resource: "statefulsets"},
	{Group: "autoscaling", Version: "v2", Resource: "horizontalpodautoscalers"},
	{Group: "batch", Version: "v1", Resource: "cronjobs"},
	{Group: "batch", Version: "v1", Resource: "jobs"},
	{Group: "coordination.k8s.io", Version: "v1", Resource: "leases"},
	{Group: "gateway.networking.k8s.io", Version: "v1", Resource: "httproutes"},
	{Group: "networking.k8s.io", Version: "v1", Resource: "ingresses"},
	{Group: "networking.k8s.io", Version: "v1", Resource: "networkpolicies"},
	{Group: "policy", Version: "v1", Resource: "poddisruptionbudgets"},
	{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "rolebindings"},
	{Group: "rbac.authorization.k8s.io", Version: "v1", Resource: "roles"},
}

// onlyPodsRemained matches the failure that the namespace controller reports for pods that have exited, but that the kubelet has not
// removed yet.
var onlyPodsRemained = regexp.MustCompile(` 1 remaining: unexpected items still remain in namespace: \S+ for gvr: /v1, Resource=pods$`)

// Drained reports whether a terminating namespace has no pods, no volume claims and no known blocker. A terminating namespace accepts no
// new objects, so it then uses no quota, and Kubernetes finishes its deletion.
//
// The namespace controller first processes a namespace five seconds after its deletion. Drained therefore looks for third-party finalizers
// itself, on the kinds that charts can create. It returns false if a request fails.
func Drained(ctx context.Context, ns *corev1.Namespace, deployer metadata.Interface) bool {
	if ns.DeletionTimestamp == nil || reportsBlocker(ns) {
		return false
	}
	for _, resource := range counted {
		list, err := deployer.Resource(resource).Namespace(ns.Name).List(ctx, metav1.ListOptions{Limit: 1})
		if err != nil || len(list.Items) > 0 || list.Continue != "" {
			return false
		}
	}
	held := func(o metav1.PartialObjectMetadata) bool { return hasForeign(o.Finalizers) }
	for _, resource := range deployable {
		list, err := deployer.Resource(resource).Namespace(ns.Name).List(ctx, metav1.ListOptions{})
		if kerrors.IsNotFound(err) { // The cluster does not serve the kind.
			continue
		}
		if err != nil || slices.ContainsFunc(list.Items, held) {
			return false
		}
	}
	return true
}

// reportsBlocker reports whether the namespace itself shows a third-party finalizer, or a failure of the namespace controller.
func reportsBlocker(ns *corev1.Namespace) bool {
	foreign := func(f corev1.FinalizerName) bool { return f != corev1.FinalizerKubernetes }
	blocks := func(c corev1.NamespaceCondition) bool {
		switch {
		case c.Status != corev1.ConditionTrue, c.Type == corev1.NamespaceContentRemaining, onlyPodsRemained.MatchString(c.Message):
			return false
		case c.Type == corev1.NamespaceFinalizersRemaining:
			return hasForeign(finalizersIn(c.Message))
		default:
			return true
		}
	}
	return hasForeign(ns.Finalizers) || slices.ContainsFunc(ns.Spec.Finalizers, foreign) || slices.ContainsFunc(ns.Status.Conditions, blocks)
}
