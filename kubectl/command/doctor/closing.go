package doctor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/urlaccess"
)

// An exposureState holds the objects that determine which URLs and routes are public.
type exposureState struct {
	tenants      []steading.Tenant
	environments []*steading.Environment
	boundaries   []runtimev1.Boundary
	edges        []runtimev1.Edge
	configs      []runtimev1.ClusterProviderConfig
	// ingresses and httpRoutes are those that components' charts have created on the platform's cluster.
	ingresses, httpRoutes []metav1.PartialObjectMetadata
}

// listInto lists objects. It treats a kind that the cluster does not serve as having no objects.
func listInto[T any](ctx context.Context, c *client.Client, to *[]T, ref client.Ref) (err error) {
	*to, err = client.List[T](ctx, c, ref)
	if kerrors.IsNotFound(err) {
		return nil
	}
	return err
}

func readExposure(ctx context.Context, c *client.Client) (*exposureState, error) {
	managed := func(resource string) client.Ref {
		return client.Ref{Resource: runtimev1.GroupVersion.WithResource(resource), Namespace: names.SystemNamespace}
	}
	ofCharts := func(group, resource string) client.Ref {
		ref := client.NewRef(group, "v1", resource)
		ref.Labels = names.LabelComponent
		return ref
	}
	s := &exposureState{}
	if err := listInto(ctx, c, &s.environments, client.Ref{Resource: client.Environments}); err != nil || len(s.environments) == 0 {
		return s, err
	}
	return s, errors.Join(
		listInto(ctx, c, &s.tenants, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace}),
		listInto(ctx, c, &s.boundaries, managed("boundaries")),
		listInto(ctx, c, &s.edges, managed("edges")),
		listInto(ctx, c, &s.configs, client.Ref{Resource: settingsRef().Resource}),
		listInto(ctx, c, &s.ingresses, ofCharts("networking.k8s.io", "ingresses")),
		listInto(ctx, c, &s.httpRoutes, ofCharts("gateway.networking.k8s.io", "httproutes")),
	)
}

// ClosingURLs describes the URLs and routes that are public only because that was the default before v0.11.0, each tenant's followed by
// the command that keeps them public. It returns no lines for a platform that already has the new default.
func ClosingURLs(ctx context.Context, c *client.Client) ([]string, error) {
	s, err := readExposure(ctx, c)
	if err != nil {
		return nil, fmt.Errorf("cannot determine which URLs will require sign-in: %w", err)
	}
	return s.closing(), nil
}

func (s *exposureState) closing() (lines []string) {
	for _, tenant := range s.tenants {
		policy, found := urlaccess.PolicyOf(tenant.Spec), []string{}
		obstacles := map[string]bool{}
		for _, e := range s.environments {
			if client.TenantOf(e) != tenant.Name || e.Spec.Expose.Access != "" || policy.Access != "" {
				continue
			}
			urls := closingURLs(e)
			found = slices.Concat(found, urls, s.closingRoutes(e))
			if len(urls) > 0 {
				maps.Copy(obstacles, s.obstacles(e))
			}
		}
		if len(found) == 0 {
			continue
		}
		lines = append(lines, "The upgrade closes these URLs of tenant "+tenant.Name+", because neither their claims nor the Tenant set an access:")
		for _, line := range slices.Concat(found, slices.Sorted(maps.Keys(obstacles))) {
			lines = append(lines, "- "+line)
		}
		lines = append(lines, "To keep a URL public, first set spec.expose.access to Public in its claim. To keep all of them public, commit or apply this change:",
			fmt.Sprintf(`kubectl patch tenant %s -n %s --type merge -p '{"spec":{"environments":{"expose":{"access":"Public"}}}}'`, tenant.Name, names.SystemNamespace))
	}
	return lines
}

// closingURLs describes the public URLs of an environment that no route of its claim makes public.
func closingURLs(e *steading.Environment) (lines []string) {
	hosts := e.Spec.Expose.Hosts()
	for _, a := range e.Status.Addresses {
		stated := slices.ContainsFunc(e.Spec.Expose.Routes, func(r steading.Route) bool {
			return (r.Host == a.Name || len(hosts) == 1) && r.Path == steading.RootPath && r.Access != ""
		})
		if !stated && !a.Access.NeedsLogin() {
			lines = append(lines, fmt.Sprintf("%s of %s will require sign-in", a.URL, e.Name))
		}
	}
	return lines
}

// closingRoutes describes the routes of an environment's charts, which are removed when the environment requires sign-in.
func (s *exposureState) closingRoutes(e *steading.Environment) (lines []string) {
	i := slices.IndexFunc(s.boundaries, func(b runtimev1.Boundary) bool { return isClaim(b.Spec.ForProvider.Claim, e) })
	if i < 0 || s.boundaries[i].Spec.ForProvider.BehindLogin || len(e.Spec.Components) == 0 {
		return nil
	}
	boundary := s.boundaries[i].Spec.ForProvider
	if boundary.Context != steading.PlatformContext {
		return []string{fmt.Sprintf("any Ingress or HTTPRoute of the charts of %s will be removed; namespace %s of Context %s was not checked for them", e.Name, boundary.Namespace, boundary.Context)}
	}
	describe := func(kind string, routes []metav1.PartialObjectMetadata) {
		for _, r := range routes {
			if r.Namespace == boundary.Namespace {
				lines = append(lines, fmt.Sprintf("%s %s of component %s in %s will be removed", kind, r.Name, r.Labels[names.LabelComponent], e.Name))
			}
		}
	}
	describe("Ingress", s.ingresses)
	describe("HTTPRoute", s.httpRoutes)
	return lines
}

// obstacles returns the reasons why even a user who is signed in may not reach an environment's URLs.
func (s *exposureState) obstacles(e *steading.Environment) map[string]bool {
	i := slices.IndexFunc(s.edges, func(edge runtimev1.Edge) bool { return isClaim(edge.Spec.ForProvider.Claim, e) })
	if i < 0 {
		return nil
	}
	edge, found := s.edges[i].Spec.ForProvider, map[string]bool{}
	switch {
	case !slices.ContainsFunc(s.configs, func(c runtimev1.ClusterProviderConfig) bool { return c.Spec.Gate != nil }):
		found["the auth proxy (gate) is disabled, so these URLs will not be published: set spec.gate in provider-runtime's settings"] = true
	case edge.Context != steading.PlatformContext && !s.runsGate(e.Namespace, edge.Context):
		found["Context "+edge.Context+" has no auth proxy (gate) yet: its URLs work only if its credential may install the gate, and its nodes can pull the gate's image"] = true
	}
	if strings.HasPrefix(e.Status.URL, "http:") && !httpproto.Local(edge.Exposure.Zone) {
		found["zone "+edge.Exposure.Zone+" has no HTTPS, which sign-in needs: its URLs will not work until it has certificates"] = true
	}
	return found
}

// runsGate reports whether the gate serves an environment on a Context in a tenant's namespace.
func (s *exposureState) runsGate(namespace, onContext string) bool {
	return slices.ContainsFunc(s.environments, func(e *steading.Environment) bool {
		ready := e.Status.Access.NeedsLogin() && e.Status.GetCondition(steading.ConditionGateReady).Status == corev1.ConditionTrue
		return ready && e.Namespace == namespace && e.Status.Context != nil && e.Status.Context.Name == onContext
	})
}

func isClaim(ref runtimev1.ClaimReference, e *steading.Environment) bool {
	return ref.Namespace == e.Namespace && ref.Name == e.Name
}
