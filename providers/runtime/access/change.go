package access

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// recordChange records a coding agent's change as an event of the environment. An admission policy has verified the user's name. The
// Placement is not used, because an environment that was just created does not have one yet.
func (r *reconciler) recordChange(ctx context.Context, q *v1alpha1.AccessRequest) error {
	tenant, _ := names.TenantOf(q.Namespace)
	id := v1alpha1.Identity{Tenant: tenant, Environment: q.Spec.Environment}
	if err := r.checkChanger(ctx, id, q.Spec.Requester); err != nil {
		return err
	}
	c := q.Spec.Change
	message := fmt.Sprintf("%s by the coding agent %q for %s", strings.ToLower(string(c.Action)), c.Client, c.User)
	claim := framework.EnvironmentClaim(v1alpha1.ClaimReference{Namespace: q.Namespace, Name: id.Environment})
	r.claims.Event(ctx, claim, event.Normal(event.Reason(string(c.Action)+"ByAgent"), message))
	q.Status.Recorded = true
	return nil
}

// checkChanger rejects a member or viewer who may not work in the environment.
func (r *reconciler) checkChanger(ctx context.Context, id v1alpha1.Identity, who *steading.Requester) error {
	if who == nil {
		return nil
	}
	tenant, err := r.tenant(ctx, id)
	if err != nil {
		return err
	}
	people, err := r.people(ctx, id)
	return cmp.Or(err, checkMember(tenant, id.Tenant, who), people.CheckWork(id.Environment, who))
}
