package v1alpha1

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Placement requests a cluster and a size from admission, and records the decision: the grant, and the reason if the current request was
// rejected. It is the first resource of an environment to be created, and the last to be deleted.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status",priority=1
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".status.atProvider.grant.context"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".status.atProvider.grant.version"
// +kubebuilder:printcolumn:name="REFUSED",type="string",JSONPath=".status.atProvider.refusal.reason"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Placement struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   PlacementSpec   `json:"spec"`
	Status PlacementStatus `json:"status,omitempty"`
}

// PlacementSpec is the desired state of a Placement.
type PlacementSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the request that is derived from the Environment's spec.
	ForProvider PlacementParameters `json:"forProvider"`
}

// PlacementParameters contains the request of the environment's claim.
type PlacementParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim references the Environment that the Placement belongs to.
	Claim ClaimReference `json:"claim"`
	// Request to decide on.
	Request Request `json:"request"`
	// FromBackup is true if the Environment had spec.from before it was placed.
	// +optional
	FromBackup bool `json:"fromBackup,omitempty"`
	// StartEmpty is the value that the Environment's annotation steading.dev/start-empty had before it was placed.
	// +optional
	StartEmpty string `json:"startEmpty,omitempty"`
}

// A Request is the part of an environment's spec that admission decides on.
type Request struct {
	// Type of the environment.
	Type steading.EnvironmentType `json:"type"`
	// Version of the runtime. If it is empty, the environment is only a record: it is counted, but not deployed.
	// +optional
	Version string `json:"version,omitempty"`
	// Stopped is true if the Environment requests a stop. A stopped environment counts in full against the quota, unless the Tenant's
	// spec.environments.whileStopped is GiveBack.
	// +optional
	Stopped bool `json:"stopped,omitempty"`
	// Context is the name of the requested context. If it is empty, admission chooses one.
	// +optional
	Context string `json:"context,omitempty"`
	// Size is the requested size. Default: the tenant's quota.perEnvironment.
	// +optional
	Size *steading.Resources `json:"size,omitempty"`
	// Class is the name of the requested class. Default: the tenant's default class, if it has one.
	// +optional
	Class string `json:"class,omitempty"`
	// Docker requests the docker sidecar.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// Builder requests a builder. Admission takes its image, size, class and idle period from the operator's settings.
	// +optional
	Builder bool `json:"builder,omitempty"`
	// Components to deploy alongside the runtime. A Ledger entry omits this field, because its grant already lists the components.
	// +optional
	// +listType=map
	// +listMapKey=name
	Components []ComponentRequest `json:"components,omitempty"`
	// Workspace contains the requested runtime and repository. Absent if the Environment has neither spec.runtime nor spec.repository. A
	// Ledger entry omits this field.
	// +optional
	Workspace *WorkspaceRequest `json:"workspace,omitempty"`
	// Schedule is the Environment's schedule. A Ledger entry omits this field. It is validated only on the Environment, because the
	// validation rules would be too costly to run for each entry of a Ledger.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Schedule *ScheduleRequest `json:"schedule,omitempty"`
	// ClusterOnly names additional settings of the Environment that a machine does not support. It is empty if the environment cannot be
	// placed on a machine anyway.
	// +optional
	// +listType=atomic
	ClusterOnly []string `json:"clusterOnly,omitempty"`
	// DryRun evaluates the request without granting it. The result is in status.atProvider.plan.
	// +optional
	DryRun bool `json:"dryRun,omitempty"`
	// PlanFor names the environment of the same tenant for which a dry run is evaluated. Default: the Placement's own environment.
	// +optional
	PlanFor string `json:"planFor,omitempty"`
	// PlanMove evaluates a dry run as a move: the environment in planFor is deleted, and is created again on the requested context.
	// +optional
	PlanMove bool `json:"planMove,omitempty"`
	// RetainedVolumes lists the sizes in bytes of the volumes that use the environment's storage without being requested. Only a dry run
	// has this field.
	// +optional
	// +listType=atomic
	RetainedVolumes []int64 `json:"retainedVolumes,omitempty"`
	// Person is the user whose personal limit the environment counts toward. Absent if it counts toward no user's limit.
	// +optional
	Person string `json:"person,omitempty"`
}

// A ComponentRequest is the part of a component's spec that admission decides on.
type ComponentRequest struct {
	// Name of the component.
	Name string `json:"name"`
	// Chart is the name of the Helm chart.
	Chart string `json:"chart"`
	// Version of the chart.
	Version string `json:"version"`
	// Values are the Helm values set in the Environment. The resources that the chart needs may depend on them.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Values *apiextensionsv1.JSON `json:"values,omitempty"`
	// MoreValues is true if Secrets or ConfigMaps contain additional values. Admission does not read them, so resources that the chart
	// needs because of those values are not counted.
	// +optional
	MoreValues bool `json:"moreValues,omitempty"`
}

// CanonicalValues returns the values as canonical JSON, regardless of their original formatting. It returns {} if there are none.
func (r ComponentRequest) CanonicalValues() string {
	values := map[string]any{}
	if r.Values != nil {
		// Ignore the error: the API server accepts only JSON objects in this field.
		_ = json.Unmarshal(r.Values.Raw, &values)
	}
	raw, err := json.Marshal(values)
	if err != nil || values == nil {
		return "{}"
	}
	return string(raw)
}

// GrantedBy reports whether a grant satisfies the request.
func (r ComponentRequest) GrantedBy(g GrantedComponent) bool {
	return r.pinnedBy(g) && g.Values == r.valuesDigest()
}

// pinnedBy reports whether a grant is for the same version of the same chart.
func (r ComponentRequest) pinnedBy(g GrantedComponent) bool {
	return r.Name == g.Name && r.Chart == g.ChartName && r.Version == g.Chart.Version
}

// Pin returns the chart that g has pinned if g is for the same component, chart and version, even if its values differ. Otherwise it
// returns nil.
func (r ComponentRequest) Pin(g *GrantedComponent) *Chart {
	if g == nil || !r.pinnedBy(*g) {
		return nil
	}
	return &g.Chart
}

// Granted returns the grant for the request, with its chart pinned.
func (r ComponentRequest) Granted(c Chart) GrantedComponent {
	return GrantedComponent{Name: r.Name, ChartName: r.Chart, Values: r.valuesDigest(), Chart: c}
}

func (r ComponentRequest) valuesDigest() string {
	sum := sha256.Sum256([]byte(r.CanonicalValues()))
	return hex.EncodeToString(sum[:16])
}

// PlacementStatus is the observed state of a Placement.
type PlacementStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is admission's decision.
	// +optional
	AtProvider PlacementObservation `json:"atProvider,omitempty"`
}

// PlacementObservation is admission's decision.
type PlacementObservation struct {
	// DecidedGeneration is the metadata.generation of the Placement that admission last evaluated.
	// +optional
	DecidedGeneration int64 `json:"decidedGeneration,omitempty"`
	// Grant is the grant in effect. A refusal does not change it.
	// +optional
	Grant *Grant `json:"grant,omitempty"`
	// Refusal explains why the current request was rejected. Absent if the whole request was granted.
	// +optional
	Refusal *Refusal `json:"refusal,omitempty"`
	// Plan lists, for a dry run, the actions that would be taken, in order.
	// +optional
	// +listType=atomic
	Plan []string `json:"plan,omitempty"`
	// PlanVerdict reports, for a dry run, whether the request would be granted.
	// +optional
	PlanVerdict *steading.PlanVerdict `json:"planVerdict,omitempty"`
	// Tenant contains the tenant's settings that the environment's other resources need.
	// +optional
	Tenant *TenantSettings `json:"tenant,omitempty"`
	// Schedule reports whether the environment may run now. Absent if it may always run.
	// +optional
	Schedule *steading.ScheduleStatus `json:"schedule,omitempty"`
	// Deployed is the last deployment that became ready on a machine and whose usage events are recorded. Its revision is the Workload's
	// generation.
	// +optional
	Deployed *Deployed `json:"deployed,omitempty"`
	// Exposure contains the DNS zone and the ingress settings of the granted context. Absent if the context has no ingress or no zone.
	// +optional
	Exposure *Exposure `json:"exposure,omitempty"`
	// Outage is set while the platform cannot reach the granted context.
	// +optional
	Outage *steading.ContextOutage `json:"outage,omitempty"`
	// Certificates is true if the platform issues TLS certificates for the hostnames on the granted context.
	// +optional
	Certificates bool `json:"certificates,omitempty"`
	// MCPURL is the URL at which coding agents work in the environment. Absent if the login service does not serve MCP.
	// +optional
	MCPURL string `json:"mcpURL,omitempty"`
	// PlacedAt is when a context was granted.
	// +optional
	PlacedAt *metav1.Time `json:"placedAt,omitempty"`
	// FirstDeployedAt is when the environment first became ready on its machine.
	// +optional
	FirstDeployedAt *metav1.Time `json:"firstDeployedAt,omitempty"`
}

// A Grant lists the resources and settings that an environment may use. Each field keeps its value until another value is granted; a grant
// is never revoked.
type Grant struct {
	// Context to run on, or "platform". Empty for an environment that is only a record, and is not deployed.
	// +optional
	Context string `json:"context,omitempty"`
	// Reason why the context was chosen.
	// +optional
	Reason steading.PlacementReason `json:"reason,omitempty"`
	// Caps are the granted resource limits. Absent for an environment that is only a record, and is not deployed.
	// +optional
	Caps *steading.Resources `json:"caps,omitempty"`
	// Version of the runtime.
	// +optional
	Version string `json:"version,omitempty"`
	// Class that was granted. Absent if the environment has no class.
	// +optional
	Class *GrantedClass `json:"class,omitempty"`
	// Docker is true if the docker sidecar was granted.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// Builder that was granted. Absent if the environment is not a builder.
	// +optional
	Builder *GrantedBuilder `json:"builder,omitempty"`
	// Chart to deploy.
	// +optional
	Chart *Chart `json:"chart,omitempty"`
	// Image to run on a machine, in place of a chart.
	// +optional
	Image *steading.ChosenImage `json:"image,omitempty"`
	// Components to deploy alongside the runtime.
	// +optional
	// +listType=map
	// +listMapKey=name
	Components []GrantedComponent `json:"components,omitempty"`
	// Workspace that was granted. If it is absent, the runtime uses its chart's defaults.
	// +optional
	Workspace *GrantedWorkspace `json:"workspace,omitempty"`
	// GivenBack is true if the environment's CPU, memory and extended resources are released for others to use. The environment stays
	// stopped while they are released.
	// +optional
	GivenBack bool `json:"givenBack,omitempty"`
}

// OnMachine reports whether the grant is for a machine. It is false for nil.
func (g *Grant) OnMachine() bool { return g != nil && g.Image != nil }

// Component returns the granted component with the given name, or nil.
func (g *Grant) Component(name string) *GrantedComponent {
	if g == nil {
		return nil
	}
	for i := range g.Components {
		if g.Components[i].Name == name {
			return &g.Components[i]
		}
	}
	return nil
}

// A GrantedComponent is a component that was admitted.
type GrantedComponent struct {
	// Name of the component.
	Name string `json:"name"`
	// ChartName is the chart's name in the claim.
	ChartName string `json:"chartName"`
	// Values is a digest of the Helm values that were admitted. If the values change, the component has to be admitted again.
	Values string `json:"values"`
	// Chart to deploy.
	Chart Chart `json:"chart"`
	// DefaultMemory is the memory limit for containers of the component's Deployments and StatefulSets that set none. Absent: the
	// namespace's default.
	// +optional
	DefaultMemory *resource.Quantity `json:"defaultMemory,omitempty"`
}

// A Chart identifies a Helm chart in an OCI registry, pinned to a digest.
type Chart struct {
	// Repository without scheme and tag: ghcr.io/steading-dev/charts/runtime.
	Repository string `json:"repository"`
	// Version of the chart.
	Version string `json:"version"`
	// Digest of the chart's manifest: sha256:...
	Digest string `json:"digest"`
}

// A Refusal explains why a request was not granted.
type Refusal struct {
	// Reason is one of the reasons of the Admitted and Placed conditions.
	Reason string `json:"reason"`
	// Message states the relevant amounts and the remedy.
	Message string `json:"message"`
	// Placing is true if the request failed because no context was available, rather than because of the quota.
	// +optional
	Placing bool `json:"placing,omitempty"`
	// Temporary is true if the request will fit into the quota once other environments run with their lowered sizes.
	// +optional
	Temporary bool `json:"temporary,omitempty"`
}

// TenantSettings are the tenant's settings that an environment's other parts need.
type TenantSettings struct {
	// Owners of the tenant.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Owners []steading.Subject `json:"owners,omitempty"`
	// Team lists the tenant's members and viewers.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Team []steading.Subject `json:"team,omitempty"`
	// Registry of the tenant's images.
	// +optional
	Registry *steading.Registry `json:"registry,omitempty"`
	// Operations is true for the platform's own tenant.
	// +optional
	Operations bool `json:"operations,omitempty"`
	// WhileStopped is the tenant's policy for stopped environments.
	// +optional
	WhileStopped steading.StoppedPolicy `json:"whileStopped,omitempty"`
	// AllowedImages are the registries, paths and repositories of the images that the tenant may run, the platform's own included.
	// +optional
	// +listType=atomic
	AllowedImages []string `json:"allowedImages,omitempty"`
	// AllowedImagesFor specifies the pods to which allowedImages applies.
	// +optional
	AllowedImagesFor ImageScope `json:"allowedImagesFor,omitempty"`
	// Reserved lists the settings that the tenant's environments without a class may not use. Absent if nothing is reserved.
	// +optional
	Reserved *Reserved `json:"reserved,omitempty"`
	// Expose is the tenant's policy for the URLs of its environments.
	// +optional
	Expose *steading.ExposePolicy `json:"expose,omitempty"`
	// UpdateWindow is the tenant's default window for updates.
	// +optional
	UpdateWindow *steading.Window `json:"updateWindow,omitempty"`
	// Network is the tenant's default and limit for the networks of its environments.
	// +optional
	Network *steading.TenantNetwork `json:"network,omitempty"`
	// KeepDeleted is how long the backup that is taken before a deletion is retained. If it is absent, no such backup is taken.
	// +optional
	KeepDeleted steading.Period `json:"keepDeleted,omitempty"`
	// DefaultBackupsSkipped is the reason why the platform's default backups skip the environment.
	// +optional
	DefaultBackupsSkipped steading.BackupSkipReason `json:"defaultBackupsSkipped,omitempty"`
}

// PlacementList is a list of placements.
//
// +kubebuilder:object:root=true
type PlacementList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Placement `json:"items"`
}

func init() { SchemeBuilder.Register(&Placement{}, &PlacementList{}) }
