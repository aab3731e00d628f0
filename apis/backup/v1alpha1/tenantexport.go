package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A TenantExport backs environments up, once: each into an encrypted bundle of its own. It lives in the tenant's namespace.
// Deleting it stops it, and deletes no bundle.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=texp,categories=steading
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 100",message="the name has more than 100 characters; choose a shorter one"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="TRIGGER",type="string",JSONPath=".spec.trigger"
// +kubebuilder:printcolumn:name="SIZE",type="string",JSONPath=".status.size"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type TenantExport struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +optional
	// +kubebuilder:default={}
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="an export cannot be changed; create another"
	Spec   TenantExportSpec   `json:"spec"`
	Status TenantExportStatus `json:"status,omitempty"`
}

// TenantExportSpec says what to back up.
type TenantExportSpec struct {
	// Environments by name. They are exported one after the other. Default: all of the tenant.
	// +listType=set
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=63
	// +optional
	Environments []string `json:"environments,omitempty"`
	// Trigger is Request. The platform alone writes Schedule, Deletion, and Found for bundles in the bucket that had no TenantExport.
	// +kubebuilder:default=Request
	// +optional
	Trigger Trigger `json:"trigger,omitempty"`
	// KeepFor is how long the bundles stay, such as 7d. Default: until an operator deletes them.
	// +optional
	KeepFor steading.Period `json:"keepFor,omitempty"`
	// Encryption makes bundles whose data the platform cannot open. Default: as the Tenant's spec.backup says.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Requester is required of members. An environment in which that member may not work is skipped. Default: none, as for an owner.
	// +optional
	Requester *steading.Requester `json:"requester,omitempty"`
}

// AnnotationStartBy on a TenantExport is the time, in RFC 3339, after which it fails instead of pausing an environment.
const AnnotationStartBy = "backup.steading.dev/start-by"

// Trigger says why a TenantExport exists.
// +kubebuilder:validation:Enum=Request;Schedule;Found;Deletion
type Trigger string

// Triggers of exports.
const (
	TriggerRequest  Trigger = "Request"
	TriggerSchedule Trigger = "Schedule"
	TriggerFound    Trigger = "Found"
	TriggerDeletion Trigger = "Deletion"
)

// TenantExportStatus is how far an export is.
type TenantExportStatus struct {
	xpv2.ConditionedStatus `json:",inline"`

	// Phase is Pending, Running, Complete, or Failed if one environment failed. Complete turns into Failed when files leave the bucket.
	// +optional
	Phase Phase `json:"phase,omitempty"`
	// Message says what happens now, or what went wrong.
	// +optional
	Message string `json:"message,omitempty"`
	// Size of all bundles, for people: 1.2Gi.
	// +optional
	Size string `json:"size,omitempty"`
	// Environments, each with its bundle.
	// +listType=atomic
	// +optional
	Environments []EnvironmentExport `json:"environments,omitempty"`
}

// EnvironmentExport is the export of one environment.
type EnvironmentExport struct {
	// Name of the environment.
	Name string `json:"name"`
	// UID of its claim.
	// +optional
	UID types.UID `json:"uid,omitempty"`

	Progress `json:",inline"`

	// Defect says why the backup is not good. The phase is Failed then, unless all data is there and a database was broken. It is
	// absent for an export that has left no bundle.
	// +optional
	Defect *Defect `json:"defect,omitempty"`
	// Scheduled is true if retention applies to the bundle.
	// +optional
	Scheduled bool `json:"scheduled,omitempty"`
	// Size of the bundle in bytes.
	// +optional
	Size int64 `json:"size,omitempty"`
	// WholeSize estimates the bytes that the bundle would have if it referred to no other.
	// +optional
	WholeSize int64 `json:"wholeSize,omitempty"`
	// DataAt is the moment that the bundle holds: when the environment paused.
	// +optional
	DataAt *metav1.Time `json:"dataAt,omitempty"`
	// FrozenMilliseconds is how long the processes of the runtime and the services were frozen.
	// +optional
	FrozenMilliseconds int64 `json:"frozenMilliseconds,omitempty"`
	// Restarted says why the runtime or services were stopped and started again instead of frozen. Absent if none was.
	// +optional
	Restarted string `json:"restarted,omitempty"`
	// VerifiedAt is when the whole bundle was read back.
	// +optional
	VerifiedAt *metav1.Time `json:"verifiedAt,omitempty"`
	// ExpiresAt is when the bundle is deleted. Absent: retention or an operator decides.
	// +optional
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// SafetyOf names the TenantRestore that made the bundle before it replaced the data.
	// +optional
	SafetyOf string `json:"safetyOf,omitempty"`
	// Encryption is set if the platform cannot open the bundle's data. The bundle was then verified by its digests only.
	// +optional
	Encryption *Encryption `json:"encryption,omitempty"`
	// Claim is the Environment as it was, with spec.from, as YAML to apply. Absent once the claims of one export exceed 512 KiB.
	// +optional
	Claim string `json:"claim,omitempty"`
}

// Good reports whether the backup can be restored, and has all that it should have.
func (e *EnvironmentExport) Good() bool { return e.Phase == Complete && e.Defect == nil }

// Sealed reports whether the export has ended with a bundle, good or not.
func (e *EnvironmentExport) Sealed() bool { return e.Phase == Complete || e.Defect != nil }

// A Defect keeps a backup from being good.
type Defect struct {
	// Reason is that of the omission if the backup lacks a store, such as ServerBroken. It is BundleNotFound, BundleIncomplete or
	// BundleDamaged if the bucket does not have the backup's files as they were written.
	Reason xpv2.ConditionReason `json:"reason"`
	// Message in a sentence.
	Message string `json:"message"`
}

// TenantExportList is a list of TenantExports.
//
// +kubebuilder:object:root=true
type TenantExportList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TenantExport `json:"items"`
}

func init() { SchemeBuilder.Register(&TenantExport{}, &TenantExportList{}) }
