package v1alpha1

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Power returns the desired power state of an environment's Workload.
func (p WorkloadParameters) Power() steading.Power {
	if p.State == WorkloadStopped {
		return steading.PowerStopped
	}
	return steading.PowerRunning
}

// Failed reports whether the workload cannot become ready without intervention.
func (w *Workload) Failed() bool {
	return slices.Contains([]xpv2.ConditionReason{
		steading.ReasonImagePull, steading.ReasonContainerCrashing, ReasonSourceMissing, ReasonUnsupported, ReasonUnplaced, ReasonVolumeLost,
	}, w.GetCondition(xpv2.TypeReady).Reason)
}

// Phase returns the phase of the environment that runs as Workload w. w may be nil. served is true if the environment has ever been ready.
func (w *Workload) Phase(served bool) steading.EnvironmentPhase {
	switch {
	case w == nil:
		return steading.EnvironmentProvisioning
	case w.GetCondition(xpv2.TypeReady).Reason == steading.ReasonContainerCrashing, w.Failed() && w.Status.AtProvider.State != WorkloadRunning:
		return steading.EnvironmentFailed
	case served:
		return steading.EnvironmentRunning
	default:
		return steading.EnvironmentProvisioning
	}
}
