package trace

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/quotaerror"
)

// MayHaveLog reports whether a container of a rolled-back version may have run and left a log. rollback is nil if the cause is unknown.
func MayHaveLog(rollback *steading.Rollback) bool {
	if rollback == nil {
		return true
	}
	switch xpv2.ConditionReason(rollback.Reason) {
	case steading.ReasonDeployFailed, steading.ReasonQuotaExceeded, steading.ReasonUnschedulable, steading.ReasonVolumeUnbound, steading.ReasonImagePull:
		return false
	default:
		return true
	}
}

// adviseOnRollback adapts the advice for a rollback to the failure that caused it. cause may be nil.
func adviseOnRollback(cause *Cause, s Summary, status steading.EnvironmentStatus) {
	switch {
	case cause == nil || cause.Reason != string(steading.ReasonRolledBack):
	case exceedsStorage(cause.Message):
		cause.Advice = "The volumes need more storage than the environment has. Raise spec.size.storage (--storage), or "
		if slices.ContainsFunc(status.KeptVolumes, func(v steading.KeptVolume) bool { return !v.InUse }) {
			cause.Advice += "delete an unused volume that status lists: kubectl steading purge " + s.Tenant + "/" + s.Name + " VOLUME"
		} else {
			cause.Advice += "request smaller volumes."
		}
	case componentFlag(cause.Path) == "": // The status does not record why a component was rolled back.
		subject := subjectOf(cause, s)
		subject.NeverStarted = !MayHaveLog(status.Rollback)
		cause.Advice = remedyOf(cause.Reason, subject)
	}
}

// exceedsStorage reports whether a message contains the API server's error for a volume that exceeds the environment's quota.
func exceedsStorage(message string) bool {
	over := quotaerror.ExcessOf(names.Quota, message)
	return over != nil && over.Requested[corev1.ResourceRequestsStorage] != ""
}
