package doctor

import (
	"context"
	"fmt"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/command/version"
)

// tenantsOfUser returns the tenants of a caller who is not an operator. It returns nil for an operator, and if a request fails.
func tenantsOfUser(ctx context.Context, c *client.Client) []string {
	if operator, err := c.May(ctx, "list", client.Ref{Resource: client.Environments}); operator || err != nil {
		return nil
	}
	tenants, _ := c.OwnTenants(ctx)
	return tenants
}

// examineTenants reports the health of the given tenants and their Contexts, which their users may read.
func examineTenants(ctx context.Context, c *client.Client, tenants []string) (checks []version.Check, _ error) {
	hint := "only an operator can check the platform's cluster"
	for _, tenant := range tenants {
		scope, err := c.ScopeOf(ctx, tenant)
		if err != nil { // The flag -n selects another tenant.
			continue
		}
		own, err := c.Claims(ctx, scope, client.Tenants, "")
		if err != nil {
			return nil, err
		}
		contexts, err := c.Claims(ctx, scope, client.Contexts, "")
		if err != nil {
			return nil, err
		}
		for _, claim := range append(own, contexts...) {
			checks = append(checks, checkClaim(claim))
			if on, ok := claim.(*steading.Context); ok && on.Spec.Machine == nil {
				hint = "to check the storage, network policies and ingress of a Context's cluster, run kubectl steading doctor --kubeconfig FILE"
			}
		}
	}
	return append(checks, version.Check{Name: "Clusters", State: trace.Off, Message: hint}), nil
}

func checkClaim(claim client.Claim) version.Check {
	s, health := trace.Summarize(claim), trace.Explain(claim)
	check := version.Check{Name: s.Title(), State: health.State, Message: s.Phase}
	if health.Cause != nil {
		check.Message = fmt.Sprintf("%s: %s. See kubectl steading why %s", s.Phase, health.Cause.Headline(), s.Argument())
	}
	return check
}
