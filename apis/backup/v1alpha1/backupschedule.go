package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A BackupSchedule starts a tenant's scheduled exports when they are due, and deletes the backup bundles that have expired.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,backup}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="NEXT",type="string",JSONPath=".status.atProvider.next"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type BackupSchedule struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   BackupScheduleSpec   `json:"spec"`
	Status BackupScheduleStatus `json:"status,omitempty"`
}

// BackupScheduleSpec is the desired state of the BackupSchedule.
type BackupScheduleSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	ForProvider BackupScheduleParameters `json:"forProvider"`
}

// BackupScheduleStatus is the observed state of the BackupSchedule.
type BackupScheduleStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider BackupScheduleObservation `json:"atProvider,omitempty"`
}

// BackupScheduleParameters are a tenant's settings for backups.
type BackupScheduleParameters struct {
	// Identity of the tenant.
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the Tenant that the BackupSchedule belongs to.
	Claim runtimev1.ClaimReference `json:"claim"`
	// Settings are the backup settings of the Tenant.
	Settings steading.TenantBackup `json:"settings"`
}

// BackupScheduleObservation is the observed state of a tenant's backups.
type BackupScheduleObservation struct {
	steading.BackupStatus `json:",inline"`

	// DefaultsSince is when the platform's backup defaults began to apply to the tenant. The default schedule starts then, and the default
	// of keepObsolete deletes no Secret that was created earlier.
	// +optional
	DefaultsSince *metav1.Time `json:"defaultsSince,omitempty"`
	// Scratch is the temporary environment into which the running rehearsal (a test restore) restores a backup.
	// +optional
	Scratch *Scratch `json:"scratch,omitempty"`
	// EndedScratch names the temporary environment of the last finished rehearsal (a test restore), until that environment has been
	// deleted.
	// +optional
	EndedScratch string `json:"endedScratch,omitempty"`
}

// IsScratch reports whether the named environment belongs to a rehearsal (a test restore). The environment's label steading.dev/rehearsal
// cannot be trusted for this, because users can set labels.
func (o *BackupScheduleObservation) IsScratch(environment string) bool {
	return environment == o.EndedScratch || o.Scratch != nil && environment == o.Scratch.Name
}

// Scratch describes the temporary Environment that the Tenant's composition function creates for a rehearsal (a test restore).
type Scratch struct {
	// Name of the temporary Environment.
	Name string `json:"name"`
	// Spec of the temporary Environment, as JSON.
	Spec string `json:"spec"`
	// Of is the name of the environment whose backup is restored.
	Of string `json:"of"`
	// StartedAt is when the rehearsal began.
	StartedAt metav1.Time `json:"startedAt"`
}

// BackupScheduleList is a list of BackupSchedules.
//
// +kubebuilder:object:root=true
type BackupScheduleList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []BackupSchedule `json:"items"`
}

func init() { SchemeBuilder.Register(&BackupSchedule{}, &BackupScheduleList{}) }
