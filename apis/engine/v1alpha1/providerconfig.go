package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ProviderConfigSpec contains the operator's settings for all engine nodes. The ClusterProviderConfig named default is optional.
type ProviderConfigSpec struct {
	// AllowedEndpoints are CIDRs in which nodes may have loopback, link-local or control plane IP addresses. Outside these CIDRs, such
	// addresses are rejected.
	// +optional
	// +listType=set
	AllowedEndpoints []string `json:"allowedEndpoints,omitempty"`
	// PlaintextEndpoints are CIDRs in which the provider connects to nodes without TLS. This applies only to an operator's nodes that have
	// a tcp:// or virt-grpc:// endpoint and no credentials.
	// +optional
	// +listType=set
	PlaintextEndpoints []string `json:"plaintextEndpoints,omitempty"`
	// RegistrySecret names a Secret of type kubernetes.io/dockerconfigjson in steading-system. It is used for builds, groups' images and
	// operators' Workloads, and is never sent to a Context's machine.
	// +optional
	RegistrySecret string `json:"registrySecret,omitempty"`
	// StopTimeoutSeconds is how long a workload may take to exit before it is killed, unless the Workload sets its own stopTimeoutSeconds.
	// Default 10.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=45
	StopTimeoutSeconds *int32 `json:"stopTimeoutSeconds,omitempty"`
	// Build specifies where images are built and pushed. ImageBuilds require it.
	// +optional
	Build *BuildConfig `json:"build,omitempty"`
	// Docker contains the defaults for docker nodes. A change applies only to containers that are created afterwards.
	// +optional
	Docker DockerConfig `json:"docker,omitempty"`
	// Process contains the defaults for nodes with a process:// endpoint.
	// +optional
	Process ProcessConfig `json:"process,omitempty"`
}

// BuildConfig specifies where images are built and where they are pushed.
type BuildConfig struct {
	// Repository is the registry and path that prefix the images' names, such as registry.example.com/built.
	// +kubebuilder:validation:MinLength=1
	Repository string `json:"repository"`
	// Group names the EngineGroup whose nodes build Dockerfiles.
	// +optional
	Group string `json:"group,omitempty"`
}

// DockerConfig contains the defaults for docker nodes.
type DockerConfig struct {
	// LogDriver of containers. Default: local, which rotates its logs.
	// +optional
	LogDriver string `json:"logDriver,omitempty"`
	// LogOptions are the options of logDriver.
	// +optional
	LogOptions map[string]string `json:"logOptions,omitempty"`
	// LocalDNS sets a node's IP address as the DNS resolver of its containers, unless it is a loopback address.
	// +optional
	LocalDNS bool `json:"localDNS,omitempty"`
}

// ProcessConfig contains the defaults for process nodes.
type ProcessConfig struct {
	// Root is the folder on the node that stores workloads and images. Set it before the first workload is created. Default
	// /var/lib/steading.
	// +optional
	// +kubebuilder:validation:Pattern=`^(/[A-Za-z0-9_][A-Za-z0-9_.-]*)+$`
	Root string `json:"root,omitempty"`
	// User is the SSH user for endpoints that do not specify one. Default root.
	// +optional
	User string `json:"user,omitempty"`
	// PlainHTTPRegistries are the hosts of registries that are accessed without TLS.
	// +optional
	// +listType=set
	PlainHTTPRegistries []string `json:"plainHTTPRegistries,omitempty"`
}

// ProviderConfigStatus is the status of a ProviderConfig.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`
}

// A ProviderConfig configures provider-engine for the managed resources in its namespace that reference it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,steading,engine}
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

// A ClusterProviderConfig configures provider-engine for the whole platform. Steading's managed resources use the one
// called default.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories={crossplane,provider,steading,engine}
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
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,engine}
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
