package oneshot

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/ledger"
	"github.com/steading-dev/steading/providers/engine/node"
)

// targets finds the workloads and nodes that runs act on.
type targets struct {
	client  client.Client
	engines interface {
		Of(ctx context.Context, n *v1alpha1.EngineNode) (engine.Engine, error)
	}
	ledger *ledger.Ledger
}

// A target holds a Workload, its node and engine, and the ID of its container.
type target struct {
	workload v1alpha1.Workload
	node     v1alpha1.EngineNode
	engine   engine.Engine
	id       string
}

func (t targets) find(ctx context.Context, workload string) (found target, err error) {
	if err := t.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: workload}, &found.workload); err != nil {
		return found, errors.Wrapf(err, "cannot read Workload %s", workload)
	}
	seen := found.workload.Status.AtProvider
	if found.id = seen.ID; found.id == "" {
		return found, errors.Errorf("Workload %s has no container: see its conditions", workload)
	}
	if err := t.client.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: seen.Node}, &found.node); err != nil {
		return found, errors.Wrapf(err, "cannot read EngineNode %s", seen.Node)
	}
	if !node.Reachable(&found.node) {
		return found, errors.Errorf("EngineNode %s is not ready: see its conditions", seen.Node)
	}
	found.engine, err = t.engines.Of(ctx, &found.node)
	return found, err
}
