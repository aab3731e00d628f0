package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// A Run is the record of an operation that is performed at most once. The condition Ready reports its outcome.
type Run struct {
	// StartedAt is when the operation started. It is recorded before the operation has any effect.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// FinishedAt is when the outcome was known.
	// +optional
	FinishedAt *metav1.Time `json:"finishedAt,omitempty"`
	// Output is the last 16 KiB that the operation printed or returned. Anyone who can read this object can see it.
	// +optional
	Output string `json:"output,omitempty"`
}
