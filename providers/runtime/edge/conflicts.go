package edge

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// hostIndex indexes Edges by host and domain.
const hostIndex = "steading.dev/hosts"

// indexed returns an Edge's index keys: its hosts, ".<domain>", and "*.<parent>" for each parent domain.
func indexed(obj client.Object) []string {
	e, ok := obj.(*v1alpha1.Edge)
	if !ok {
		return nil
	}
	return keys(e, ".", "*.")
}

// conflictKeys returns the index keys under which the Edges that conflict with e are found. These are the Edges with the same host, or
// whose domain is a subdomain or a parent domain of e's domain.
func conflictKeys(e *v1alpha1.Edge) []string { return keys(e, "*.", ".") }

func keys(e *v1alpha1.Edge, domain, parents string) []string {
	name := strings.ToLower(strings.TrimSuffix(domainOf(e.Spec.ForProvider), "."))
	all := append(hostsOf(e), domain+name)
	for _, parent, below := strings.Cut(name, "."); below; _, parent, below = strings.Cut(parent, ".") {
		all = append(all, parents+parent)
	}
	return all
}

func hostsOf(obj client.Object) []string {
	e, ok := obj.(*v1alpha1.Edge)
	if !ok {
		return nil
	}
	hosts := make([]string, 0, len(e.Spec.ForProvider.Services))
	for _, s := range e.Spec.ForProvider.Services {
		hosts = append(hosts, strings.ToLower(s.Host))
	}
	return hosts
}

// sharing lists the cached Edges that have any of the index keys.
func sharing(ctx context.Context, cache client.Reader, hosts []string) ([]v1alpha1.Edge, error) {
	var out []v1alpha1.Edge
	for _, h := range hosts {
		l := &v1alpha1.EdgeList{}
		if err := cache.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingFields{hostIndex: h}); err != nil {
			return nil, errors.Wrapf(err, "cannot list the Edges that request host %s", h)
		}
		out = append(out, l.Items...)
	}
	return out, nil
}

// rivals returns the other Edges with the same host or a nested domain. Until all hosts of mg are routed, it bypasses the cache, so as not
// to miss a new Edge.
func (e *external) rivals(ctx context.Context, mg *v1alpha1.Edge) ([]v1alpha1.Edge, error) {
	hosts := hostsOf(mg)
	var all []v1alpha1.Edge
	if routed(mg) {
		var err error
		all, err = sharing(ctx, e.cache, conflictKeys(mg))
		if err != nil {
			return nil, err
		}
	} else {
		l := &v1alpha1.EdgeList{}
		if err := e.system.List(ctx, l, client.InNamespace(names.SystemNamespace)); err != nil {
			return nil, errors.Wrap(err, "cannot list the other Edges to check for hostname conflicts")
		}
		all = l.Items
	}
	return slices.DeleteFunc(all, func(o v1alpha1.Edge) bool {
		return o.UID == mg.UID || !nested(&o, mg) && !slices.ContainsFunc(hostsOf(&o), func(h string) bool { return slices.Contains(hosts, h) })
	}), nil
}

// routed reports whether the status lists all of the Edge's hosts.
func routed(mg *v1alpha1.Edge) bool {
	return !slices.ContainsFunc(mg.Spec.ForProvider.Services, func(s v1alpha1.ExposedService) bool {
		return !slices.Contains(mg.Status.AtProvider.Hosts, s.Host)
	})
}

// precedes reports whether Edge a takes precedence over Edge b for a host. The Edge that already routes the host takes precedence, and
// otherwise the older Edge.
func precedes(a, b *v1alpha1.Edge, host string) bool {
	aRoutes, bRoutes := slices.Contains(a.Status.AtProvider.Hosts, host), slices.Contains(b.Status.AtProvider.Hosts, host)
	if aRoutes != bRoutes {
		return aRoutes
	}
	return older(a, b)
}

// nested reports whether two Edges belong to different tenants, and one Edge's domain contains the other's. Such nesting is unsafe, because
// a host can set cookies for its sibling hosts and their subdomains.
func nested(a, b *v1alpha1.Edge) bool {
	one, other := domainOf(a.Spec.ForProvider), domainOf(b.Spec.ForProvider)
	return a.Spec.ForProvider.Identity.Tenant != b.Spec.ForProvider.Identity.Tenant && (covers("*."+one, other) || covers("*."+other, one))
}

// outranks reports whether Edge a takes precedence over Edge b when their domains are nested. The first of these criteria that
// distinguishes them decides:
//
//   - The Edge is on the platform's cluster, whose zone the operator chose.
//   - The Edge already routes a host in its domain.
//   - The Edge is older.
func outranks(a, b *v1alpha1.Edge) bool {
	for _, right := range []func(*v1alpha1.Edge) bool{onPlatform, routesDomain} {
		if right(a) != right(b) {
			return right(a)
		}
	}
	return older(a, b)
}

func onPlatform(e *v1alpha1.Edge) bool { return e.Spec.ForProvider.Context == steading.PlatformContext }

func routesDomain(e *v1alpha1.Edge) bool {
	return slices.ContainsFunc(e.Status.AtProvider.Hosts, func(h string) bool { return strings.HasSuffix(h, suffixOf(e.Spec.ForProvider)) })
}

func older(a, b *v1alpha1.Edge) bool {
	if !a.CreationTimestamp.Equal(&b.CreationTimestamp) {
		return a.CreationTimestamp.Before(&b.CreationTimestamp)
	}
	return a.UID < b.UID
}

// holder returns a description of a competing environment that takes precedence over mg for the host, or "".
func holder(mg *v1alpha1.Edge, rivals []v1alpha1.Edge, host string) string {
	for i := range rivals {
		o := &rivals[i]
		if slices.Contains(hostsOf(o), strings.ToLower(host)) && precedes(o, mg, host) {
			return environmentOfEdge(o)
		}
	}
	return ""
}

// refuseDomain returns a problem if another tenant's Edge has a nested domain and takes precedence over mg.
func refuseDomain(mg *v1alpha1.Edge, rivals []v1alpha1.Edge) *problem {
	for i := range rivals {
		if o := &rivals[i]; nested(o, mg) && outranks(o, mg) {
			return problemf(steading.ReasonHostTaken, "this environment's hostnames end in %s and the hostnames of %s end in %s, so one environment could set cookies for the other: give this environment's context another DNS zone",
				suffixOf(mg.Spec.ForProvider), environmentOfEdge(o), suffixOf(o.Spec.ForProvider))
		}
	}
	return nil
}

func environmentOfEdge(e *v1alpha1.Edge) string {
	id := e.Spec.ForProvider.Identity
	return "environment " + id.Tenant + "/" + id.Environment
}

// A foreignRoute is a route outside the environment's namespace.
type foreignRoute struct {
	hosts []string
	by    string
	// environments is true if the route belongs to another environment.
	environments bool
}

// takes reports whether the route conflicts with a host. A wildcard route conflicts only if it belongs to another environment. The
// operator's wildcard route does not conflict, because an exact host takes precedence over it.
func (r foreignRoute) takes(host string) bool {
	return slices.ContainsFunc(r.hosts, func(h string) bool {
		return covers(h, host) && (r.environments || !strings.HasPrefix(h, "*"))
	})
}

func foreignRoutes(ctx context.Context, pl *targetNamespace, p v1alpha1.EdgeParameters) ([]foreignRoute, error) {
	var out []foreignRoute
	add := func(obj client.Object, hosts []string) {
		id, stamped := framework.IdentityOf(obj)
		if obj.GetNamespace() == p.Namespace || obj.GetNamespace() == names.GateNamespace && id == p.Identity || len(hosts) == 0 {
			return
		}
		if obj.GetNamespace() == names.EdgeNamespace { // Not a conflict: cert-manager routes the path of an HTTP-01 challenge there.
			return
		}
		r := foreignRoute{hosts: hosts, by: ensure.Describe(obj) + ", which was not created by Steading"}
		if stamped {
			r.by, r.environments = "environment "+id.Tenant+"/"+id.Environment, true
		}
		out = append(out, r)
	}
	ingresses := &networkingv1.IngressList{}
	if err := pl.provider.List(ctx, ingresses); err != nil {
		return nil, errors.Wrap(err, "cannot list the Ingresses of the cluster to check for hostname conflicts")
	}
	for i := range ingresses.Items {
		o := &ingresses.Items[i]
		o.SetGroupVersionKind(ingressKind)
		var hosts []string
		for _, r := range o.Spec.Rules {
			hosts = append(hosts, r.Host)
		}
		add(o, hosts)
	}
	httpRoutes := &unstructured.UnstructuredList{}
	httpRoutes.SetGroupVersionKind(httpRouteKind)
	if err := pl.provider.List(ctx, httpRoutes); err != nil && !notServed(err) {
		return nil, errors.Wrap(err, "cannot list the HTTPRoutes of the cluster to check for hostname conflicts")
	}
	for i := range httpRoutes.Items {
		hosts, _, _ := unstructured.NestedStringSlice(httpRoutes.Items[i].Object, "spec", "hostnames")
		add(&httpRoutes.Items[i], hosts)
	}
	return out, nil
}

// admit returns the services whose hosts are valid and free, and the problem of the first rejected service.
func (e *external) admit(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, rivals []v1alpha1.Edge) ([]v1alpha1.ExposedService, *problem, error) {
	p := mg.Spec.ForProvider
	var foreign []foreignRoute
	if pl != nil && !routed(mg) {
		var err error
		if foreign, err = foreignRoutes(ctx, pl, p); err != nil {
			return nil, nil, err
		}
	}
	var admitted []v1alpha1.ExposedService
	var refused []*problem
	for _, s := range p.Services {
		if pr := e.refuse(mg, s, rivals, foreign); pr != nil {
			refused = append(refused, pr)
			continue
		}
		admitted = append(admitted, s)
	}
	return admitted, first(refused...), nil
}

func (e *external) refuse(mg *v1alpha1.Edge, s v1alpha1.ExposedService, rivals []v1alpha1.Edge, foreign []foreignRoute) *problem {
	if why := refuseHost(s, suffixOf(mg.Spec.ForProvider)); why != "" {
		return &problem{steading.ReasonNameRefused, why}
	}
	if pr := refuseDomain(mg, rivals); pr != nil {
		return pr
	}
	by := holder(mg, rivals, s.Host)
	for _, r := range foreign {
		if by == "" && !slices.Contains(mg.Status.AtProvider.Hosts, s.Host) && r.takes(s.Host) {
			by = r.by
		}
	}
	if by == "" {
		return nil
	}
	return problemf(steading.ReasonHostTaken, "host %s of service %s is routed by %s: remove that route, or give this environment's context another DNS zone", s.Host, s.Name, by)
}
