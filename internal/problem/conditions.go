// Package problem defines which conditions of a claim are problems, and which problems are sent to a tenant's users. The commands why and
// doctor, the notifications and the metric steading_problems share it, so that they agree.
package problem

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// intended lists the reasons for which a condition is false because the claim requests that. All other false conditions are problems.
var intended = []xpv2.ConditionReason{
	steading.ReasonRecord, steading.ReasonPlanned, steading.ReasonNotExposed, steading.ReasonExpired, steading.ReasonDataKept, steading.ReasonNoSchedule,
}

// warnsWhileTrue lists the reasons for which the message of a true condition describes a problem.
var warnsWhileTrue = []xpv2.ConditionReason{
	steading.ReasonScheduleRefused, steading.ReasonPartiallyRestored, steading.ReasonOlderVersion, steading.ReasonReachable, steading.ReasonMaking,
	steading.ReasonDataCheckFailed,
}

// Indicates reports whether a condition indicates a problem, which may be a wait.
func Indicates(c xpv2.Condition) bool {
	switch {
	case c.Type == xpv2.TypeReady, c.Type == steading.ConditionObserved: // The claim's state reflects both.
		return false
	case c.Type == steading.ConditionDeletionBlocked, c.Type == steading.ConditionPaused:
		return c.Status == corev1.ConditionTrue
	case c.Status == corev1.ConditionTrue:
		return c.Message != "" && slices.Contains(warnsWhileTrue, c.Reason)
	default:
		return !slices.Contains(intended, c.Reason) && (c.Type != steading.ConditionRunnersMade || c.Reason != steading.ReasonSuspended)
	}
}

// IsIncompleteCopy reports whether a condition describes a copy that runs without some of its backup's data, or with a database that does
// not work. Such a condition is true.
func IsIncompleteCopy(c xpv2.Condition) bool {
	return c.Type == steading.ConditionRestored && (c.Reason == steading.ReasonPartiallyRestored || c.Reason == steading.ReasonDataCheckFailed)
}

// TopicOf returns the topic under which a condition is sent, or "" if it is not sent. A failed environment is recognized by its phase
// instead, because its conditions also report changes that were refused or rolled back.
func TopicOf(c xpv2.Condition) Topic {
	if IsIncompleteCopy(c) {
		return CloneFailed
	}
	warns := c.Status == corev1.ConditionTrue && c.Type != steading.ConditionDeletionBlocked
	if !Indicates(c) || warns || c.Status == corev1.ConditionUnknown || claimstatus.Of(c.Reason).Plugin != claimstatus.Failure {
		return ""
	}
	switch c.Type {
	case steading.ConditionBackedUp:
		return backupTopic(c.Reason)
	case steading.ConditionDeletionSaved:
		return FinalBackupFailed
	case steading.ConditionDataKept:
		return lossTopic(c.Reason)
	case steading.ConditionVolumesHealthy:
		if c.Reason == steading.ReasonSharedDiskFailing {
			return SharedDiskFailing
		}
		return VolumeFailing
	case steading.ConditionUpdated:
		if c.Reason == steading.ReasonUpdateFailed {
			return UpdateFailed
		}
		return ""
	case steading.ConditionRestored:
		return CloneFailed
	case steading.ConditionDeployed, steading.ConditionComponentsDeployed:
		if c.Reason == steading.ReasonRolledBack {
			return ChangeRolledBack
		}
		return ""
	case steading.ConditionDeletionBlocked:
		return DeletionBlocked
	case steading.ConditionReachable:
		return ContextUnreachable
	case steading.ConditionCredentialCurrent:
		return CredentialExpiring
	case steading.ConditionQueueWatched, steading.ConditionRunnersMade:
		return PoolBlocked
	default:
		return ""
	}
}

func lossTopic(reason xpv2.ConditionReason) Topic {
	switch reason {
	case steading.ReasonRestoreUnfinished:
		return RestoreInterrupted
	case steading.ReasonKeysLost:
		return KeysLost
	default:
		return VolumeLost
	}
}

func backupTopic(reason xpv2.ConditionReason) Topic {
	switch reason {
	case steading.ReasonExportFailed, steading.ReasonWindowMissed, steading.ReasonServerBroken, steading.ReasonHookFailed:
		return BackupFailed
	case steading.ReasonBundleShrunk, steading.ReasonDataOmitted:
		return BackupShrunk
	case steading.ReasonBackupHeld:
		return BackupHeld
	case steading.ReasonBackupsOverdue:
		return BackupsOverdue
	case steading.ReasonRehearsalFailed:
		return RehearsalFailed
	case steading.ReasonStoreNearlyFull:
		return StoreNearlyFull
	default:
		return BackupsBlocked
	}
}
