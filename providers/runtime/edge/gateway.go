package edge

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

var gatewayKind = httpRouteKind.GroupVersion().WithKind("Gateway")

// listeners holds the fields of a Gateway that the controller reads.
type listeners struct {
	Spec struct {
		Listeners []listener `json:"listeners"`
	} `json:"spec"`
	Status struct {
		Listeners []struct {
			Name       string             `json:"name"`
			Conditions []metav1.Condition `json:"conditions"`
		} `json:"listeners"`
	} `json:"status"`
}

type listener struct {
	Name     string `json:"name"`
	Hostname string `json:"hostname"`
	Protocol string `json:"protocol"`
	TLS      struct {
		CertificateRefs []secretReference `json:"certificateRefs"`
	} `json:"tls"`
}

type secretReference struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// observeGateway returns a problem for the first host that the Gateway has no certificate for. It inspects only the listeners, because the
// provider may not read their Secrets.
func observeGateway(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace) (*problem, error) {
	ref := p.Exposure.Ingress.GatewayRef
	u, _, err := ensure.Find(ctx, pl.provider, newObject(gatewayKind, ref.Namespace, ref.Name))
	if kerrors.IsForbidden(err) {
		return problemf(steading.ReasonNoCertificate, "cannot determine whether Gateway %s/%s has a certificate for the hosts: allow the context's credential to get the Gateway", ref.Namespace, ref.Name), nil
	}
	if err != nil {
		return nil, err
	}
	g := listeners{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &g); err != nil {
		return nil, errors.Wrapf(err, "cannot read the listeners of %s", ensure.Describe(u))
	}
	for _, s := range p.Services {
		i := slices.IndexFunc(g.Spec.Listeners, func(l listener) bool { return l.certifies(p, s.Host) })
		if i < 0 && p.Exposure.Flat() {
			return problemf(steading.ReasonNoCertificate, "Gateway %s/%s has no HTTPS listener for %s: add one for *.%s", ref.Namespace, ref.Name, s.Host, p.Exposure.Zone), nil
		}
		if i < 0 {
			return problemf(steading.ReasonNoCertificate,
				"Gateway %s/%s has no listener with a certificate for %s (a certificate for *.%s does not cover this host): add an HTTPS listener for *.%s, which can use Secret %s/%s through a ReferenceGrant",
				ref.Namespace, ref.Name, s.Host, p.Exposure.Zone, domainOf(p), p.Namespace, p.CertificateSecret), nil
		}
		for _, l := range g.Status.Listeners {
			if c := apimeta.FindStatusCondition(l.Conditions, "ResolvedRefs"); l.Name == g.Spec.Listeners[i].Name && c != nil && c.Status == metav1.ConditionFalse {
				return problemf(steading.ReasonNoCertificate, "Gateway %s/%s reports for listener %s: %s: %s", ref.Namespace, ref.Name, l.Name, c.Reason, c.Message), nil
			}
		}
	}
	return nil, nil //nolint:nilnil // Nil means that no problem was found.
}

// certifies reports whether the listener is configured specifically for the host, or uses the environment's certificate. A wildcard
// hostname that matches the host is not enough: a wildcard matches several DNS labels in a listener, but only one label in a certificate.
func (l listener) certifies(p v1alpha1.EdgeParameters, host string) bool {
	if l.Protocol != "HTTPS" || l.Hostname != "" && !covers(l.Hostname, host) {
		return false
	}
	return p.Exposure.Flat() || l.Hostname == host || l.Hostname == "*."+domainOf(p) || slices.Contains(l.TLS.CertificateRefs, secretReference{p.Namespace, p.CertificateSecret})
}
