package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Boundary is an environment's namespace on its cluster, with the objects that confine it: quota, limits, network policies, the owners'
// permissions and the deployer's ServiceAccount. Deleting the Boundary deletes the namespace and waits until it is gone.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,runtime}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="CONTEXT",type="string",JSONPath=".spec.forProvider.context"
// +kubebuilder:printcolumn:name="NAMESPACE",type="string",JSONPath=".spec.forProvider.namespace"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Boundary struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   BoundarySpec   `json:"spec"`
	Status BoundaryStatus `json:"status,omitempty"`
}

// BoundarySpec is the desired state of a Boundary.
type BoundarySpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state, taken from the grant.
	ForProvider BoundaryParameters `json:"forProvider"`
}

// BoundaryParameters is the desired state of a namespace, taken from the grant.
type BoundaryParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim references the Environment that the Boundary belongs to.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster contains the namespace, or "platform".
	Context string `json:"context"`
	// Namespace to create, <tenant>-<environment>.
	Namespace string `json:"namespace"`
	// Caps are the resource limits of the namespace.
	Caps steading.Resources `json:"caps"`
	// Pods is the maximum number of pods in the namespace. It is set only if the services need more pods than caps allows. Default: 10 per
	// CPU, and at least 20.
	// +optional
	Pods int64 `json:"pods,omitempty"`
	// Owners are the subjects that may read objects and logs, exec and port-forward in the namespace.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Owners []steading.Subject `json:"owners,omitempty"`
	// Docker is true if the privileged docker sidecar may run. The namespace's Pod Security level depends on it.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// Builder is true if a builder's pod may run. That pod runs without seccomp and AppArmor, so the namespace's Pod Security level depends
	// on this field.
	// +optional
	Builder bool `json:"builder,omitempty"`
	// Class that every pod and volume in the namespace must conform to. Absent if the environment has no class.
	// +optional
	Class *GrantedClass `json:"class,omitempty"`
	// Reserved lists the taints, RuntimeClasses and resources that the namespace's workloads may not use. Absent if nothing is reserved, or
	// if the namespace has a class.
	// +optional
	Reserved *Reserved `json:"reserved,omitempty"`
	// AllowedImages are the registries, paths and repositories of the images that pods may run. Absent: any image.
	// +optional
	// +listType=atomic
	AllowedImages []string `json:"allowedImages,omitempty"`
	// Network restricts the destinations that pods can connect to. Absent: all destinations except the metadata services of clouds.
	// +optional
	Network *steading.Network `json:"network,omitempty"`
	// Proxy contains further settings of the egress proxy. It applies only if network.egress is set.
	// +optional
	Proxy *ProxyParameters `json:"proxy,omitempty"`
	// BehindLogin is true if only the gate (the auth proxy) may connect to the namespace's pods. Admission then rejects other ways of
	// exposing the pods.
	// +optional
	BehindLogin bool `json:"behindLogin,omitempty"`
	// PullSecretRef names the Secret in steading-system to copy for image pulls.
	// +optional
	PullSecretRef *steading.LocalSecretReference `json:"pullSecretRef,omitempty"`
	// Purge lists the UIDs of retained volumes to delete.
	// +optional
	// +listType=atomic
	Purge []string `json:"purge,omitempty"`
}

// Lower and upper bounds of a container's default limits, in millicores and bytes.
const (
	leastDefaultCPU, mostDefaultCPU       = 100, 500
	leastDefaultMemory, mostDefaultMemory = 128 << 20, 512 << 20
)

// DefaultLimits returns the CPU and memory limits of a container that sets none, in a namespace with these caps: 1/16 of the CPU, between
// 100m and 500m, and 1/32 of the memory, between 128Mi and 512Mi. The limits are far below the caps, so that several such containers fit.
func DefaultLimits(caps steading.Resources) (cpu, memory resource.Quantity) {
	m := min(max(caps.Memory.Value()/32, leastDefaultMemory), mostDefaultMemory)
	return *resource.NewMilliQuantity(min(max(caps.CPU.MilliValue()/16, leastDefaultCPU), mostDefaultCPU), resource.DecimalSI),
		*resource.NewQuantity(m-m%(1<<20), resource.BinarySI)
}

// LimitsOf returns the limits for a container that has these requests and sets no limits: 500m and 512Mi, or the request if that is higher.
// A limit is zero if the request is at most 100m or 128Mi, because the default limit of any namespace is then sufficient.
//
// The limits do not depend on the namespace's caps. If they did, a change of the caps would have to update deployed objects, and the pod
// template of a Job is immutable.
func LimitsOf(requests steading.Resources) steading.Resources {
	var limits steading.Resources
	if cpu := requests.CPU.MilliValue(); cpu > leastDefaultCPU {
		limits.CPU = *resource.NewMilliQuantity(max(cpu, mostDefaultCPU), resource.DecimalSI)
	}
	if memory := requests.Memory.Value(); memory > leastDefaultMemory {
		limits.Memory = *resource.NewQuantity(max(memory, mostDefaultMemory), resource.BinarySI)
	}
	return limits
}

// LeastLimits returns the minimum CPU and memory limits of a container. A minimum is needed because a node treats a limit of zero as
// unlimited, while a quota counts it as nothing.
func LeastLimits() steading.Resources {
	return *steading.MustResources("1m", "4Mi", "0")
}

// PodCPU is the amount of a namespace's CPU, in millicores, that entitles it to one pod.
const PodCPU = 100

// MostPods returns the maximum number of pods that may run at the same time in a namespace with these caps: 10 per CPU, and at least 20.
func MostPods(caps steading.Resources) int64 {
	return max(caps.CPU.MilliValue()/PodCPU, 20)
}

// BoundaryStatus is the observed state of a Boundary.
type BoundaryStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider BoundaryObservation `json:"atProvider,omitempty"`
	// Roster lists who had access to the environment at the last reconcile.
	// +optional
	Roster *Roster `json:"roster,omitempty"`
	// Revocation is the revocation in progress after a user has lost access. Absent if there is none.
	// +optional
	Revocation *Revocation `json:"revocation,omitempty"`
	// Sidecars describes the containers that the cluster adds to each pod of the namespace. The quota allows for them in addition to the
	// caps. Absent if none were observed.
	// +optional
	Sidecars *Sidecars `json:"sidecars,omitempty"`
}

// Sidecars are containers that a cluster injects into pods, as a service mesh does.
type Sidecars struct {
	// Containers lists the names of the injected containers. Absent until the quota has had room for a pod that includes them.
	// +optional
	// +listType=atomic
	Containers []string `json:"containers,omitempty"`
	// CPU is the amount that the injected containers add to a pod's CPU limit.
	CPU resource.Quantity `json:"cpu"`
	// Memory is the amount that the injected containers add to a pod's memory limit.
	Memory resource.Quantity `json:"memory"`
}

// BoundaryObservation is the observed state of a Boundary.
type BoundaryObservation struct {
	// Namespace that was created.
	// +optional
	Namespace string `json:"namespace,omitempty"`
	// Quota is the status of the namespace's ResourceQuota once the cluster enforces the caps. Absent until then.
	// +optional
	Quota *CountedQuota `json:"quota,omitempty"`
	// Blockers lists what blocks the deletion: the namespace's conditions verbatim, and at most three objects with their finalizers.
	// +optional
	// +listType=atomic
	Blockers []string `json:"blockers,omitempty"`
	// KeptVolumes are the volumes that are retained after a change or the removal of a chart.
	// +optional
	// +listType=atomic
	KeptVolumes []steading.KeptVolume `json:"keptVolumes,omitempty"`
	// Proxy is the state of the egress proxy. Absent if the environment has no allowlist of hosts.
	// +optional
	Proxy *ProxyObservation `json:"proxy,omitempty"`
	// FirstReadyAt is when the namespace was first ready.
	// +optional
	FirstReadyAt *metav1.Time `json:"firstReadyAt,omitempty"`
}

// A CountedQuota is a quota that the cluster enforces, so that it admits no new objects that would exceed it.
type CountedQuota struct {
	// Generation of the Boundary whose caps are enforced.
	Generation int64 `json:"generation"`
	// InUse is the usage of each resource that exceeds its cap, which can happen after a cap is lowered. Resources within their caps are
	// shown as zero. Absent if no resource exceeds its cap.
	// +optional
	InUse *steading.Resources `json:"inUse,omitempty"`
}

// BoundaryList is a list of boundaries.
//
// +kubebuilder:object:root=true
type BoundaryList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Boundary `json:"items"`
}

func init() { SchemeBuilder.Register(&Boundary{}, &BoundaryList{}) }
