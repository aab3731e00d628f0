package boundary

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/egressproxy"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
	"github.com/steading-dev/steading/providers/runtime/trustbundle"
)

// proxyOf returns the part of an environment's egress proxy that depends only on the Boundary's spec.
func proxyOf(p v1alpha1.BoundaryParameters) egressproxy.Proxy {
	own := &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: p.Namespace}}
	settings := cmp.Or(p.Proxy, &v1alpha1.ProxyParameters{})
	return egressproxy.Proxy{
		Name: names.EgressProxy(p.Namespace, string(p.Identity.UID)), Namespace: names.EgressNamespace, Identity: p.Identity,
		Clients: networkingv1.NetworkPolicyPeer{NamespaceSelector: own}, ClientNamespace: p.Namespace,
		Network: *cmp.Or(p.Network, &steading.Network{}), Hosts: settings.Hosts, Stopped: settings.Stopped,
	}
}

// hasProxy reports whether a Boundary needs an egress proxy, or still has one.
func hasProxy(mg *v1alpha1.Boundary) bool {
	return mg.Spec.ForProvider.Network.GetEgress() != nil || mg.Status.AtProvider.Proxy != nil
}

// proxied maps an object of an egress proxy to the Boundary of its environment.
func proxied(_ string, obj client.Object) []reconcile.Request {
	if obj.GetNamespace() != names.EgressNamespace {
		return nil
	}
	return framework.Requests(names.Environment(obj.GetLabels()[names.LabelTenant], obj.GetLabels()[names.LabelEnvironment]))
}

// observeProxy updates the status of the egress proxy, and reports whether the proxy is up to date. The caller has verified the
// namespace's network policy, so no pod gets the proxy's address before the policy exists.
func (e *external) observeProxy(ctx context.Context, mg *v1alpha1.Boundary) (current bool, _ error) {
	if mg.Spec.ForProvider.Network.GetEgress() == nil {
		return !hasProxy(mg), nil
	}
	missing, err := egressproxy.MissingNamespace(ctx, e.client)
	if missing != nil || err != nil {
		return false, nil //nolint:nilerr // applyProxy creates the namespace, or reports the error.
	}
	err = e.compareProxy(ctx, mg)
	return err != nil || e.proxy.Current(), e.reportProxy(mg, err)
}

// applyProxy creates, updates or removes the egress proxy.
func (e *external) applyProxy(ctx context.Context, mg *v1alpha1.Boundary) (err error) {
	switch {
	case !hasProxy(mg):
		return nil
	case mg.Spec.ForProvider.Network.GetEgress() == nil:
		return e.removeProxy(ctx, mg)
	case e.proxy == nil:
		err = e.createProxyNamespace(ctx)
		if err == nil {
			err = e.compareProxy(ctx, mg)
		}
	}
	if err == nil {
		e.proxy, err = e.proxy.Apply(ctx)
	}
	return e.reportProxy(mg, err)
}

func (e *external) createProxyNamespace(ctx context.Context) error {
	missing, err := egressproxy.MissingNamespace(ctx, e.client)
	if missing == nil {
		return err
	}
	return errors.Wrapf(client.IgnoreAlreadyExists(e.client.Create(ctx, missing)), "cannot create namespace %s", missing.Name)
}

// compareProxy sets e.proxy.
func (e *external) compareProxy(ctx context.Context, mg *v1alpha1.Boundary) error {
	want, err := e.wantedProxy(ctx, mg)
	if err != nil {
		return err
	}
	e.proxy, err = want.Observe(ctx, e.proxyCluster(), *cmp.Or(mg.Status.AtProvider.Proxy, &v1alpha1.ProxyObservation{}))
	return err
}

func (e *external) proxyCluster() egressproxy.Cluster {
	return egressproxy.Cluster{Client: e.client, Reader: e.client, Report: e.proxyLog, FieldOwner: fieldManager, Now: e.o.Clock.Now()}
}

func (e *external) wantedProxy(ctx context.Context, mg *v1alpha1.Boundary) (egressproxy.Proxy, error) {
	p := mg.Spec.ForProvider
	proxy := proxyOf(p)
	// The garbage collector deletes the proxy with the environment's namespace, so the proxy serves the Releases until they are gone.
	proxy.Owners = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Namespace", Name: e.namespace.Name, UID: e.namespace.UID}}
	proxy.Stopped = proxy.Stopped && !e.hasTask
	proxy.Stores = slices.DeleteFunc(slices.Clone(e.stores), func(s v1alpha1.StoreAddress) bool {
		_, err := netip.ParseAddr(s.Host)
		return s.Host == "" || err == nil // Steps connect to an IP address directly.
	})
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.configs, mg)
	if err != nil {
		return proxy, err
	}
	proxy.Outbound = trustbundle.For(config, p.Identity.Tenant, p.Context).Outbound
	image, err := gateconfig.ImageFor(ctx, e.system, config, p.Context)
	if err != nil {
		return proxy, err
	}
	proxy.Image, proxy.PullCredential = image.Name, image.Credential()
	proxy.Credentials, e.unusable, err = e.credentials.read(ctx, mg)
	return proxy, err
}

// reportProxy writes the proxy's state or an error to the status. It returns the error, unless an operator has to act.
func (e *external) reportProxy(mg *v1alpha1.Boundary, err error) error {
	previous := cmp.Or(mg.Status.AtProvider.Proxy, &v1alpha1.ProxyObservation{})
	o := *previous
	switch {
	case kerrors.IsForbidden(err), errors.As(err, new(*framework.NotOursError)):
		o.Reason = string(steading.ReasonEgressProxyDown)
		o.Message = fmt.Sprintf("cannot run the egress proxy in namespace %s on the cluster of context %s: %s",
			names.EgressNamespace, mg.Spec.ForProvider.Context, framework.CleanMessage(err.Error()))
		e.RequeueAfter(e.o.Poll.After(false))
	case err != nil:
		mg.Status.AtProvider.Proxy = previous // Record that objects may exist.
		return err
	default:
		o = e.proxy.Observation
		e.RequeueAfter(e.proxy.Again)
	}
	// A backup, a changed Secret or a replaced pod must not make the Environment unready, so report a start only after a change of the spec.
	settled := previous.Generation == mg.Generation && (previous.Reason == "" || previous.Reason == string(steading.ReasonHostSecretUnusable))
	if o.Reason == "" || o.Reason == string(steading.ReasonEgressProxyStarting) && settled {
		o.Reason, o.Message = "", e.unusable
		if e.unusable != "" {
			o.Reason = string(steading.ReasonHostSecretUnusable)
		}
	}
	o.Generation = mg.Generation
	mg.Status.AtProvider.Proxy = &o
	return nil
}

func (e *external) removeProxy(ctx context.Context, mg *v1alpha1.Boundary) error {
	// Ignore Forbidden: without permissions in the proxies' namespace, no proxy was created.
	if err := proxyOf(mg.Spec.ForProvider).Remove(ctx, e.proxyCluster()); err != nil && !kerrors.IsForbidden(err) {
		return err
	}
	if err := e.credentials.release(ctx, mg); err != nil {
		return err
	}
	mg.Status.AtProvider.Proxy = nil
	return nil
}
