package task

import (
	"net/netip"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
)

// Stores returns the S3 servers that a Task's steps connect to.
func Stores(p v1alpha1.TaskParameters) []v1alpha1.StoreAddress {
	return append([]v1alpha1.StoreAddress{{Host: p.StoreHost, Port: p.StorePort, Networks: p.StoreNetworks}}, p.EarlierStores...)
}

// storeAccess holds the settings with which a step's pod reaches the stores from an isolated environment.
type storeAccess struct {
	rules []networkingv1.NetworkPolicyEgressRule
	// aliases resolve the stores' hostnames to the egress proxy. The environment's other pods cannot resolve these names.
	aliases []corev1.HostAlias
	// pending is true while the egress proxy does not serve all stores.
	pending bool
}

// accessToStores returns the access to the Task's stores. With an allowlist of hosts, a step reaches only the stores' hosts, because it
// may run the tenant's image. Otherwise it reaches their ports in all of their networks.
func (e *external) accessToStores() (a storeAccess, _ error) {
	restricted := e.boundary.Network.GetEgress() != nil
	a.pending = restricted && e.proxy.Address == ""
	for _, store := range Stores(e.want) {
		address, notAnAddress := netip.ParseAddr(store.Host)
		switch {
		case !restricted:
		case store.Host == "":
			return a, errors.New("the environment has an allowlist of hosts, which this version of provider-backup does not support: ask the operator to upgrade it")
		case notAnAddress == nil:
			store.Networks = []string{netip.PrefixFrom(address, address.BitLen()).String()}
		default:
			e.throughProxy(store, &a)
			continue
		}
		peers, err := addressfilter.Within(store.Networks)
		if err != nil {
			return a, errors.Wrap(err, "an operator has to correct the destination's unitNetworks")
		}
		a.open(store.Port, peers...)
	}
	return a, nil
}

func (e *external) throughProxy(store v1alpha1.StoreAddress, a *storeAccess) {
	i := slices.IndexFunc(e.proxy.Stores, func(r v1alpha1.StoreRoute) bool { return r.Host == store.Host && r.Port == store.Port })
	if i < 0 {
		a.pending = true
		return
	}
	route := e.proxy.Stores[i]
	proxy := egressproxy.Proxy{Namespace: names.EgressNamespace, Name: names.EgressProxy(e.boundary.Namespace, string(e.boundary.Identity.UID))}
	a.open(route.ProxyPort, proxy.Peer())
	if !slices.ContainsFunc(a.aliases, func(alias corev1.HostAlias) bool { return alias.IP == route.Address }) {
		a.aliases = append(a.aliases, corev1.HostAlias{IP: route.Address, Hostnames: []string{route.Host}})
	}
}

func (a *storeAccess) open(port int32, to ...networkingv1.NetworkPolicyPeer) {
	a.rules = append(a.rules, networkingv1.NetworkPolicyEgressRule{To: to, Ports: []networkingv1.NetworkPolicyPort{{Port: new(intstr.FromInt32(port))}}})
}

// policy returns the NetworkPolicy that lets a step's pod reach the stores. It is garbage-collected with the step's order Secret.
func (a *storeAccess) policy(step string, order *corev1.Secret) *networkingv1.NetworkPolicy {
	return &networkingv1.NetworkPolicy{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: order.Namespace, Name: names.StepEgress(step),
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "Secret", Name: order.Name, UID: order.UID}},
		},
		Spec: networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: map[string]string{names.LabelStep: step}},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
			Egress:      a.rules,
		},
	}
}
