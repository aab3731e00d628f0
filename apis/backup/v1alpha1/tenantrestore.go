package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A TenantRestore replaces the data of an existing environment, or of all, with a bundle's, once, after a safety copy. It lives in the
// tenant's namespace. To restore into a new environment, set spec.from of an Environment instead.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=trst,categories=steading
// +kubebuilder:validation:XValidation:rule="size(self.metadata.name) <= 63",message="the name has more than 63 characters; choose a shorter one"
// +kubebuilder:printcolumn:name="ENVIRONMENT",type="string",JSONPath=".spec.environment"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.phase"
// +kubebuilder:printcolumn:name="MESSAGE",type="string",JSONPath=".status.message"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type TenantRestore struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a restore cannot be changed; create another"
	// +kubebuilder:validation:XValidation:rule="has(self.path) || !(has(self.volume) || has(self.overwrite))",message="volume and overwrite need a path"
	// +kubebuilder:validation:XValidation:rule="!has(self.service) || !(has(self.component) || has(self.path))",message="a service is restored as a whole: leave out component and path"
	// +kubebuilder:validation:XValidation:rule="has(self.all) || has(self.environment) && has(self.environmentUID)",message="set environment and environmentUID, which is its metadata.uid; or set all"
	// +kubebuilder:validation:XValidation:rule="!has(self.all) || !(has(self.environment) || has(self.component) || has(self.service) || has(self.path) || has(self.from.environment))",message="all restores each environment whole, from its own backup: leave out environment, from.environment, component, service and path"
	Spec   TenantRestoreSpec   `json:"spec"`
	Status TenantRestoreStatus `json:"status,omitempty"`
}

// TenantRestoreSpec says whose data to replace, and with what.
type TenantRestoreSpec struct {
	// Environment whose data is replaced. It is required without all.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Environment string `json:"environment,omitempty"`
	// EnvironmentUID is metadata.uid of that Environment. It keeps a manifest in git from running again on a rebuilt platform.
	// +optional
	EnvironmentUID types.UID `json:"environmentUID"`
	// All restores the tenant's environments, one after the other. Default: only the one that environment names.
	// +optional
	All *AllEnvironments `json:"all,omitempty"`
	// From names the bundle.
	From steading.BackupSource `json:"from"`

	Selection `json:",inline"`

	// Service whose dumps and writable volumes are replaced, as the bundle's claim has them. Default: all data.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	// +optional
	Service string `json:"service,omitempty"`
	// Overwrite replaces what is at the path. Default false: the old version is put beside it. With a path there is no safety copy.
	// +optional
	Overwrite bool `json:"overwrite,omitempty"`
}

// AllEnvironments are those of a tenant.
type AllEnvironments struct {
	// CreatedBy is a time, usually the present. Environments that were created later are left out, which keeps a manifest in git from
	// running again on a rebuilt platform.
	CreatedBy metav1.Time `json:"createdBy"`
}

// TenantRestoreStatus is how far a restore is.
type TenantRestoreStatus struct {
	xpv2.ConditionedStatus `json:",inline"`
	Progress               `json:",inline"`

	// SafetyExport names the export that has the data from before the restore, once that was read back.
	// +optional
	SafetyExport string `json:"safetyExport,omitempty"`
	// Safety is how far that export is.
	// +optional
	Safety *EnvironmentExport `json:"safety,omitempty"`
	// Environments of a restore of all. Those that are left out are Skipped, and are named in notIncluded too.
	// +listType=atomic
	// +optional
	Environments []EnvironmentRestore `json:"environments,omitempty"`
}

// EnvironmentRestore is the restore of one environment among all.
type EnvironmentRestore struct {
	// Name of the environment.
	Name string `json:"name"`
	// UID of its claim.
	// +optional
	UID types.UID `json:"uid,omitempty"`

	Progress `json:",inline"`

	// SafetyExport names the export that has its data from before the restore.
	// +optional
	SafetyExport string `json:"safetyExport,omitempty"`
}

// TenantRestoreList is a list of TenantRestores.
//
// +kubebuilder:object:root=true
type TenantRestoreList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []TenantRestore `json:"items"`
}

func init() { SchemeBuilder.Register(&TenantRestore{}, &TenantRestoreList{}) }
