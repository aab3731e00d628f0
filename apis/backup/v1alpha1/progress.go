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
	// Bundle is the bundle's folder in the bucket.
	// +optional
	Bundle string `json:"bundle,omitempty"`
	// StartedAt is when the work began.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// CompletedAt is when the work finished.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// PausedSeconds is how long workloads were frozen or scaled to zero. It does not include the time that they took to restart.
	// +optional
	PausedSeconds int64 `json:"pausedSeconds,omitempty"`
	// Attempts is the number of attempts so far. Each new attempt copies every store again.
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Task is the UID of the Task of this attempt.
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
	// Notes list things to check after a successful transfer.
	// +listType=atomic
	// +optional
	Notes []string `json:"notes,omitempty"`
	// Differences between the environment that is restored and the environment that was exported.
	// +listType=atomic
	// +optional
	Differences []Difference `json:"differences,omitempty"`
}

// A Difference is a mismatch between the exported and the restored environment that did not prevent the restore.
type Difference struct {
	// Reason is OlderVersion, VersionsUnknown or OtherAddress.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message is a human-readable explanation.
	Message string `json:"message"`
}

// DescribeDifferences returns the reason and the message of the condition SourceDiffers. They are empty without differences.
func (p *Progress) DescribeDifferences() (reason xpv2.ConditionReason, message string) {
	var all []string
	for _, d := range p.Differences {
		reason = cmp.Or(reason, d.Reason)
		all = append(all, d.Message)
	}
	return reason, strings.Join(all, "; ")
}

// StoreProgress is the progress of one store.
type StoreProgress struct {
	runtimev1.StoreReference `json:",inline"`

	// State is Waiting, Copying, Copied, or Checked once a restored store has responded.
	State StoreState `json:"state"`
	// WithHome is true for a volume that is copied together with the home and in the same way: first while it is in use, and then its
	// latest changes during the pause.
	// +optional
	WithHome bool `json:"withHome,omitempty"`
	// Base is the earlier bundle that contains the full copy of this volume. This bundle contains only the changes since then.
	// +optional
	Base string `json:"base,omitempty"`
	// Ahead is the full copy that was taken before the pause. Its size is zero if none was needed.
	// +optional
	Ahead *StoredFile `json:"ahead,omitempty"`
	// Index is the file that later exports use to detect changes.
	// +optional
	Index *StoredFile `json:"index,omitempty"`
	// Amended is true if changes that occurred while the archive was being written were appended to it.
	// +optional
	Amended bool `json:"amended,omitempty"`
	// WholeDataSize is the size in bytes of a full copy of the volume, before compression.
	// +optional
	WholeDataSize int64 `json:"wholeDataSize,omitempty"`
	// DataSize is the number of bytes copied, before compression.
	// +optional
	DataSize int64 `json:"dataSize,omitempty"`
	// Size is the number of bytes stored in the bucket.
	// +optional
	Size int64 `json:"size,omitempty"`
	// SHA256 is the digest of the stored bytes.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
	// Damage explains why the store's server could not accept the restore. Its volumes are then emptied, and the server starts again
	// without data.
	// +optional
	Damage string `json:"damage,omitempty"`
	// Emptied is true once the volumes have been emptied.
	// +optional
	Emptied bool `json:"emptied,omitempty"`
}

// A StoredFile is an additional file of a store in a bundle.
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
