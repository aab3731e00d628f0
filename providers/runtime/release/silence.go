package release

import (
	"cmp"
	"context"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/kit"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// starting returns how long a first install may skip full reconciles, or 0. Each step of a starting pod enqueues the Release. The
// cache is trusted only while it shows normal progress, and for at most quietNew.
func (e *external) starting(ctx context.Context, s observation) time.Duration {
	installed := s.operation != nil && s.operation.kind == deploying && !s.operation.running && s.operation.err == nil && s.operation.request == s.want()
	installing := s.status.State == "" || s.status.State == v1alpha1.ReleaseDeploying && s.status.Reason == string(steading.ReasonRollingOut)
	// People watch each service start.
	if !installed || !installing || s.status.Deployed != nil || len(s.parameters.Workspace.GetStack().Services) > 0 {
		return 0
	}
	if s.parameters.Component != nil && s.status.Repositories == nil { // Only a full reconcile reads them.
		return 0
	}
	w, err := rollout.Read(ctx, e.cache, s.parameters, s.parameters.Power)
	if err != nil || w.LacksPods() {
		return 0
	}
	r, err := w.Judge(0, s.parameters.Power, s.now)
	if err != nil || r.Reason != steading.ReasonRollingOut || r.Missing {
		return 0
	}
	left := max(0, s.operation.ended.Add(quietNew).Sub(s.now))
	return min(left, cmp.Or(r.Recheck, left))
}

// begun returns the later of the Release's creation and its Boundary's readiness.
func (e *external) begun(ctx context.Context, mg *v1alpha1.Release) time.Time {
	id, b := mg.Spec.ForProvider.Identity, &v1alpha1.Boundary{}
	err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, b)
	if ready := b.GetCondition(xpv2.TypeReady).LastTransitionTime; err == nil && kit.IsReady(b) && mg.CreationTimestamp.Before(&ready) {
		return ready.Time
	}
	return mg.CreationTimestamp.Time
}
