package task

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// gateCloseTimeout is how long a restore waits for the gate to block requests. After that, the restore proceeds, because pausing the
// environment stops the pods anyway.
const gateCloseTimeout = time.Minute

// awaitsGate reports whether the Task must still wait for the environment's URLs to respond with 503, which has to happen before any data
// changes.
func (e *external) awaitsGate(ctx context.Context) (bool, error) {
	if !e.want.Hold.Closed || e.now.Sub(e.seen.PausedAt.Time) > gateCloseTimeout {
		return false, nil
	}
	edge := &v1alpha1.Edge{}
	if err := e.system.Get(ctx, client.ObjectKeyFromObject(e.task), edge); err != nil {
		return false, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Edge")
	}
	o := edge.Status.AtProvider
	if o.Closed || len(o.Hosts) == 0 || o.Gate != nil && !o.Gate.OK && o.Gate.Reason != string(steading.ReasonExposing) {
		return false, nil
	}
	config, err := framework.ConfigOf[v1alpha1.ProviderConfigSpec](ctx, e.system, edge)
	return config.Gate != nil, client.IgnoreNotFound(err)
}

// closed selects an Edge whose URLs have begun to respond with 503.
func closed() predicate.Predicate {
	return framework.Changed(func(before, now *v1alpha1.Edge) bool {
		return now.Status.AtProvider.Closed && !before.Status.AtProvider.Closed
	})
}
