package edge

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// defaultPort is the backend port, unless the Environment selects another port, or the Service has no such port but has one named "http".
const defaultPort = 80

var policyKind = networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy")

// A backend is an exposed service with the target port of its route.
type backend struct {
	v1alpha1.ExposedService
	number int32
	// found is the Service, and port is its exposed port. found is nil if the Service or the port does not exist.
	found *corev1.Service
	port  corev1.ServicePort
	// lack describes the missing Service or port. It is nil if both exist.
	lack error

	// paths holds the backends for individual paths of the host. In each of them, path is set and Host is empty.
	paths []backend
	path  string
}

// backendOf resolves an exposed service against the Services of its namespace.
func backendOf(s v1alpha1.ExposedService, all []corev1.Service) backend {
	service, port, err := find(s, all)
	return backend{ExposedService: s, number: cmp.Or(port.Port, defaultPort), found: service, port: port, lack: err}
}

// servedBy reports whether the backend's Service belongs to the Release with the parameters r. It also returns true if the Service does not
// exist yet.
func (b backend) servedBy(r v1alpha1.ReleaseParameters) bool {
	if b.found == nil {
		return true
	}
	return b.found.Labels[names.LabelComponent] == cmp.Or(r.Component, &v1alpha1.ReleaseComponent{}).Name
}

// observeBackends finds each service's port, and plans the network policies that open those ports. A host whose Service is missing keeps
// its route, so that no other environment can take the host.
func (e *external) observeBackends(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, services []v1alpha1.ExposedService, in *namespaceState) ([]backend, error) {
	all := &corev1.ServiceList{}
	if err := pl.deployer.List(ctx, all, client.InNamespace(p.Namespace)); err != nil {
		return nil, errors.Wrapf(err, "cannot list the Services in namespace %s", p.Namespace)
	}
	all.Items = slices.DeleteFunc(all.Items, func(s corev1.Service) bool { return gateconfig.IsBackend(s.Name) })
	var (
		backends []backend
		policies []*networkingv1.NetworkPolicy
		missing  []string
	)
	for _, s := range services {
		host := backendOf(s, all.Items)
		for _, r := range p.Routes {
			if r.Host == s.Name && r.Service != "" {
				b := backendOf(targetOf(p, r), all.Items)
				b.path = r.Path
				host.paths = append(host.paths, b)
			}
		}
		backends = append(backends, host)
	}
	for _, b := range everyBackend(backends) {
		switch service := b.found; {
		case b.lack != nil:
			missing = append(missing, b.lack.Error())
		case (service.Labels[names.LabelComponent]+service.Labels[names.LabelService] != "" || p.Gate.NeedsLogin()) && len(service.Spec.Selector) > 0:
			// The runtime's Service needs a policy only if sign-in is required. Otherwise the runtime chart opens its own ports.
			policies = append(policies, ingressPolicyFor(p, b.key(), service.Spec.Selector, b.port))
		}
	}
	switch {
	case len(missing) == 0:
	case e.installing(ctx, p.Identity):
		in.awaited = exposing
	default:
		in.missing = &problem{steading.ReasonServiceMissing, strings.Join(missing, "; ")}
	}
	return backends, observePolicies(ctx, p, pl, policies, in)
}

// find returns the Service and port for an exposed service. Without an explicit port, it accepts only port 80 or the port named "http",
// because guessing might expose a database.
func find(s v1alpha1.ExposedService, all []corev1.Service) (*corev1.Service, corev1.ServicePort, error) {
	i := slices.IndexFunc(all, func(o corev1.Service) bool { return o.Name == s.Service })
	if i < 0 {
		return nil, corev1.ServicePort{}, noService(s, all)
	}
	ports := slices.DeleteFunc(slices.Clone(all[i].Spec.Ports), func(p corev1.ServicePort) bool { return p.Protocol != corev1.ProtocolTCP })
	wanted := []string{s.Port}
	if s.Port == "" {
		wanted = []string{strconv.Itoa(defaultPort), "http"}
	}
	for _, w := range wanted {
		if j := slices.IndexFunc(ports, func(p corev1.ServicePort) bool { return p.Name == w || strconv.Itoa(int(p.Port)) == w }); j >= 0 {
			return &all[i], ports[j], nil
		}
	}
	var choices []string
	for _, p := range ports {
		choices = append(choices, fmt.Sprintf("%s:%d", s.Name, p.Port))
	}
	return nil, corev1.ServicePort{}, fmt.Errorf("the Service %s has no port %s: write %s in %s",
		s.Service, wanted[0], cmp.Or(strings.Join(choices, " or "), "a service with a TCP port"), fieldOf(s))
}

// fieldOf returns the path of the Environment field that lists the service.
func fieldOf(s v1alpha1.ExposedService) string {
	if s.Host == "" {
		return "spec.expose.routes"
	}
	return "spec.expose.services"
}

// noService returns the error for a missing Service. The error suggests Services whose names extend the missing name, because many charts
// append their own name to the release name.
func noService(s v1alpha1.ExposedService, all []corev1.Service) error {
	var others, longer []string
	for _, o := range all {
		others = append(others, o.Name)
		if rest, ok := strings.CutPrefix(o.Name, s.Service+"-"); ok {
			longer = append(longer, s.Name+"-"+rest)
		}
	}
	advice := "correct " + s.Name
	if len(longer) > 0 {
		advice = "write " + strings.Join(longer, " or ")
	}
	return fmt.Errorf("there is no Service %s (the namespace has %s): %s in %s", s.Service, cmp.Or(strings.Join(others, ", "), "none"), advice, fieldOf(s))
}

// installing reports whether a Release of the environment may be about to create Services.
func (e *external) installing(ctx context.Context, id v1alpha1.Identity) bool {
	releases, _ := e.releases(ctx, id) // Ignore the error: the cache fails only when the manager stops.
	return slices.ContainsFunc(releases, func(r v1alpha1.Release) bool {
		return r.Status.AtProvider.State == "" || r.Status.AtProvider.State == v1alpha1.ReleaseDeploying || framework.Behind(&r)
	})
}

// releases returns an environment's Releases, sorted by name.
func (e *external) releases(ctx context.Context, id v1alpha1.Identity) ([]v1alpha1.Release, error) {
	l := &v1alpha1.ReleaseList{}
	err := e.cache.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(id.UID)})
	slices.SortFunc(l.Items, func(a, b v1alpha1.Release) int { return strings.Compare(a.Name, b.Name) })
	return l.Items, errors.Wrap(err, "cannot list the environment's Releases")
}

// ingressPolicyFor returns a network policy that opens one port of a Service's pods. If sign-in is required, the policy allows only the
// gate. Otherwise the policy allows all sources, since the ingress controller may run anywhere.
func ingressPolicyFor(p v1alpha1.EdgeParameters, service string, pods map[string]string, port corev1.ServicePort) *networkingv1.NetworkPolicy {
	policy := &networkingv1.NetworkPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Namespace, Name: names.RouteOf(p.Identity.Tenant, service)},
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: pods},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
			Ingress:     []networkingv1.NetworkPolicyIngressRule{{Ports: []networkingv1.NetworkPolicyPort{{Protocol: &port.Protocol, Port: &port.TargetPort}}}},
		},
	}
	if p.Gate.NeedsLogin() {
		policy.Spec.Ingress[0].From = []networkingv1.NetworkPolicyPeer{gateconfig.Peer()}
	}
	stampInside(policy, p.Identity)
	return policy
}

func observePolicies(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, wanted []*networkingv1.NetworkPolicy, in *namespaceState) error {
	own := &networkingv1.NetworkPolicyList{}
	if err := pl.deployer.List(ctx, own, client.InNamespace(p.Namespace), madeInside(p.Identity)); err != nil {
		return errors.Wrapf(err, "cannot list the network policies in namespace %s", p.Namespace)
	}
	left := map[string]*networkingv1.NetworkPolicy{}
	for i := range own.Items {
		left[own.Items[i].Name] = &own.Items[i]
	}
	for _, want := range wanted {
		switch have := left[want.Name]; {
		case have == nil:
			in.todo, in.awaited = append(in.todo, change{as: pl.deployer, want: want}), exposing
		case ensure.Differs(want, have):
			in.todo = append(in.todo, change{as: pl.deployer, want: want, have: have})
		}
		delete(left, want.Name)
	}
	for _, have := range left {
		in.todo = append(in.todo, change{as: pl.deployer, have: have})
	}
	return nil
}
