package edge

import (
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// These kinds are handled as unstructured objects, to avoid importing their projects.
var (
	dnsEndpointKind = schema.GroupVersionKind{Group: "externaldns.k8s.io", Version: "v1alpha1", Kind: "DNSEndpoint"}
	certificateKind = schema.GroupVersionKind{Group: "cert-manager.io", Version: "v1", Kind: "Certificate"}
	challengeKind   = schema.GroupVersionKind{Group: "acme.cert-manager.io", Version: "v1", Kind: "Challenge"}
	ingressKind     = schema.GroupVersionKind{Group: "networking.k8s.io", Version: "v1", Kind: "Ingress"}
	httpRouteKind   = schema.GroupVersionKind{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"}
)

// managedInside is the value of the managed-by label on objects in the environment's namespace. The usual value, names.ManagedBy, is
// reserved for objects that the deployer may not write.
const managedInside = names.ManagedBy + "-edge"

// ttl is the TTL of the DNS records, in seconds. It limits how long clients use an environment's old IP address.
const ttl = 60

// name returns the name of the Edge's objects on the control plane.
func name(p v1alpha1.EdgeParameters) string {
	return names.Environment(p.Identity.Tenant, p.Identity.Environment)
}

func newObject(kind schema.GroupVersionKind, namespace, name string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{Object: map[string]any{}}
	u.SetGroupVersionKind(kind)
	u.SetNamespace(namespace)
	u.SetName(name)
	return u
}

// stampInside adds the environment's identity to an object that the deployer writes.
func stampInside(obj client.Object, id v1alpha1.Identity) {
	framework.Stamp(obj, id)
	l := obj.GetLabels()
	l[names.LabelManagedBy] = managedInside
	obj.SetLabels(l)
}

// dnsEndpoint returns a DNSEndpoint with A and AAAA records, or CNAME records, that point the services' hosts at the context's ingress.
func dnsEndpoint(p v1alpha1.EdgeParameters, services []v1alpha1.ExposedService) *unstructured.Unstructured {
	var v4, v6, alias []string
	for _, a := range p.Exposure.Ingress.Addresses {
		switch ip, err := netip.ParseAddr(a); {
		case err != nil:
			alias = append(alias, strings.ToLower(strings.TrimSuffix(a, ".")))
		case ip.Unmap().Is4():
			v4 = append(v4, ip.Unmap().String())
		default:
			v6 = append(v6, ip.String())
		}
	}
	endpoints := []any{}
	for _, s := range services {
		for _, record := range []struct {
			kind    string
			targets []string
		}{{"A", v4}, {"AAAA", v6}, {"CNAME", alias}} {
			if len(record.targets) > 0 {
				endpoints = append(endpoints, map[string]any{
					"dnsName": s.Host, "recordType": record.kind, "recordTTL": int64(ttl), "targets": sorted(record.targets),
				})
			}
		}
	}
	u := newObject(dnsEndpointKind, names.EdgeNamespace, name(p))
	u.Object["spec"] = map[string]any{"endpoints": endpoints}
	framework.Stamp(u, p.Identity)
	return u
}

// certificate returns a wildcard Certificate for the environment's domain. With the HTTP-01 challenge, which cannot validate wildcards, the
// Certificate lists the hosts instead. A wildcard is preferred because a list of hosts has to be reissued for each new service, and issuers
// have rate limits. The common name is omitted, because it is limited to 64 characters.
func certificate(p v1alpha1.EdgeParameters, settings *v1alpha1.Certificates, services []v1alpha1.ExposedService) *unstructured.Unstructured {
	hosts := []string{"*." + domainOf(p)}
	if settings.Challenge == v1alpha1.ChallengeHTTP01 {
		hosts = nil
		for _, s := range services {
			hosts = append(hosts, s.Host)
		}
	}
	issuer := settings.IssuerRef
	kind := issuer.Kind
	if kind == "" {
		kind = "ClusterIssuer"
	}
	u := newObject(certificateKind, names.EdgeNamespace, name(p))
	framework.Stamp(u, p.Identity)
	u.Object["spec"] = map[string]any{
		"secretName": p.CertificateSecret,
		"dnsNames":   sorted(hosts),
		"issuerRef":  map[string]any{"group": certificateKind.Group, "kind": kind, "name": issuer.Name},
		"privateKey": map[string]any{"algorithm": "ECDSA", "size": int64(256), "rotationPolicy": "Always"},
		"secretTemplate": map[string]any{
			"labels": untyped(u.GetLabels()), "annotations": untyped(u.GetAnnotations()),
		},
	}
	return u
}

// secretCopy returns a copy of the certificate's Secret with only the keys that the routes need.
func secretCopy(p v1alpha1.EdgeParameters, from *corev1.Secret) *corev1.Secret {
	s := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: p.CertificateSecret},
		Type:       corev1.SecretTypeTLS,
		Data:       map[string][]byte{},
	}
	for _, key := range []string{corev1.TLSCertKey, corev1.TLSPrivateKeyKey} {
		s.Data[key] = from.Data[key]
	}
	stampInside(s, p.Identity)
	return s
}

// routes returns one Ingress, or an HTTPRoute per service. The parameter encrypted affects only the Ingress, because a Gateway's listeners
// have their own certificates.
func routes(p v1alpha1.EdgeParameters, services []backend, encrypted bool) ([]*unstructured.Unstructured, error) {
	if len(services) == 0 {
		return nil, nil
	}
	if p.Exposure.Ingress.GatewayRef != nil {
		out := make([]*unstructured.Unstructured, 0, len(services))
		for _, s := range services {
			out = append(out, httpRoute(p, s))
		}
		return out, nil
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(ingress(p, services, encrypted))
	if err != nil {
		return nil, err
	}
	u := &unstructured.Unstructured{Object: content}
	unstructured.RemoveNestedField(u.Object, "status")
	unstructured.RemoveNestedField(u.Object, "metadata", "creationTimestamp")
	u.SetGroupVersionKind(ingressKind)
	if spec, ok := u.Object["spec"].(map[string]any); ok && !encrypted {
		spec["tls"] = nil
	}
	return []*unstructured.Unstructured{u}, nil
}

func ingress(p v1alpha1.EdgeParameters, services []backend, encrypted bool) *networkingv1.Ingress {
	i := &networkingv1.Ingress{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: names.Route(p.Identity.Tenant)},
		Spec:       networkingv1.IngressSpec{IngressClassName: ptr.To(p.Exposure.Ingress.ClassName)},
	}
	if p.Namespace == names.GateNamespace {
		i.Name = name(p)
	}
	stampInside(i, p.Identity)
	var hosts []string
	for _, s := range services {
		hosts = append(hosts, s.Host)
		rule := &networkingv1.HTTPIngressRuleValue{}
		for _, b := range s.withPaths() {
			rule.Paths = append(rule.Paths, networkingv1.HTTPIngressPath{
				Path:     b.prefix(),
				PathType: ptr.To(networkingv1.PathTypePrefix),
				Backend: networkingv1.IngressBackend{Service: &networkingv1.IngressServiceBackend{
					Name: b.Service, Port: networkingv1.ServiceBackendPort{Number: b.number},
				}},
			})
		}
		i.Spec.Rules = append(i.Spec.Rules, networkingv1.IngressRule{Host: s.Host, IngressRuleValue: networkingv1.IngressRuleValue{HTTP: rule}})
	}
	if encrypted {
		i.Spec.TLS = []networkingv1.IngressTLS{{Hosts: hosts, SecretName: p.CertificateSecret}}
		if p.Exposure.Flat() { // Without a Secret, ingress controllers serve their default certificate.
			i.Spec.TLS[0].SecretName = ""
		}
	}
	return i
}

func httpRoute(p v1alpha1.EdgeParameters, s backend) *unstructured.Unstructured {
	gateway := p.Exposure.Ingress.GatewayRef
	u := newObject(httpRouteKind, p.Namespace, names.RouteOf(p.Identity.Tenant, s.Name))
	if p.Namespace == names.GateNamespace {
		u.SetName(names.GateRouteOf(p.Identity.Tenant, p.Identity.Environment, s.Name))
	}
	var rules []any
	for _, b := range s.withPaths() {
		rules = append(rules, map[string]any{
			"matches":     []any{map[string]any{"path": map[string]any{"type": "PathPrefix", "value": b.prefix()}}},
			"backendRefs": []any{map[string]any{"name": b.Service, "port": int64(b.number)}},
		})
	}
	u.Object["spec"] = map[string]any{
		"parentRefs": []any{map[string]any{"namespace": gateway.Namespace, "name": gateway.Name}},
		"hostnames":  []any{s.Host},
		"rules":      rules,
	}
	stampInside(u, p.Identity)
	return u
}

func sorted(in []string) []any {
	in = slices.Compact(slices.Sorted(slices.Values(in)))
	out := make([]any, 0, len(in))
	for _, s := range in {
		out = append(out, s)
	}
	return out
}

func untyped(in map[string]string) map[string]any {
	out := make(map[string]any, len(in))
	for k, v := range in {
		out[k] = v
	}
	return out
}
