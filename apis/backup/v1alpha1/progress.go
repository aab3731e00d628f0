package v1alpha1

import (
	"cmp"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Phase is the stage of an export or a restore.
// +kubebuilder:validation:Enum=Pending;Running;Verifying;Complete;Failed;Skipped
type Phase string

// Phases of exports and restores.
const (
	Pending   Phase = "Pending"
	Running   Phase = "Running"
	Verifying Phase = "Verifying"
	Complete  Phase = "Complete"
	Failed    Phase = "Failed"
	Skipped   Phase = "Skipped"
)

// Final reports whether the phase is terminal.
func (p Phase) Final() bool { return p == Complete || p == Failed || p == Skipped }

// Progress is the progress of one environment's export or restore.
type Progress struct {
	// Phase of the export or restore.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Reason for the phase.
	// +optional
	Reason xpv2.ConditionReason `json:"reason,omitempty"`
	// Message describes the current activity, or the failure.
	// +optional
	Message string `json:"message,omitempty"`
	// Queued is true while an export waits for other exports to finish.
	// +optional
	Queued bool `json:"queued,omitempty"`
	// Bundle is the folder in the bucket that contains the backup.
	// +optional
	Bundle string `json:"bundle,omitempty"`
	// StartedAt is when the export or restore began.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// CompletedAt is when the export or restore finished.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// PausedSeconds is how long workloads were frozen or scaled to zero. It does not include the time that they took to restart.
	// +optional
	PausedSeconds int64 `json:"pausedSeconds,omitempty"`
	// Attempts is the number of attempts so far. Each new attempt copies every volume and database again.
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Superseded is the number of times that a deployment made the export or restore start again without counting as an attempt.
	// +optional
	Superseded int32 `json:"superseded,omitempty"`
	// Task is the UID of the Task object that performs the current attempt.
	// +optional
	Task types.UID `json:"task,omitempty"`
	// Stores are the volumes and databases, in the order in which they are copied.
	// +listType=atomic
	// +optional
	Stores []StoreProgress `json:"stores,omitempty"`
	// NotIncluded lists the omitted data, with the reasons.
	// +listType=atomic
	// +optional
	NotIncluded []runtimev1.Omission `json:"notIncluded,omitempty"`
	// FailedChecks lists the database servers that did not work with their restored files.
	// +listType=atomic
	// +optional
	FailedChecks []FailedCheck `json:"failedChecks,omitempty"`
	// Notes list things to check after a successful transfer.
	// +listType=atomic
	// +optional
	Notes []string `json:"notes,omitempty"`
	// Differences lists the mismatches between the exported environment and the environment that is being restored.
	// +listType=atomic
	// +optional
	Differences []Difference `json:"differences,omitempty"`
}

// A FailedCheck describes a database server that did not start with its restored files, or that rejected the configured password.
type FailedCheck struct {
	runtimev1.StoreReference `json:",inline"`

	// Message is a human-readable explanation.
	Message string `json:"message"`
	// Settings is a digest of the server's definition in the claim at the time of the check. The result does not apply to other definitions.
	Settings string `json:"settings"`
}

// A Difference is a mismatch between the exported and the restored environment that did not prevent the restore.
type Difference struct {
	// Reason is OlderVersion, OtherMajorVersion, VersionsUnknown or OtherAddress.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message is a human-readable explanation.
	Message string `json:"message"`
}

// DescribeDifferences returns the reason and the message of the condition SourceDiffers. Both are empty if there are no differences.
func (p *Progress) DescribeDifferences() (reason xpv2.ConditionReason, message string) {
	var all []string
	for _, d := range p.Differences {
		reason = cmp.Or(reason, d.Reason)
		all = append(all, d.Message)
	}
	return reason, strings.Join(all, "; ")
}

// StoreProgress holds the transfer progress of one store, which is a volume or a database.
type StoreProgress struct {
	runtimev1.StoreReference `json:",inline"`

	// State is Waiting, Copying, Copied or Checked. Checked means that the store has responded after it was restored.
	State StoreState `json:"state"`
	// WithHome is true for a volume that is copied together with the home volume, in the same two steps. The volume is first copied while
	// it is in use. Its latest changes are then copied while the environment is paused.
	// +optional
	WithHome bool `json:"withHome,omitempty"`
	// Base is the earlier backup bundle that contains the full copy of this volume or dump. The current bundle contains only the changes
	// since that copy.
	// +optional
	Base string `json:"base,omitempty"`
	// Ahead is the full copy of the volume that was taken before the environment was paused. Its size is zero if no full copy was needed.
	// +optional
	Ahead *StoredFile `json:"ahead,omitempty"`
	// Index is the file that later exports use to detect changes.
	// +optional
	Index *StoredFile `json:"index,omitempty"`
	// Amended is true if files changed while the archive was being written, and those changes were appended to the archive.
	// +optional
	Amended bool `json:"amended,omitempty"`
	// WholeDataSize is the size in bytes of a full copy of the volume, before compression. In a restore, it is the number of bytes to load.
	// +optional
	WholeDataSize int64 `json:"wholeDataSize,omitempty"`
	// DiskBytes is the space that the data needs on a volume: the blocks of the files without their holes, or the size of the databases.
	// It is absent if it is unknown.
	// +optional
	DiskBytes int64 `json:"diskBytes,omitempty"`
	// Inodes is the number of files and directories in the copy of a volume.
	// +optional
	Inodes int64 `json:"inodes,omitempty"`
	// DataSize is the number of bytes copied, before compression.
	// +optional
	DataSize int64 `json:"dataSize,omitempty"`
	// Size is the number of bytes stored in the bucket.
	// +optional
	Size int64 `json:"size,omitempty"`
	// SHA256 is the digest of the stored bytes.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
	// PatchedSHA256 is set if the stored file is a delta against the full copy. It is the digest of the data that applying the delta yields.
	// +optional
	PatchedSHA256 string `json:"patchedSHA256,omitempty"`
	// Errors lists the statements of a dump that failed during a restore. The rest of the dump was loaded.
	// +optional
	Errors string `json:"errors,omitempty"`
	// Damage explains why the database server could not accept the restore. The server's volumes are then emptied, and the server restarts
	// without data.
	// +optional
	Damage string `json:"damage,omitempty"`
	// Emptied is true once the server's volumes have been emptied for the reason given in damage.
	// +optional
	Emptied bool `json:"emptied,omitempty"`
}

// A StoredFile describes an additional file that a backup bundle contains for a volume or database.
type StoredFile struct {
	// DataSize is the file's size in bytes, before compression.
	// +optional
	DataSize int64 `json:"dataSize,omitempty"`
	// Size is the number of bytes stored in the bucket.
	// +optional
	Size int64 `json:"size,omitempty"`
	// SHA256 is the digest of the stored bytes.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
}

// StoreState is the stage of one store's transfer.
// +kubebuilder:validation:Enum=Waiting;Copying;Copied;Checked
type StoreState string

// States of a store.
const (
	StoreWaiting StoreState = "Waiting"
	StoreCopying StoreState = "Copying"
	StoreCopied  StoreState = "Copied"
	StoreChecked StoreState = "Checked"
)
