package access

import (
	"cmp"
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// checkRequester rejects a member or viewer who does not have the permission that the request needs. An admission policy has verified the
// requester's identity. Ticket requests are not checked: a ticket only identifies its holder, and the gate authorizes access.
func (r *reconciler) checkRequester(ctx context.Context, p *v1alpha1.Placement, q v1alpha1.AccessRequestSpec) error {
	who, id := q.Requester, p.Spec.ForProvider.Identity
	if who == nil || q.Type == v1alpha1.AccessTicket {
		return nil
	}
	tenant, err := r.tenant(ctx, id)
	if err != nil {
		return err
	}
	people, err := r.people(ctx, id)
	if err != nil {
		return err
	}
	check := people.CheckWork
	// On a machine, the permission to read logs is enough to request the relay. Such a request only registers the relay, which then checks
	// the permission for each subresource.
	if q.Type == v1alpha1.AccessLogs || q.Type == v1alpha1.AccessRelay && p.Status.AtProvider.Grant.OnMachine() && people.LetsReadLogs(who.User, who.Groups) {
		check = people.CheckLogs
	}
	return cmp.Or(checkMember(tenant, id.Tenant, who), check(id.Environment, who))
}

// checkMember returns an error if the requester is not a member, such as a viewer. A nil requester is an owner.
func checkMember(tenant *steading.TenantSpec, name string, who *steading.Requester) error {
	if who == nil || gateconfig.Subjects(tenant.Members).Include(who.User, who.Groups) {
		return nil
	}
	if gateconfig.Subjects(tenant.Viewers).Include(who.User, who.Groups) {
		return fmt.Errorf("you are a viewer of tenant %s, and a viewer cannot read logs, connect to environments or build images. Ask the operator to add "+
			"you to the Tenant's spec.members; the environment's user or an owner can then share the logs with kubectl steading share --logs", name)
	}
	return fmt.Errorf("you are not a member of tenant %s: ask the operator to add you to the Tenant's spec.members", name)
}

func (r *reconciler) tenant(ctx context.Context, id v1alpha1.Identity) (*steading.TenantSpec, error) {
	home := &v1alpha1.Home{}
	if err := r.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Home(id.Tenant)}, home); err != nil {
		return nil, fmt.Errorf("cannot read the users of tenant %s: %w", id.Tenant, err)
	}
	return &home.Spec.ForProvider.Settings, nil
}

func (r *reconciler) people(ctx context.Context, id v1alpha1.Identity) (steading.People, error) {
	e, err := r.environment(ctx, id)
	if err != nil {
		return steading.People{}, err
	}
	return e.Spec.People, nil
}

// environment reads the Environment without the cache, so that a change to the users with whom it is shared applies immediately.
func (r *reconciler) environment(ctx context.Context, id v1alpha1.Identity) (*steading.Environment, error) {
	e := &steading.Environment{}
	if err := r.uncached.Get(ctx, client.ObjectKey{Namespace: names.TenantNamespace(id.Tenant), Name: id.Environment}, e); err != nil {
		return nil, fmt.Errorf("cannot determine the environment's user: %w", err)
	}
	return e, nil
}
