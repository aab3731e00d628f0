package pool

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// closedGroup returns a Gate if the pool may not use its EngineGroup. provider-engine enforces this too, but checking first avoids
// registering runners that cannot start. A missing group and a group that is not open to the pool get the same message, so that tenants
// cannot discover other tenants' groups.
func (p *reconciliation) closedGroup(ctx context.Context, c forgejov1.RunnerConfig) *Gate {
	if c.Engine == nil {
		return nil
	}
	tenant, group := p.pool.Spec.ForProvider.Identity.Tenant, &enginev1.EngineGroup{}
	err := p.uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: c.Engine.Group}, group)
	switch {
	case meta.IsNoMatchError(err):
		err = errors.New("spec.engine needs provider-engine: have an operator install it, or use spec.pod")
	case client.IgnoreNotFound(err) != nil:
		err = errors.Wrapf(err, "cannot read EngineGroup %s", c.Engine.Group)
	case group.DeletionTimestamp != nil, !group.Spec.ForProvider.OpenTo.Admits(tenant, c.JobNamespace):
		err = errors.Errorf("no EngineGroup %s is open to this pool: check spec.engine.group, or ask an operator to configure the group with openTo: {tenant: %s, namespaces: [%s]}",
			c.Engine.Group, tenant, c.JobNamespace)
	default:
		return nil
	}
	return refusal(steading.ReasonEngineGroupRefused, err)
}
