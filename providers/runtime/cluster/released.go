package cluster

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/internal/keep"
)

// stillServes reports whether a cluster has the deployer role of the first release. A credential may be unable to add the newer
// permissions, and charts that worked with that release do not need them.
func stillServes(have, want *unstructured.Unstructured) bool {
	return have != nil && want.GetName() == names.EnvironmentDeployerRole && keep.Within(releasedRules(want), have.Object["rules"])
}

// releasedRules returns the role's rules without leases, writing events, and listing logs.
func releasedRules(role *unstructured.Unstructured) []any {
	rules, _, _ := unstructured.NestedSlice(role.Object, "rules")
	on := func(rule any, resource string) bool {
		return keep.Within(map[string]any{"resources": []any{resource}}, rule)
	}
	for _, rule := range rules {
		if fields, ok := rule.(map[string]any); ok && on(rule, "pods/log") {
			fields["verbs"] = []any{"get"}
		}
	}
	writes := map[string]any{"verbs": []any{"create", "patch", "update"}}
	return slices.DeleteFunc(rules, func(rule any) bool { return on(rule, "leases") || on(rule, "events") && keep.Within(writes, rule) })
}
