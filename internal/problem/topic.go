package problem

import (
	"time"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
)

// A Topic is a kind of problem that is sent. Topics are values of a metric's label, so they keep their names.
type Topic string

// The topics.
const (
	VolumeLost          Topic = "VolumeLost"
	RestoreInterrupted  Topic = "RestoreInterrupted"
	KeysLost            Topic = "KeysLost"
	SharedDiskFailing   Topic = "SharedDiskFailing"
	VolumeFailing       Topic = "VolumeFailing"
	EnvironmentExpiring Topic = "EnvironmentExpiring"
	StoreNearlyFull     Topic = "StoreNearlyFull"
	BackupsBlocked      Topic = "BackupsBlocked"
	RecoveryKitLate     Topic = "RecoveryKitLate"
	ContextUnreachable  Topic = "ContextUnreachable"
	PoolBlocked         Topic = "PoolBlocked"
	CredentialExpiring  Topic = "CredentialExpiring" //nolint:gosec // A topic, not a credential.
	InvitationExpiring  Topic = "InvitationExpiring"
	BackupShrunk        Topic = "BackupShrunk"
	BackupHeld          Topic = "BackupHeld"
	BackupsOverdue      Topic = "BackupsOverdue"
	RehearsalFailed     Topic = "RehearsalFailed"
	BackupFailed        Topic = "BackupFailed"
	FinalBackupFailed   Topic = "FinalBackupFailed"
	CloneFailed         Topic = "CloneFailed"
	UpdateFailed        Topic = "UpdateFailed"
	ChangeRolledBack    Topic = "ChangeRolledBack"
	DeletionBlocked     Topic = "DeletionBlocked"
	EnvironmentFailed   Topic = "EnvironmentFailed"
)

// Topics lists all topics in the order of a message, which may omit its last lines. The loss of data comes first, and a cause comes before
// the many problems that it can cause.
var Topics = []Topic{
	VolumeLost, RestoreInterrupted, KeysLost, SharedDiskFailing, VolumeFailing,
	EnvironmentExpiring, StoreNearlyFull, BackupsBlocked, RecoveryKitLate, ContextUnreachable, PoolBlocked,
	CredentialExpiring, InvitationExpiring, BackupShrunk, BackupsOverdue, BackupHeld, RehearsalFailed, BackupFailed, FinalBackupFailed,
	CloneFailed, UpdateFailed, ChangeRolledBack, DeletionBlocked, EnvironmentFailed,
}

const day = 24 * time.Hour

// ExpiryNotice is how long before an environment's expiry the warnings begin. It spans a weekend.
const ExpiryNotice = 3 * day

// Delay returns how long a problem must last before it is sent.
func (t Topic) Delay() time.Duration {
	switch t {
	case EnvironmentFailed, ContextUnreachable, PoolBlocked, BackupsBlocked, CloneFailed, ChangeRolledBack:
		return 10 * time.Minute
	case CredentialExpiring: // A short-lived credential is usually rotated just before it expires.
		return 10 * time.Minute
	case DeletionBlocked:
		return time.Hour
	default:
		return 0
	}
}

// Notices returns how long before an expiry a warning is sent, longest first. It returns nil if the topic is not an expiry.
func (t Topic) Notices() []time.Duration {
	switch t {
	case EnvironmentExpiring:
		return []time.Duration{ExpiryNotice, day}
	case CredentialExpiring, InvitationExpiring:
		return []time.Duration{30 * day, 7 * day}
	default:
		return nil
	}
}

// kitGrace is how long a recovery kit may be overdue. The alert SteadingRecoveryKitLate uses the same duration.
const kitGrace = time.Hour

// KitIsLate reports whether a recovery kit is overdue. kit may be nil.
func KitIsLate(kit *backupv1.RecoveryKitStatus, now time.Time) bool {
	return kit != nil && kit.Next != nil && now.Sub(kit.Next.Time) > kitGrace
}
