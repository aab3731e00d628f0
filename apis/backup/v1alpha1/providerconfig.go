package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ProviderConfigSpec says where bundles go and who can open them. Without the ClusterProviderConfig default there are no backups.
type ProviderConfigSpec struct {
	// Destination is the bucket. After a change, the bundles in the old bucket are no longer found.
	Destination Destination `json:"destination"`
	// Tenants have destinations of their own. Their bundles in destination are still found there. Default: none.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=128
	// +optional
	Tenants []TenantDestinations `json:"tenants,omitempty"`
	// KeysSecretRef names the Secret in steading-system with the entries identity, signing-key and, optionally, trusted-keys.
	// The command "kubectl steading bundles keys" writes it. Keep a copy outside the cluster.
	KeysSecretRef steading.LocalSecretReference `json:"keysSecretRef"`
	// Recipients are further age public keys that can open every new bundle. Default: none.
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +optional
	Recipients []string `json:"recipients,omitempty"`
	// RecoveryKit saves the platform's own state into the bucket on a schedule. Only the ClusterProviderConfig default does that.
	// Default: it is not saved.
	// +optional
	RecoveryKit *RecoveryKit `json:"recoveryKit,omitempty"`
	// MaxPause is how long an export may pause a running environment before it fails. Default 10m.
	// +kubebuilder:default="10m"
	// +optional
	MaxPause steading.Period `json:"maxPause,omitempty"`
	// MaxRestore is how long a restore may keep an environment down before it fails. It also limits the export of a stopped
	// environment. Default 6h.
	// +kubebuilder:default="6h"
	// +optional
	MaxRestore steading.Period `json:"maxRestore,omitempty"`
	// MaxConcurrent is how many environments are exported at a time. Restores do not wait for it. Default 4.
	// +kubebuilder:default=4
	// +kubebuilder:validation:Minimum=1
	// +optional
	MaxConcurrent int32 `json:"maxConcurrent,omitempty"`
	// FullEvery is the age of a volume's full copy at which an export makes a new one. Until then, bundles hold what changed since.
	// With 1s, every bundle is whole. Default 7d.
	// +kubebuilder:default="7d"
	// +optional
	FullEvery steading.Period `json:"fullEvery,omitempty"`
	// UnitImage has the program that copies data in environments. Default: the image "unit" of the runtime chart's registry
	// and version.
	// +optional
	UnitImage string `json:"unitImage,omitempty"`
}

// RecoveryKit says when recovery kits are written, and who can open them. A kit has the platform's keys, Secrets and claims.
type RecoveryKit struct {
	// Recipients are the age public keys that can open a kit. Keep their private keys outside the platform. A change writes a kit at once.
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=2048
	// +kubebuilder:validation:items:XValidation:rule="self.startsWith('age1')",message="write an age public key, which begins with age1"
	Recipients []string `json:"recipients"`
	// Schedule as a cron expression in UTC. Default: every six hours.
	// +kubebuilder:default="0 */6 * * *"
	// +kubebuilder:validation:MaxLength=128
	// +optional
	Schedule string `json:"schedule,omitempty"`
	// Keep says which kits stay. The newest always does. Default: the last 4, 7 daily and 4 weekly.
	// +kubebuilder:default={last: 4, daily: 7, weekly: 4}
	// +optional
	Keep *steading.Retention `json:"keep,omitempty"`
}

// RecoveryKitStatus describes the newest recovery kit in the bucket.
type RecoveryKitStatus struct {
	// Newest is its key, below the destination's prefix.
	// +optional
	Newest string `json:"newest,omitempty"`
	// LastSuccess is when it was written.
	// +optional
	LastSuccess *metav1.Time `json:"lastSuccess,omitempty"`
	// Recipients can open it.
	// +listType=atomic
	// +optional
	Recipients []string `json:"recipients,omitempty"`
	// Next is when the next kit is due. It stays in the past until that kit is written.
	// +optional
	Next *metav1.Time `json:"next,omitempty"`
	// Failure says why the last try has failed. Absent after a success.
	// +optional
	Failure string `json:"failure,omitempty"`
}

// TenantDestinations are the buckets of one tenant.
type TenantDestinations struct {
	// Name of the Tenant.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=20
	Name string `json:"name"`
	// Destinations that have its bundles. New bundles go to the first. Those in the others are restored, and expire, where they are.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=4
	Destinations []Destination `json:"destinations"`
}

// DestinationsOf returns the buckets that may have a tenant's bundles. New bundles go to the first.
func (s *ProviderConfigSpec) DestinationsOf(tenant string) (all []Destination) {
	for _, t := range s.Tenants {
		if t.Name == tenant {
			all = append(all, t.Destinations...)
		}
	}
	return append(all, s.Destination)
}

// A Destination is a bucket of an S3 server.
//
// +kubebuilder:validation:XValidation:rule="has(self.credentialsSecretRef) != (has(self.podIdentity) && self.podIdentity)",message="set either credentialsSecretRef or podIdentity"
type Destination struct {
	// Endpoint is the server's URL: https://s3.eu-central-1.amazonaws.com.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^https?://[^/@ ]+/?$')",message="write a URL without path or password, such as https://s3.example.com"
	Endpoint string `json:"endpoint"`
	// UnitEndpoint is the URL at which pods of environments reach the server. Default: endpoint.
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:XValidation:rule="self.matches('^https?://[^/@ ]+/?$')",message="write a URL without path or password, such as https://s3.example.com"
	// +optional
	UnitEndpoint string `json:"unitEndpoint,omitempty"`
	// UnitNetworks are the CIDRs of the server. In an isolated environment, the pod that copies data reaches only these.
	// Default: it reaches the server's port at any address.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:Format=cidr
	// +optional
	UnitNetworks []string `json:"unitNetworks,omitempty"`
	// Region of the bucket.
	// +optional
	Region string `json:"region,omitempty"`
	// Bucket by name. It has to exist.
	// +kubebuilder:validation:MinLength=3
	Bucket string `json:"bucket"`
	// Prefix is a folder in the bucket. Default: its root.
	// +optional
	Prefix string `json:"prefix,omitempty"`
	// VirtualHosted puts the bucket's name into the host instead of the path. Default false.
	// +optional
	VirtualHosted bool `json:"virtualHosted,omitempty"`
	// CABundle has the server's certificate authorities, as PEM. Default: the public ones.
	// +optional
	CABundle string `json:"caBundle,omitempty"`
	// CredentialsSecretRef names the Secret in steading-system with accessKeyID, secretAccessKey and, optionally, sessionToken.
	// +optional
	CredentialsSecretRef steading.LocalSecretReference `json:"credentialsSecretRef,omitzero"`
	// PodIdentity takes the credential from the identity of provider-backup's pod instead: a web identity (IRSA), or EKS Pod Identity.
	// Default false.
	// +optional
	PodIdentity bool `json:"podIdentity,omitempty"`
	// MaxParts is how many parts the server allows in one upload. Default: 10000, or 1000 at Scaleway.
	// +kubebuilder:validation:Minimum=100
	// +kubebuilder:validation:Maximum=10000
	// +optional
	MaxParts int32 `json:"maxParts,omitempty"`
	// Lock protects each new file of a bundle from deletion. The bucket needs Object Lock. Default: no lock is set.
	// +optional
	Lock *ObjectLock `json:"lock,omitempty"`
}

// An ObjectLock is the retention that S3 keeps for a file.
type ObjectLock struct {
	// Mode is Governance, which a user with the right to bypass it can lift, or Compliance, which nobody can. Default Governance.
	// +kubebuilder:validation:Enum=Governance;Compliance
	// +kubebuilder:default=Governance
	// +optional
	Mode string `json:"mode,omitempty"`
	// Period for which a file is locked once it is written: 30d.
	Period steading.Period `json:"period"`
}

// ProviderConfigStatus is the status of a ProviderConfig.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`

	// RecoveryKit is absent unless spec.recoveryKit is set.
	// +optional
	RecoveryKit *RecoveryKitStatus `json:"recoveryKit,omitempty"`
}

// A ProviderConfig configures provider-backup for managed resources of its namespace that name it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,steading,backup}
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ProviderConfigSpec   `json:"spec"`
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// GetSpec returns the spec, which both kinds of config share.
func (p *ProviderConfig) GetSpec() ProviderConfigSpec { return p.Spec }

// ProviderConfigList is a list of provider configs.
//
// +kubebuilder:object:root=true
type ProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ProviderConfig `json:"items"`
}

// A ClusterProviderConfig configures provider-backup for the whole platform. Steading's managed resources use the one
// called default.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories={crossplane,provider,steading,backup}
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ClusterProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ProviderConfigSpec   `json:"spec"`
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// GetSpec returns the spec, which both kinds of config share.
func (p *ClusterProviderConfig) GetSpec() ProviderConfigSpec { return p.Spec }

// ClusterProviderConfigList is a list of cluster provider configs.
//
// +kubebuilder:object:root=true
type ClusterProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ClusterProviderConfig `json:"items"`
}

// A ProviderConfigUsage says that a managed resource uses a provider config, which is kept until none does.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,backup}
// +kubebuilder:printcolumn:name="CONFIG",type="string",JSONPath=".providerConfigRef.name"
// +kubebuilder:printcolumn:name="KIND",type="string",JSONPath=".resourceRef.kind"
// +kubebuilder:printcolumn:name="RESOURCE",type="string",JSONPath=".resourceRef.name"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ProviderConfigUsage struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	xpv2.TypedProviderConfigUsage `json:",inline"`
}

// ProviderConfigUsageList is a list of provider config usages.
//
// +kubebuilder:object:root=true
type ProviderConfigUsageList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ProviderConfigUsage `json:"items"`
}

func init() {
	SchemeBuilder.Register(&ProviderConfig{}, &ProviderConfigList{}, &ClusterProviderConfig{}, &ClusterProviderConfigList{},
		&ProviderConfigUsage{}, &ProviderConfigUsageList{})
}
