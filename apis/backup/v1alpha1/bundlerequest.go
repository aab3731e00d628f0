package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A BundleRequest requests a listing of the files in a backup bundle, or the whole bundle as one file. kubectl steading creates the request
// in the tenant's namespace. provider-backup responds once, and deletes the request an hour later.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced
// +kubebuilder:printcolumn:name="ENVIRONMENT",type="string",JSONPath=".spec.from.environment"
// +kubebuilder:printcolumn:name="TYPE",type="string",JSONPath=".spec.type"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type BundleRequest struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   BundleRequestSpec   `json:"spec"`
	Status BundleRequestStatus `json:"status,omitempty"`
}

// BundleRequestSpec describes the request.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a request cannot be changed; create another BundleRequest"
// +kubebuilder:validation:XValidation:rule="has(self.from.environment)",message="from.environment is required"
// +kubebuilder:validation:XValidation:rule="has(self.encryption) == (self.type == 'File')",message="encryption is required for type File, and not allowed for other types"
type BundleRequestSpec struct {
	// Type is List to list the files at spec.path, or File to download the whole backup bundle as one file.
	Type BundleRequestType `json:"type"`
	// From selects the backup bundle to read.
	From steading.BackupSource `json:"from"`

	Selection `json:",inline"`

	// Recursive lists all files below spec.path. Default false: only the direct entries of spec.path are listed.
	// +optional
	Recursive bool `json:"recursive,omitempty"`
	// Encryption specifies the keys that can decrypt the file.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Recipient is the age public key to which status.answer is encrypted.
	// +kubebuilder:validation:MaxLength=62
	Recipient string `json:"recipient"`
}

// BundleRequestType is the type of a BundleRequest.
// +kubebuilder:validation:Enum=List;File
type BundleRequestType string

// Types of BundleRequests.
const (
	RequestList BundleRequestType = "List"
	RequestFile BundleRequestType = "File"
)

// ReasonNoPath is the reason of a failed BundleRequest or TenantRestore whose selection matches nothing in the backup.
const ReasonNoPath xpv2.ConditionReason = "NoPath"

// BundleRequestStatus is the progress and the result of a BundleRequest.
type BundleRequestStatus struct {
	// Phase is Pending, Running, Complete or Failed.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Reason is the cause of a failure, such as NoPath or AnotherPerson. It is absent if the cause is not classified.
	// +optional
	Reason xpv2.ConditionReason `json:"reason,omitempty"`
	// Message describes the current activity, or the failure.
	// +optional
	Message string `json:"message,omitempty"`
	// CompletedAt is when the request was answered.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Answer contains the file listing or the download URL, as JSON that is encrypted with age to spec.recipient.
	// +optional
	Answer []byte `json:"answer,omitempty"`
}

// BundleRequestList is a list of BundleRequests.
//
// +kubebuilder:object:root=true
type BundleRequestList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []BundleRequest `json:"items"`
}

func init() { SchemeBuilder.Register(&BundleRequest{}, &BundleRequestList{}) }
