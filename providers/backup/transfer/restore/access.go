package restore

import (
	"context"
	"encoding/json"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/urlaccess"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// checkAccess rejects the bundle of another environment if this environment's URLs admit users whom that environment's URLs do not. An
// environment may always get the data of its own name back.
func checkAccess(ctx context.Context, r *reconciliation.Run, m bundle.Manifest) error {
	target := r.Claim
	if m.Environment == target.Name {
		return nil
	}
	source, err := loadbundle.SourceAccess(ctx, r, m)
	if err != nil {
		return err
	}
	current := urlaccess.Current(target, urlaccess.PolicyOf(r.Catalog.TenantSpec))
	tooOpen := func(route steading.Route) bool { return !source.Allows(route) }
	routes := urlaccess.WithoutAccess(target.Spec.Expose.Routes, tooOpen)
	limit := source.Limit(routes)
	if !urlaccess.IsWider(current.Access, limit) && !slices.ContainsFunc(current.Routes, tooOpen) {
		return nil
	}
	expose, err := json.Marshal(map[string]any{"access": current.Access.AtMost(limit), "routes": routes})
	if err != nil {
		return err
	}
	return failure.New(failure.ClaimDiffers, "more users can open the URLs of %s than those of %s, now or at the time of its backup. To restrict them, run "+
		`kubectl patch environment %[1]s -n %[3]s --type merge -p '{"spec":{"expose":%[4]s}}'`, target.Name, m.Environment, target.Namespace, expose)
}
