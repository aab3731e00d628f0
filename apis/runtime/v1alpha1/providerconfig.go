package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ProviderConfigSpec contains the operator's settings for the whole platform.
type ProviderConfigSpec struct {
	// RuntimeChart is the Helm chart that environments are deployed from. A change applies to an environment at the next change of its
	// spec.version, spec.size, spec.runtime or spec.repository. An environment with spec.runtime, spec.repository or spec.stopAfterIdle
	// also gets a newer chart at its next start.
	RuntimeChart ChartSource `json:"runtimeChart"`

	// CanonicalImage is the platform's default runtime image, without a tag, such as ghcr.io/steading-dev/devops. It is used for tenants
	// that have no runtime image of their own.
	// +kubebuilder:validation:MinLength=1
	CanonicalImage string `json:"canonicalImage"`

	// AgentImage is the image of Steading's agent, which the runtime chart copies into pods. Write it without a tag, such as
	// registry.internal/copies/agent. Set it to use a registry mirror. Default: the image in the registry that the chart was built for. A
	// change applies at an environment's next deployment.
	// +optional
	AgentImage string `json:"agentImage,omitempty"`

	// BuilderImage is the rootless BuildKit image that builders run, with its tag. Set it to use a registry mirror. A change restarts
	// running builders. Default docker.io/moby/buildkit:v0.35.1-rootless.
	// +optional
	BuilderImage string `json:"builderImage,omitempty"`

	// AllowedImages are the registries, paths or repositories that spec.runtime.image of environments may come from, such as
	// docker.io/library or ghcr.io/acme/tools. A tenant may always use its own registry. Default: no others. Removing an entry does not
	// stop running environments.
	// +optional
	// +listType=set
	// +kubebuilder:validation:items:MinLength=1
	AllowedImages []string `json:"allowedImages,omitempty"`

	// AllowedImagesFor specifies the pods to which allowedImages applies: Runtime or AllPods. With Runtime, the charts of components may
	// run any image, and status.unlistedImages of an Environment lists the images that allowedImages does not cover. With AllPods, new pods
	// are rejected if allowedImages does not cover their images. Default Runtime.
	// +optional
	AllowedImagesFor ImageScope `json:"allowedImagesFor,omitempty"`

	// Classes defines the classes that Tenants may allow. A class selects an environment's nodes, storage and sandbox. A change to a class
	// applies to an environment when the environment next stops. Removing a class stops no environment. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Classes []Class `json:"classes,omitempty"`

	// PlatformTenant is the name under which the operators publish the runtime image of their own tenant (the Tenant with spec.operations:
	// true), as <registry prefix>/<platformTenant>-devops. Set it if it differs from that Tenant's name.
	//
	// It only affects status.image of that tenant's environments. When canonicalImage runs because the tenant has no image under its own
	// name, status.image reports if an image exists under this name. Default: none. A change applies with an environment's next version.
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

	// PlatformCluster specifies how environments use the platform's own cluster.
	// +optional
	PlatformCluster *PlatformCluster `json:"platformCluster,omitempty"`

	// MachineFloor is the minimum size of an environment that runs the default image on a machine, which is the size that this image needs.
	// Default: 50m CPU, 64Mi memory, no storage. Raising it does not stop running environments.
	// +optional
	MachineFloor *steading.Resources `json:"machineFloor,omitempty"`

	// Certificates specifies the issuer of the certificates of exposed services. Default: none, and exposed services have no certificates.
	// +optional
	Certificates *Certificates `json:"certificates,omitempty"`

	// AllowedTargets are CIDRs of loopback, link-local or control plane IP addresses that contexts may use. All other such addresses are
	// rejected. It is intended for a cluster on the same machine.
	// +optional
	// +listType=set
	AllowedTargets []string `json:"allowedTargets,omitempty"`

	// Components lists the repositories that contain the Helm charts of components, in the order in which they are searched. Default: none,
	// and environments cannot have components. Removing a repository does not stop components that were deployed from it.
	// +optional
	// +listType=map
	// +listMapKey=prefix
	Components []ComponentRepository `json:"components,omitempty"`

	// SchedulingPatience is how long a pod may wait to be scheduled before its deployment fails. This gives an autoscaler time to add a
	// node. Default 20m.
	// +optional
	SchedulingPatience steading.Period `json:"schedulingPatience,omitempty"`

	// Requests sets the resource requests of the runtime and the services as a fraction of their limits, so that the scheduler and
	// autoscalers account for what they may use. A change applies at an environment's next start or change. Default: the runtime requests a
	// quarter of its limits, but at most 250m CPU and 1Gi of memory. A service requests at most 25m CPU and 128Mi of memory.
	// +optional
	Requests RequestSettings `json:"requests,omitzero"`

	// Outbound configures a company's CA and proxy for the runtime, the services, the repository clone and backups. On a tenant's own
	// cluster, only the CA applies. A change applies at an environment's next start or change. Default: no additional CA and no proxy.
	// +optional
	Outbound steading.Outbound `json:"outbound,omitzero"`

	// HookTimeout is how long each hook of a chart may run, not counting the wait for a node. Default 10m.
	// +optional
	HookTimeout steading.Period `json:"hookTimeout,omitempty"`

	// DNSPolicy is the --policy that external-dns runs with: sync, or upsert-only, with which it never deletes records. With upsert-only,
	// hostnames that are no longer used are pointed at an unreachable target instead. Default sync.
	// +optional
	// +kubebuilder:validation:Enum=sync;upsert-only
	DNSPolicy string `json:"dnsPolicy,omitempty"`

	// KeepUsageEvents is how long a usage event is retained, such as 90d. Its usage remains in the UsageDays, and an existing environment
	// keeps its last Provisioned event. Default: forever.
	// +optional
	KeepUsageEvents steading.Period `json:"keepUsageEvents,omitempty"`

	// Report enables one signed report per day. kubectl steading report previews it. It applies only in the ClusterProviderConfig named
	// default. Default: none, and nothing is sent.
	// +optional
	Report *ReportSettings `json:"report,omitempty"`

	// Gate enables the auth proxy that spec.expose.access and spec.expose.wake of an Environment require. Set it to {} to use the default
	// settings. The proxy is installed on a cluster when the first environment there needs it. Default: none, and URLs that require sign-in
	// stay unavailable.
	// +optional
	Gate *GateSettings `json:"gate,omitempty"`
}

// RequestSettings specify the fraction of its limits that a container requests. A container never requests less than the default.
type RequestSettings struct {
	// CPUPercent is the CPU request as a percentage of the limit, such as 10.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	CPUPercent int32 `json:"cpuPercent,omitempty"`

	// MemoryPercent is the memory request as a percentage of the limit, such as 50. With 100, a container that stays within its limit never
	// exceeds its request, so it is not evicted before other containers.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=100
	MemoryPercent int32 `json:"memoryPercent,omitempty"`
}

// GateSettings specify how the gate runs on each cluster.
type GateSettings struct {
	// LoginURL is the URL at which browsers reach the Helm chart's login service, such as https://login.services.example.com. Default:
	// none, and users sign in with kubectl steading open.
	// +optional
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https://[-a-z0-9.]+|http://[-a-z0-9.]*localhost)(:[0-9]+)?$')",message="write https://host or https://host:port, without a path"
	LoginURL string `json:"loginURL,omitempty"`

	// MCP specifies that the login service serves the tools for coding agents, which the Helm chart's value login.mcp enables. Each
	// Environment then shows its URL in status.mcpURL.
	// +optional
	MCP bool `json:"mcp,omitempty"`

	// Image of the gate, with its tag. Default: the image named "gate" in the runtime chart's registry, at the chart's version.
	// +optional
	Image string `json:"image,omitempty"`
}

// DNSUpsertOnly is the policy of an external-dns that deletes no record.
const DNSUpsertOnly = "upsert-only"

// Certificates specifies the issuer of the certificates of exposed services.
type Certificates struct {
	// IssuerRef names the cert-manager issuer. Certificates are created in the namespace steading-edge of the control plane.
	IssuerRef IssuerReference `json:"issuerRef"`
	// Challenge is the ACME challenge with which the issuer validates a hostname: DNS01 or HTTP01. With DNS01, each environment gets a
	// wildcard certificate. With HTTP01, the certificate lists the environment's hostnames, and is reissued when one is added. HTTP01 works
	// only for environments on the platform's own cluster. Default DNS01.
	// +optional
	// +kubebuilder:validation:Enum=DNS01;HTTP01
	Challenge string `json:"challenge,omitempty"`
}

// ChallengeHTTP01 is the challenge of an issuer that validates each host over HTTP, and therefore issues no wildcard certificates.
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
	// Version is the exact version of the chart. It is resolved to a digest each time a version of an environment is admitted.
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version"`
}

// PlatformCluster specifies how environments use the platform's own cluster.
type PlatformCluster struct {
	// MaxEnvironments is how many environments each tenant may have on the platform's own cluster. Default: only spec.quota.maxEnvironments
	// of the Tenant applies.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxEnvironments *int32 `json:"maxEnvironments,omitempty"`

	// Exposure specifies how environments on the platform's own cluster are exposed. Default: they are not exposed.
	// +optional
	Exposure *Exposure `json:"exposure,omitempty"`
}

// ProviderConfigStatus is the status of a ProviderConfig.
type ProviderConfigStatus struct {
	xpv2.ProviderConfigStatus `json:",inline"`

	// Report is the last daily report and its outcome.
	// +optional
	Report *ReportStatus `json:"report,omitempty"`
}

// A ProviderConfig configures provider-runtime for the managed resources in its namespace that reference it.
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
