package claimstatus

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An Action is the kind of remedy for a problem. Each interface words it in its own way, as a command, a link or a tool.
type Action string

// Values of Action.
const (
	// ActionWait means that the platform resolves the problem by itself.
	ActionWait Action = "Wait"
	// ActionEdit means that a change of the claim's fields can be the remedy.
	ActionEdit Action = "Edit"
	// ActionFreeQuota means that another environment of the tenant has to stop.
	ActionFreeQuota Action = "FreeQuota"
	// ActionFollowAdvice means that only the problem's message and advice describe the remedy.
	ActionFollowAdvice Action = "FollowAdvice"
)

// fixedByAnEdit lists the reasons of conditions and pods whose remedy can be a change of the claim's fields.
var fixedByAnEdit = []xpv2.ConditionReason{
	// Admission.
	steading.ReasonUnknownContext, steading.ReasonNeedsCluster, steading.ReasonDockerDenied, steading.ReasonCannotRestrict, steading.ReasonDestinationDenied,
	steading.ReasonClassDenied, steading.ReasonImageDenied, steading.ReasonHomeCannotShrink, steading.ReasonServicesInvalid, steading.ReasonBelowFloor,
	steading.ReasonOverEnvironmentCap, steading.ReasonOverTenantTotal, steading.ReasonOverMachineSize, steading.ReasonContextImmutable,
	steading.ReasonComponentRefused, steading.ReasonLastBackupExists,
	// Deployment.
	steading.ReasonDeployFailed, steading.ReasonImagePull, steading.ReasonContainerCrashing, steading.ReasonCheckFailing, steading.ReasonQuotaExceeded,
	steading.ReasonUnschedulable, steading.ReasonNotListening, steading.ReasonNotCheckedOut, steading.ReasonServiceMissing, steading.ReasonBundleRefused,
	steading.ReasonRestoreFailed, steading.ReasonRolledBack, "OOMKilled", "CrashLoopBackOff", "ErrImagePull", "ImagePullBackOff",
	// Contexts, pools and tenants.
	steading.ReasonCAMismatch, steading.ReasonAddressRefused, steading.ReasonWrongAnswer, steading.ReasonScopeGone, steading.ReasonServerUnreachable,
	steading.ReasonServerUnsupported, steading.ReasonTemplateRefused, steading.ReasonScheduleRefused, steading.ReasonRunnerImageMissing,
	steading.ReasonKubeVirtMissing, steading.ReasonEngineGroupRefused,
}

// MayNeedEdit reports whether a change of a claim's fields can resolve a reason.
func MayNeedEdit(reason xpv2.ConditionReason) bool { return slices.Contains(fixedByAnEdit, reason) }

// ActionFor returns the remedy for the reason of a condition, or for the state of a schedule. waiting is true while the problem is expected
// to end by itself.
func ActionFor(reason xpv2.ConditionReason, waiting bool) Action {
	switch {
	case string(reason) == string(steading.ScheduleWaitingForRoom):
		return ActionFreeQuota
	case waiting:
		return ActionWait
	case MayNeedEdit(reason):
		return ActionEdit
	default:
		return ActionFollowAdvice
	}
}
