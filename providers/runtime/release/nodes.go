package release

import (
	"context"
	"time"

	xpevent "github.com/crossplane/crossplane-runtime/v2/pkg/event"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/colocate"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// observeNodes plans to move a stack whose pods do not fit on their node.
func (e *external) observeNodes(ctx context.Context, mg *v1alpha1.Release, r rollout.Progress, power steading.Power, now time.Time) (colocate.Plan, error) {
	p, deployed := mg.Spec.ForProvider, mg.Status.AtProvider.Deployed
	switch {
	case p.Workspace == nil || p.Workspace.Stack == nil:
		return colocate.Plan{}, nil
	case !r.Done:
		served := deployed != nil && deployed.Power != steading.PowerStopped
		return e.gatherer.Observe(ctx, colocate.Cluster{Cache: e.cache, Live: e.client}, p, served, now)
	}
	e.gatherer.Forget(p.Namespace)
	if power == steading.PowerStopped {
		return colocate.Stopped(ctx, e.cache, p)
	}
	return colocate.Plan{}, nil
}

func (e *external) move(ctx context.Context, mg *v1alpha1.Release) error {
	deployer, err := e.cluster.deployer(ctx, mg.Spec.ForProvider)
	if err == nil {
		err = e.gatherer.Apply(ctx, deployer, e.gathering, e.o.Clock.Now())
	}
	if err == nil && e.gathering.Restarts() {
		e.o.Claims.Event(ctx, claimOf(mg), xpevent.Normal(xpevent.Reason(steading.ReasonUnschedulable), "restarting all services, since "+e.gathering.Problem))
	}
	return err
}
