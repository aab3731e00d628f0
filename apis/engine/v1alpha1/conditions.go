package v1alpha1

import xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

// Reasons that are specific to this group. The other reasons in docs/reference/engines.md are shared with the claims.
const (
	ReasonUnsupported     xpv2.ConditionReason = "Unsupported"
	ReasonNodeNotReady    xpv2.ConditionReason = "NodeNotReady"
	ReasonPulling         xpv2.ConditionReason = "Pulling"
	ReasonUpdating        xpv2.ConditionReason = "Updating"
	ReasonHostKeyMismatch xpv2.ConditionReason = "HostKeyMismatch"
	ReasonUnplaced        xpv2.ConditionReason = "Unplaced"
	ReasonGroupClosed     xpv2.ConditionReason = "GroupClosed"
	ReasonSourceMissing   xpv2.ConditionReason = "SourceMissing"
	ReasonVolumeLost      xpv2.ConditionReason = "VolumeLost"
	ReasonUnhealthy       xpv2.ConditionReason = "Unhealthy"
	ReasonExited          xpv2.ConditionReason = "Exited"
	ReasonNoNodes         xpv2.ConditionReason = "NoNodes"
	ReasonWaiting         xpv2.ConditionReason = "Waiting"
	ReasonRunning         xpv2.ConditionReason = "Running"
	ReasonFailed          xpv2.ConditionReason = "Failed"
)
