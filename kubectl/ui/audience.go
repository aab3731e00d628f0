package ui

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
)

// An audience is the caller's role, as far as it selects what is shown. The API server enforces the permissions.
type audience struct {
	// operator is true if the caller may list the claims of all tenants.
	operator bool
	// viewerIn has the tenants in which the caller may not create environments.
	viewerIn []string
	// onlyViewer is true if those are all of the caller's tenants.
	onlyViewer bool
}

// readAudience treats a failed review as permitted, so that an outage hides nothing.
func readAudience(ctx context.Context, c *client.Client, scope client.Scope) audience {
	a := audience{operator: scope.All}
	for _, namespace := range scope.Namespaces {
		if allowed, err := c.May(ctx, "create", client.Ref{Resource: client.Environments, Namespace: namespace}); err == nil && !allowed {
			tenant, _ := names.TenantOf(namespace)
			a.viewerIn = append(a.viewerIn, tenant)
		}
	}
	a.onlyViewer = len(a.viewerIn) > 0 && len(a.viewerIn) == len(scope.Namespaces)
	return a
}

func (a audience) isViewerIn(tenant string) bool { return slices.Contains(a.viewerIn, tenant) }

// hasTab reports whether the navigation links to a kind of which the caller sees count claims.
func (a audience) hasTab(k *kind, count int) bool {
	return k == environments || a.operator || !a.onlyViewer && count > 0
}
