package environment

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// restarts reports whether the annotation steading.dev/restart keeps the environment stopped. Admission does not hear of a restart, so
// the environment keeps its CPU and memory meanwhile.
func (s *stages) restarts() bool {
	return s.env.AwaitsRestart() && s.env.Spec.State != steading.StatePlanned && !s.isDown()
}

// lastRestart returns status.restart, which is all that the function remembers of a restart.
func (s *stages) lastRestart() string {
	if s.restarts() || s.env.Spec.State == steading.StatePlanned {
		return s.env.Status.Restart
	}
	return s.env.AskedRestart()
}

// isDown reports whether everything that can be stopped has stopped. A component whose change was refused is not asked to.
func (s *stages) isDown() bool {
	if w := s.workload; w != nil {
		if s.placement == nil || w.Spec.ForProvider.Power() != steading.PowerStopped {
			return false
		}
		d := s.placement.Status.AtProvider.Deployed
		return d != nil && d.Revision == w.Generation
	}
	for _, r := range s.components {
		if r != nil && r.DeletionTimestamp == nil && r.Spec.ForProvider.Power == steading.PowerStopped && !stopIsOver(r) {
			return false
		}
	}
	return s.release == nil || s.release.Spec.ForProvider.Power == steading.PowerStopped && stopIsOver(s.release)
}

// stopIsOver reports whether a Release has stopped, or has failed to. A failure must not keep the rest of the environment down.
func stopIsOver(r *runtimev1.Release) bool {
	switch o := r.Status.AtProvider; o.State {
	case runtimev1.ReleaseDeployed:
		return o.Deployed != nil && o.Deployed.Power == steading.PowerStopped
	case runtimev1.ReleaseFailed, runtimev1.ReleaseRolledBack:
		return r.GetCondition(xpv2.TypeReady).ObservedGeneration >= r.Generation
	default:
		return false
	}
}
