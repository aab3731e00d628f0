package v1alpha1

import (
	"cmp"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// Phase is how far an export or a restore is.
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

// Final reports whether nothing follows the phase.
func (p Phase) Final() bool { return p == Complete || p == Failed || p == Skipped }

// Progress is how far one environment's data is on its way into a bundle, or out of one.
type Progress struct {
	// Phase in a word.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Reason for the phase.
	// +optional
	Reason xpv2.ConditionReason `json:"reason,omitempty"`
	// Message says what happens now, or what went wrong.
	// +optional
	Message string `json:"message,omitempty"`
	// Queued is true while an export waits for other exports to end.
	// +optional
	Queued bool `json:"queued,omitempty"`
	// Bundle is the bundle's folder in the bucket.
	// +optional
	Bundle string `json:"bundle,omitempty"`
	// StartedAt is when the work began.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// CompletedAt is when it ended.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// PausedSeconds is how long workloads were frozen or held at zero. Their restart comes on top.
	// +optional
	PausedSeconds int64 `json:"pausedSeconds,omitempty"`
	// Attempts counts the starts. A new attempt copies every store again.
	// +optional
	Attempts int32 `json:"attempts,omitempty"`
	// Task is the UID of the Task of this attempt.
	// +optional
	Task types.UID `json:"task,omitempty"`
	// Stores are the volumes and databases, in the order in which they are copied.
	// +listType=atomic
	// +optional
	Stores []StoreProgress `json:"stores,omitempty"`
	// NotIncluded is what is left out, and why.
	// +listType=atomic
	// +optional
	NotIncluded []runtimev1.Omission `json:"notIncluded,omitempty"`
	// Notes say what to look at after a transfer that has succeeded.
	// +listType=atomic
	// +optional
	Notes []string `json:"notes,omitempty"`
	// Differences between the environment that a restore fills and the one that wrote the data.
	// +listType=atomic
	// +optional
	Differences []Difference `json:"differences,omitempty"`
}

// A Difference did not keep a bundle from being restored.
type Difference struct {
	// Reason is OlderVersion, VersionsUnknown or OtherAddress.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message in a sentence.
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

// StoreProgress is how far one store is.
type StoreProgress struct {
	runtimev1.StoreReference `json:",inline"`

	// State is Waiting, Copying, Copied, or Checked once a restored store has answered.
	State StoreState `json:"state"`
	// WithHome is true for a volume that is copied as the home is, and at the same time: in use first, and its last changes in the pause.
	// +optional
	WithHome bool `json:"withHome,omitempty"`
	// Base is the earlier bundle with the full copy of this volume. This bundle has what changed since.
	// +optional
	Base string `json:"base,omitempty"`
	// Ahead is the full copy that was made before the pause. Its size is zero if none was needed.
	// +optional
	Ahead *StoredFile `json:"ahead,omitempty"`
	// Index is the file by which later exports tell what has changed.
	// +optional
	Index *StoredFile `json:"index,omitempty"`
	// Amended is true if the archive ends with what changed while it was written.
	// +optional
	Amended bool `json:"amended,omitempty"`
	// WholeDataSize is the bytes that a full copy of the volume would have, before compression.
	// +optional
	WholeDataSize int64 `json:"wholeDataSize,omitempty"`
	// DataSize is the bytes copied, before compression.
	// +optional
	DataSize int64 `json:"dataSize,omitempty"`
	// Size is the bytes in the bucket.
	// +optional
	Size int64 `json:"size,omitempty"`
	// SHA256 of those.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
	// Damage says why the store's server could not take the restore. Its volumes are then emptied, and it starts afresh.
	// +optional
	Damage string `json:"damage,omitempty"`
	// Emptied is true once that has happened.
	// +optional
	Emptied bool `json:"emptied,omitempty"`
}

// A StoredFile is a further file of a store in a bundle.
type StoredFile struct {
	// DataSize is its bytes before compression.
	// +optional
	DataSize int64 `json:"dataSize,omitempty"`
	// Size is its bytes in the bucket.
	// +optional
	Size int64 `json:"size,omitempty"`
	// SHA256 of those.
	// +optional
	SHA256 string `json:"sha256,omitempty"`
}

// StoreState is how far one store is.
// +kubebuilder:validation:Enum=Waiting;Copying;Copied;Checked
type StoreState string

// States of a store.
const (
	StoreWaiting StoreState = "Waiting"
	StoreCopying StoreState = "Copying"
	StoreCopied  StoreState = "Copied"
	StoreChecked StoreState = "Checked"
)
