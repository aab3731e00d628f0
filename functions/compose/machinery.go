package compose

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
)

// Machinery contains the fields that Crossplane sets on a composite. Only this file reads them, so that a move to namespaced composites,
// which have no claim, affects no other code.
type Machinery struct {
	// UID of the composite.
	UID types.UID
	// Namespace and Name of the claim, or of a namespaced composite.
	Namespace, Name string
}

// responsive is the condition that reports the state of Crossplane's circuit breaker.
const responsive = "Responsive"

// Unresponsive reports whether Crossplane's circuit breaker is open for a composite. The breaker opens at a sustained rate above one
// event per second, and drops most events until it closes.
func Unresponsive(xr *unstructured.Unstructured) bool {
	conditions, _, _ := unstructured.NestedSlice(xr.Object, "status", "conditions")
	for _, c := range conditions {
		if m, ok := c.(map[string]any); ok && m["type"] == responsive {
			return m["status"] == "False"
		}
	}
	return false
}

// MachineryOf returns the fields that Crossplane sets on a composite: its UID, and the namespace and name of its claim.
func MachineryOf(xr *unstructured.Unstructured) (Machinery, error) {
	m := Machinery{UID: xr.GetUID(), Namespace: xr.GetNamespace(), Name: xr.GetName()}
	if m.UID == "" {
		return m, fmt.Errorf("composite %s %q has no UID", xr.GetKind(), xr.GetName())
	}
	if m.Namespace != "" {
		return m, nil
	}
	m.Namespace, _, _ = unstructured.NestedString(xr.Object, "spec", "claimRef", "namespace")
	m.Name, _, _ = unstructured.NestedString(xr.Object, "spec", "claimRef", "name")
	if m.Namespace == "" || m.Name == "" {
		return m, fmt.Errorf("composite %s %q has no claim: apply a claim instead of a composite", xr.GetKind(), xr.GetName())
	}
	return m, nil
}

// TenantOf is like [MachineryOf] for a composite whose claim is in a tenant's namespace, and also returns that tenant. noun is what error
// messages call the claim, such as "environment".
func TenantOf(xr *unstructured.Unstructured, noun string) (Machinery, string, error) {
	m, err := MachineryOf(xr)
	if err != nil {
		return m, "", err
	}
	tenant, ok := names.TenantOf(m.Namespace)
	if !ok {
		return m, "", fmt.Errorf("%s %q is in namespace %q: %ss must be in a tenant's namespace, tenant-<tenant>", noun, m.Name, m.Namespace, noun)
	}
	return m, tenant, nil
}
