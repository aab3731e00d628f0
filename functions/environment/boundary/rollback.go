package boundary

import (
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// keepRoomForRollback raises the parameters to what the last working deployments need, so that the namespace admits their pods after a
// rollback. Storage is not kept, because a rollback creates no volume.
//
// The result exceeds the grant only as far as the existing Boundary does. Admission reserves the difference until the Boundary is lowered,
// so the tenant stays within its quota.
func keepRoomForRollback(e *observed.Environment, p *runtimev1.BoundaryParameters) {
	if e.Boundary == nil {
		return
	}
	existing := e.Boundary.Spec.ForProvider
	for _, r := range e.Releases() {
		working := r.Status.AtProvider.Deployed
		if working == nil {
			continue
		}
		kept := working.Caps.Min(existing.Caps)
		p.Caps = p.Caps.Max(steading.Resources{CPU: kept.CPU, Memory: kept.Memory})
		if working.ServiceImages != nil {
			p.Pods = max(p.Pods, min(podsFor(len(*working.ServiceImages)), existing.Pods))
		}
	}
	p.Docker = p.Docker || existing.Docker && mayRunDocker(e.Release)
}

// mayRunDocker reports whether a Release that had the docker sidecar still runs it, or may be rolled back to it. r may be nil.
func mayRunDocker(r *runtimev1.Release) bool {
	if r == nil || r.Status.AtProvider.Deployed == nil {
		return false
	}
	return r.Spec.ForProvider.Docker || r.Status.AtProvider.State != runtimev1.ReleaseDeployed || compose.IsStale(r)
}
