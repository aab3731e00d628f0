package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A BundleRequest asks what a bundle holds, or for the bundle as one file. kubectl steading creates it in the tenant's namespace.
// The provider answers it once, and deletes it an hour later.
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

// BundleRequestSpec is what is asked for.
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a request cannot be changed; create another"
// +kubebuilder:validation:XValidation:rule="has(self.from.environment)",message="name the environment in from.environment"
// +kubebuilder:validation:XValidation:rule="has(self.encryption) == (self.type == 'File')",message="set encryption for type File, and only for that"
type BundleRequestSpec struct {
	// Type is List for the files at a path, or File for the whole bundle.
	Type BundleRequestType `json:"type"`
	// From names the bundle.
	From steading.BackupSource `json:"from"`

	Selection `json:",inline"`

	// Recursive lists all that is below the path. Default false: only what is in it.
	// +optional
	Recursive bool `json:"recursive,omitempty"`
	// Encryption says who can open the file.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Recipient is the age public key to which the answer is encrypted.
	// +kubebuilder:validation:MaxLength=62
	Recipient string `json:"recipient"`
}

// BundleRequestType is what a BundleRequest asks for.
// +kubebuilder:validation:Enum=List;File
type BundleRequestType string

// Types of BundleRequests.
const (
	RequestList BundleRequestType = "List"
	RequestFile BundleRequestType = "File"
)

// BundleRequestStatus is how far the answer is.
type BundleRequestStatus struct {
	// Phase is Pending, Running, Complete or Failed.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Message says what happens now, or what went wrong.
	// +optional
	Message string `json:"message,omitempty"`
	// CompletedAt is when the request was answered.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Answer is JSON, encrypted with age: the names of files, or a URL.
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
