package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ProviderConfigSpec is what the operator sets for the whole platform.
type ProviderConfigSpec struct {
	// RuntimeChart is the chart that environments are deployed from. An environment takes a change up with its next version,
	// size, runtime or repository. One that has spec.runtime, spec.repository or stopAfterIdle also takes a newer chart with its next
	// start.
	RuntimeChart ChartSource `json:"runtimeChart"`

	// CanonicalImage is the platform's own runtime image, without tag: ghcr.io/steading-dev/devops. It runs where a tenant
	// has none of its own.
	// +kubebuilder:validation:MinLength=1
	CanonicalImage string `json:"canonicalImage"`

	// AgentImage is the image that the runtime chart copies into pods, without tag: registry.internal/copies/agent. Set it for a
	// mirror. Default: the one in the registry that the chart was built for. An environment takes a change up with its next deployment.
	// +optional
	AgentImage string `json:"agentImage,omitempty"`

	// BuilderImage is the rootless BuildKit that builders run, with its tag. Set it for a mirror. A change restarts the builders that
	// run. Default docker.io/moby/buildkit:v0.35.1-rootless.
	// +optional
	BuilderImage string `json:"builderImage,omitempty"`

	// AllowedImages are the registries, paths or repositories that spec.runtime.image of environments may come from:
	// docker.io/library, ghcr.io/acme/tools. A tenant's own registry is always allowed to it. Default: no others. Removing
	// one stops nothing that runs.
	// +optional
	// +listType=set
	// +kubebuilder:validation:items:MinLength=1
	AllowedImages []string `json:"allowedImages,omitempty"`

	// AllowedImagesFor is Runtime or AllPods. With Runtime, charts may run any image, and status.unlistedImages of an Environment names
	// those that allowedImages does not cover. With AllPods, new pods with such an image are refused. Default Runtime.
	// +optional
	AllowedImagesFor ImageScope `json:"allowedImagesFor,omitempty"`

	// Classes that Tenants may allow. An environment takes a change of its class up when it next stops. Removing a class stops nothing.
	// Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Classes []Class `json:"classes,omitempty"`

	// PlatformTenant is the name under which the platform's operators publish the image of their own tenant, the one with
	// operations: true, if that is not the tenant's name: <registry prefix>/<platformTenant>-devops. When the canonical
	// image runs because the tenant's own does not exist, and an image exists under this name, status.image of its
	// environments says so. Nothing else depends on it. Default: none. An environment takes a change up with its next
	// version.
	// +optional
	// +kubebuilder:validation:Pattern=`^[a-z0-9]{1,20}$`
	PlatformTenant string `json:"platformTenant,omitempty"`

	// PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with a credential that can read
	// the charts and the canonical image.
	// +optional
	PullSecretRef *steading.LocalSecretReference `json:"pullSecretRef,omitempty"`

	// InsecureRegistries are registry hosts, with port, that are reached by plain HTTP. Meant for a registry on the loopback
	// address.
	// +optional
	// +listType=set
	InsecureRegistries []string `json:"insecureRegistries,omitempty"`

	// PlatformCluster says how the platform's own cluster is used by environments.
	// +optional
	PlatformCluster *PlatformCluster `json:"platformCluster,omitempty"`

	// MachineFloor is the least size of an environment that runs the default image on a machine: what that image needs.
	// Default: 50m CPU, 64Mi memory, no storage. Raising it stops nothing that runs.
	// +optional
	MachineFloor *steading.Resources `json:"machineFloor,omitempty"`

	// Certificates says who issues the certificates of exposed services. Default: none, and they have no certificates.
	// +optional
	Certificates *Certificates `json:"certificates,omitempty"`

	// AllowedTargets are CIDRs of loopback, link-local or control plane addresses that contexts may use. Others of these
	// kinds are refused. Meant for a cluster on the same machine.
	// +optional
	// +listType=set
	AllowedTargets []string `json:"allowedTargets,omitempty"`

	// Components are the repositories with charts of components, in the order in which they are searched. Default: none, and
	// environments can have no components. Removing a repository stops nothing that was deployed from it.
	// +optional
	// +listType=map
	// +listMapKey=prefix
	Components []ComponentRepository `json:"components,omitempty"`

	// SchedulingPatience is how long a pod may wait for a node, which an autoscaler may be adding, before its deployment
	// fails. Default 20m.
	// +optional
	SchedulingPatience steading.Period `json:"schedulingPatience,omitempty"`

	// Requests make the runtime and the services request a part of their limits, so that the scheduler and autoscalers count what they
	// may use. An environment takes a change up with its next start or change. Default: the runtime requests a quarter, and at most 250m
	// CPU and 1Gi, and a service at most 25m and 128Mi.
	// +optional
	Requests RequestSettings `json:"requests,omitzero"`

	// Outbound gives a company's CA and proxy to the runtime, the services, the clone and backups. On a tenant's own cluster they get only
	// the CA. An environment takes a change up with its next start or change. Default: neither.
	// +optional
	Outbound steading.Outbound `json:"outbound,omitzero"`

	// HookTimeout is how long each hook of a chart may run, not counting the wait for a node. Default 10m.
	// +optional
	HookTimeout steading.Period `json:"hookTimeout,omitempty"`

	// DNSPolicy is the --policy that external-dns runs with: sync, or upsert-only, by which it deletes no record. Names that
	// are given up are then made to lead nowhere. Default sync.
	// +optional
	// +kubebuilder:validation:Enum=sync;upsert-only
	DNSPolicy string `json:"dnsPolicy,omitempty"`

	// KeepUsageEvents is how long a usage event stays, such as 90d. What it counts for stays in the UsageDays, and a living
	// environment keeps its last Provisioned. Default: for ever.
	// +optional
	KeepUsageEvents steading.Period `json:"keepUsageEvents,omitempty"`

	// Report turns on one signed report a day. kubectl steading report shows it beforehand. Only the ClusterProviderConfig
	// default is read for it. Default: none, and nothing is sent.
	// +optional
	Report *ReportSettings `json:"report,omitempty"`

	// Gate turns on the proxy that expose.access and expose.wake need; {} is enough. It is installed on a cluster when the first
	// environment there needs it. Default: none, and addresses that ask for a login stay closed.
	// +optional
	Gate *GateSettings `json:"gate,omitempty"`
}

// RequestSettings say how much of its limits a container requests. It never requests less than by default.
type RequestSettings struct {
	// CPUPercent of the limit, such as 10.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	CPUPercent int32 `json:"cpuPercent,omitempty"`

	// MemoryPercent of the limit, such as 50. With 100, no container that stays within its limit is evicted before others.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MemoryPercent int32 `json:"memoryPercent,omitempty"`
}

// GateSettings say how the gate runs on each cluster.
type GateSettings struct {
	// LoginURL is where browsers reach the login of the Helm chart: https://login.services.example.com. Default: none, and people
	// sign in by kubectl steading open.
	// +optional
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https://[-a-z0-9.]+|http://[-a-z0-9.]*localhost)(:[0-9]+)?$')",message="write https://host or https://host:port, without a path"
	LoginURL string `json:"loginURL,omitempty"`

	// Image of the gate, with its tag. Default: the image gate of the runtime chart's registry and version.
	// +optional
	Image string `json:"image,omitempty"`
}

// DNSUpsertOnly is the policy of an external-dns that deletes no record.
const DNSUpsertOnly = "upsert-only"

// Certificates says who issues the certificates of exposed services.
type Certificates struct {
	// IssuerRef names cert-manager's issuer. Certificates are made in namespace steading-edge of the control plane.
	IssuerRef IssuerReference `json:"issuerRef"`
	// Challenge is how the issuer checks a name. With DNS01 each environment gets a wildcard certificate. With HTTP01 its certificate
	// lists its hosts, and is issued again for a new host. Only hosts on the platform's own cluster can answer HTTP01. Default DNS01.
	// +optional
	// +kubebuilder:validation:Enum=DNS01;HTTP01
	Challenge string `json:"challenge,omitempty"`
}

// ChallengeHTTP01 is the challenge of an issuer that asks each host over http, and so issues no wildcard certificates.
const ChallengeHTTP01 = "HTTP01"

// IssuerReference names an issuer of cert-manager.
type IssuerReference struct {
	// Kind is ClusterIssuer or Issuer. Default ClusterIssuer.
	// +optional
	// +kubebuilder:default=ClusterIssuer
	// +kubebuilder:validation:Enum=ClusterIssuer;Issuer
	Kind string `json:"kind,omitempty"`
	// Name of the issuer.
	// +kubebuilder:validation:MinLength=1
	Name string `json:"name"`
}

// A ComponentRepository is a path in an OCI registry whose charts all tenants may use.
type ComponentRepository struct {
	// Prefix of the repository, without scheme: ghcr.io/steading-dev/components.
	// +kubebuilder:validation:MinLength=1
	Prefix string `json:"prefix"`
}

// A ChartSource is a Helm chart in an OCI registry.
type ChartSource struct {
	// Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.
	// +kubebuilder:validation:MinLength=1
	Repository string `json:"repository"`
	// Version of the chart, exactly. It is resolved to a digest for each version of an environment that is admitted.
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version"`
}

// PlatformCluster says how the platform's own cluster is used by environments.
type PlatformCluster struct {
	// MaxEnvironments is how many environments each tenant may have on the platform's own cluster. Default: only the
	// tenant's own limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxEnvironments *int32 `json:"maxEnvironments,omitempty"`

	// Exposure says how environments on the platform's own cluster are exposed. Default: they are not.
	// +optional
	Exposure *Exposure `json:"exposure,omitempty"`
}

// ProviderConfigStatus is the status of a ProviderConfig.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`

	// Report is the last daily report, and what became of it.
	// +optional
	Report *ReportStatus `json:"report,omitempty"`
}

// A ProviderConfig configures provider-runtime for managed resources of its namespace that name it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,steading,runtime}
// +kubebuilder:printcolumn:name="CHART",type="string",JSONPath=".spec.runtimeChart.version"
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

// A ClusterProviderConfig configures provider-runtime for the whole platform. Steading's managed resources use the one
// called default.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,categories={crossplane,provider,steading,runtime}
// +kubebuilder:printcolumn:name="CHART",type="string",JSONPath=".spec.runtimeChart.version"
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
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,provider,runtime}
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
