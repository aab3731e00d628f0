package helm

import (
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// These are the ways in which a chart can bypass sign-in: routes, and network policy rules.
const (
	BypassRoutes = "routes"
	BypassRules  = "rules"
)

// removeBypasses removes the objects and rules that would bypass sign-in: routes, and network policy rules that open a port. It returns the
// remaining objects and the types of bypass that it removed. The chart is not rejected instead, because its already deployed version would
// then stay accessible without sign-in.
func (s stamp) removeBypasses(objs []*unstructured.Unstructured) (rest []*unstructured.Unstructured, closed []string) {
	if !s.behindLogin {
		return objs, nil
	}
	for _, obj := range objs {
		found, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "ingress")
		rules, ok := found.([]any)
		if !ok || obj.GetKind() != "NetworkPolicy" {
			continue
		}
		kept := slices.DeleteFunc(slices.Clone(rules), func(content any) bool {
			fields, _ := content.(map[string]any)
			rule := networkingv1.NetworkPolicyIngressRule{}
			return runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &rule) != nil || gateconfig.BypassesGate(s.identity.Tenant, obj.GetName(), rule)
		})
		if len(kept) < len(rules) {
			closed = []string{BypassRules}
		}
		_ = unstructured.SetNestedField(obj.Object, kept, "spec", "ingress") // This cannot fail: spec is a map, since it contained the rules.
	}
	rest = slices.DeleteFunc(slices.Clone(objs), func(obj *unstructured.Unstructured) bool {
		return gateconfig.IsRoute(obj.GroupVersionKind().GroupKind())
	})
	if len(rest) < len(objs) {
		closed = append(closed, BypassRoutes)
	}
	return rest, closed
}
