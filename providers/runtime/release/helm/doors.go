package helm

import (
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/providers/runtime/gating"
)

// closeDoors leaves out what would lead past a login: routes, and the rules of network policies that open a port. Refusing the chart
// instead would leave its deployed version open.
func (s stamp) closeDoors(objs []*unstructured.Unstructured) []*unstructured.Unstructured {
	if !s.behindLogin {
		return objs
	}
	for _, obj := range objs {
		found, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "ingress")
		rules, ok := found.([]any)
		if !ok || obj.GetKind() != "NetworkPolicy" {
			continue
		}
		rules = slices.DeleteFunc(rules, func(content any) bool {
			fields, _ := content.(map[string]any)
			rule := networkingv1.NetworkPolicyIngressRule{}
			return runtime.DefaultUnstructuredConverter.FromUnstructured(fields, &rule) != nil || gating.Opens(s.identity.Tenant, obj.GetName(), rule)
		})
		_ = unstructured.SetNestedField(obj.Object, rules, "spec", "ingress") // Spec is a map, since it had the rules.
	}
	return slices.DeleteFunc(slices.Clone(objs), func(obj *unstructured.Unstructured) bool {
		return gating.IsRoute(obj.GroupVersionKind().GroupKind())
	})
}
