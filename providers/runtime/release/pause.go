package release

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// paused reports whether a Task object has paused the environment. During a pause, the controller deploys nothing and ignores scaled-down
// workloads. The Task waits for the Release's status.atProvider.paused, which is set only after any running Helm operation has finished.
func (e *external) paused(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	id, t := mg.Spec.ForProvider.Identity, &v1alpha1.Task{}
	err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, t)
	if client.IgnoreNotFound(err) != nil {
		return false, errors.Wrap(err, "cannot read the environment's Task")
	}
	p, since, last := t.Spec.ForProvider, t.Status.AtProvider.PausedAt, e.operations.of(keyOf(mg))
	mg.Status.AtProvider.Paused = ""
	mg.Status.AtProvider.PausedBy = nil
	if since == nil || p.Identity != id || last != nil && last.running {
		return false, nil
	}
	mg.Status.AtProvider.PausedBy = new(p.HeldBy())
	if p.Hold == nil {
		mg.Status.AtProvider.Paused = "resuming after " + p.Purpose
		return true, nil
	}
	mg.Status.AtProvider.Paused = fmt.Sprintf("paused for %s, until %s at the latest; only databases may run",
		p.Purpose, since.Add(p.Hold.Limit.Duration).UTC().Format(time.RFC3339))
	return true, nil
}

// pauseChanged selects the events at which a pause begins or ends.
func pauseChanged() predicate.Predicate {
	return predicate.Or(framework.Gone(), framework.Changed(func(before, now *v1alpha1.Task) bool {
		return !before.Status.AtProvider.PausedAt.Equal(now.Status.AtProvider.PausedAt)
	}))
}
