package gateconfig

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/apis/names"
)

// Peer returns the network policy peer that selects the gate's namespace.
func Peer() networkingv1.NetworkPolicyPeer {
	return networkingv1.NetworkPolicyPeer{
		NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: names.GateNamespace}},
	}
}

// BypassesGate reports whether a rule of a tenant's network policy allows traffic from sources other than the gate and the namespace's own
// pods. The runtime chart's rule for metrics scrapers does not count. The admission policy refuse-side-doors applies the same check.
func BypassesGate(tenant, policy string, rule networkingv1.NetworkPolicyIngressRule) bool {
	if len(rule.From) == 0 {
		return true
	}
	if policy == names.Release(tenant) && len(rule.Ports) == 1 && rule.Ports[0].Port != nil && rule.Ports[0].Port.StrVal == "metrics" {
		return false
	}
	return slices.ContainsFunc(rule.From, func(p networkingv1.NetworkPolicyPeer) bool {
		return p.IPBlock != nil || p.NamespaceSelector != nil && !maps.Equal(p.NamespaceSelector.MatchLabels, Peer().NamespaceSelector.MatchLabels)
	})
}

// IsRoute reports whether objects of a kind route requests from outside the cluster.
func IsRoute(kind schema.GroupKind) bool {
	return kind.Group == networkingv1.GroupName && kind.Kind == "Ingress" ||
		kind.Group == "gateway.networking.k8s.io" && strings.HasSuffix(kind.Kind, "Route")
}

// IsBackend reports whether a Service's name is reserved for a [Backend].
func IsBackend(service string) bool { return strings.HasPrefix(service, names.Gate+"-") }

// Backend returns the Service through which the gate reaches one port of an exposed Service's pods. The gate does not use the exposed
// Service directly: a chart can delete that Service, and its IP address might then be assigned to another tenant. A chart cannot modify the
// returned Service.
func Backend(exposed string, of *corev1.Service, port corev1.ServicePort) (*unstructured.Unstructured, error) {
	sum := sha256.Sum256([]byte(exposed)) // Use a hash, because the name itself may be too long.
	return withoutDefaults(corev1.SchemeGroupVersion.WithKind("Service"), &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: of.Namespace, Name: fmt.Sprintf("%s-%x", names.Gate, sum[:6])},
		Spec:       corev1.ServiceSpec{Selector: of.Spec.Selector, Ports: []corev1.ServicePort{{Port: PortHTTP, TargetPort: port.TargetPort}}},
	})
}
