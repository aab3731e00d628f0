package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ProviderConfigSpec contains the operator's settings for all runner pools.
type ProviderConfigSpec struct {
	// RunnerImage is the image with the binary /bin/forgejo-runner, for Forgejo pools that do not specify an image. Specify it by digest:
	// the binary receives the credential of every runner, and the image behind a tag may change unnoticed. Default: none, and pools without
	// their own image report RunnerImageMissing. A change applies to new runners, and retires idle ones.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	RunnerImage string `json:"runnerImage,omitempty"`

	// GiteaRunnerImage is the equivalent of runnerImage for Gitea pools, with the binary /usr/local/bin/gitea-runner. Default: none. A
	// change applies to new runners, and retires idle ones.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	GiteaRunnerImage string `json:"giteaRunnerImage,omitempty"`

	// Outbound configures a company's CA and proxy for runners that are pods. Default: no additional CA and no proxy. A change applies to
	// new runners, and retires idle ones.
	// +optional
	Outbound steading.Outbound `json:"outbound,omitzero"`

	// AllowedServers are CIDRs in which the servers of pools may have loopback, link-local or control plane IP addresses, which are
	// otherwise rejected. Servers in these CIDRs may also use plain HTTP. It is intended for a server on the same machine or in the same
	// cluster.
	// +optional
	// +listType=set
	AllowedServers []string `json:"allowedServers,omitempty"`
}

// ProviderConfigStatus is the status of a ProviderConfig.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`
}

// A ProviderConfig configures provider-forgejo for the managed resources in its namespace that reference it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,steading,forgejo}
// +kubebuilder:printcolumn:name="RUNNER-IMAGE",type="string",JSONPath=".spec.runnerImage"
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ProviderConfigSpec   `json:"spec"`
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// GetSpec returns the spec. ProviderConfig and ClusterProviderConfig share its type.
func (p *ProviderConfig) GetSpec() ProviderConfigSpec { return p.Spec }

// ProviderConfigList is a list of provider configs.
//
// +kubebuilder:object:root=true
type ProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ProviderConfig `json:"items"`
}

// A ClusterProviderConfig configures provider-forgejo for the whole platform. Steading's managed resources use the one
// called default.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories={crossplane,provider,steading,forgejo}
// +kubebuilder:printcolumn:name="RUNNER-IMAGE",type="string",JSONPath=".spec.runnerImage"
// +kubebuilder:printcolumn:name="USERS",type="integer",JSONPath=".status.users"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type ClusterProviderConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   ProviderConfigSpec   `json:"spec"`
	Status ProviderConfigStatus `json:"status,omitempty"`
}

// GetSpec returns the spec. ProviderConfig and ClusterProviderConfig share its type.
func (p *ClusterProviderConfig) GetSpec() ProviderConfigSpec { return p.Spec }

// ClusterProviderConfigList is a list of cluster provider configs.
//
// +kubebuilder:object:root=true
type ClusterProviderConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ClusterProviderConfig `json:"items"`
}

// A ProviderConfigUsage records that a managed resource uses a provider config. The config cannot be deleted while it is in use.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,forgejo}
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
