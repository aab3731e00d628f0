package v1alpha1

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An EngineGroup places Workloads on the EngineNodes that list it in spec.forProvider.groups. Deleting the group waits until those
// Workloads no longer exist.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,engine}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="TENANT",type="string",JSONPath=".spec.forProvider.openTo.tenant"
// +kubebuilder:printcolumn:name="NODES",type="integer",JSONPath=".status.atProvider.nodes"
// +kubebuilder:printcolumn:name="WORKLOADS",type="integer",JSONPath=".status.atProvider.usage.workloads"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type EngineGroup struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   EngineGroupSpec   `json:"spec"`
	Status EngineGroupStatus `json:"status,omitempty"`
}

// EngineGroupSpec is the desired state.
type EngineGroupSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	ForProvider EngineGroupParameters `json:"forProvider"`
}

// EngineGroupStatus is the observed state.
type EngineGroupStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider EngineGroupObservation `json:"atProvider,omitempty"`
}

// EngineGroupParameters specify who may use a group, and how.
type EngineGroupParameters struct {
	// OpenTo lets one tenant's CI runners use the group's firewalled nodes. Removing the field does not affect workloads that are already
	// placed.
	// +optional
	OpenTo *Opening `json:"openTo,omitempty"`
	// CPUPercent is the percentage of a node's CPUs that the limits of its workloads may add up to. More than 100 overcommits.
	// +optional
	// +kubebuilder:default=100
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	CPUPercent int32 `json:"cpuPercent,omitempty"`
	// MemoryPercent is the percentage of a node's memory that the limits of its workloads may add up to. More than 100 overcommits.
	// +optional
	// +kubebuilder:default=100
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	MemoryPercent int32 `json:"memoryPercent,omitempty"`
	// Images are pulled in advance on each node, and are never pruned.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	Images []string `json:"images,omitempty"`
	// PruneImagesAfterSeconds removes an image from the nodes when no container has used it for this many seconds. Images in
	// spec.forProvider.images are exempt. Default: never.
	// +optional
	// +kubebuilder:validation:Minimum=1
	PruneImagesAfterSeconds int32 `json:"pruneImagesAfterSeconds,omitempty"`
}

// An Opening names the tenant and the namespaces whose Workloads may use an EngineGroup.
type Opening struct {
	// Tenant is the name of the tenant.
	// +kubebuilder:validation:MinLength=1
	Tenant string `json:"tenant"`
	// Namespaces are the jobNamespaces of the tenant's RunnerPools.
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	Namespaces []string `json:"namespaces"`
}

// Admits reports whether a tenant's Workloads in a namespace may use the group. It returns false if o is nil.
func (o *Opening) Admits(tenant, namespace string) bool {
	return o != nil && o.Tenant == tenant && slices.Contains(o.Namespaces, namespace)
}

// EngineGroupObservation contains the totals of a group's nodes.
type EngineGroupObservation struct {
	// Nodes is the number of nodes that accept workloads.
	// +optional
	Nodes int32 `json:"nodes,omitempty"`
	// Capacity is the total CPU and memory of the nodes that accept workloads, scaled by cpuPercent and memoryPercent.
	// +optional
	Capacity *Resources `json:"capacity,omitempty"`
	// Usage is the total of the resources granted to workloads on the nodes that accept workloads.
	// +optional
	Usage *Usage `json:"usage,omitempty"`
}

// EngineGroupList is a list of EngineGroups.
//
// +kubebuilder:object:root=true
type EngineGroupList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []EngineGroup `json:"items"`
}

func init() { SchemeBuilder.Register(&EngineGroup{}, &EngineGroupList{}) }
