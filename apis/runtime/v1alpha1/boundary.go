package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Boundary is an environment's namespace on its cluster, with what confines it: quota, limits, network policies, the
// owners' rights and the account that deploys into it. Deleting it deletes the namespace and waits until it is gone.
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

	// ForProvider is what the grant says.
	ForProvider BoundaryParameters `json:"forProvider"`
}

// BoundaryParameters is what the grant says.
type BoundaryParameters struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// Claim that the Boundary serves.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster it is on, or "platform".
	Context string `json:"context"`
	// Namespace to make, <tenant>-<environment>.
	Namespace string `json:"namespace"`
	// Caps of the namespace.
	Caps steading.Resources `json:"caps"`
	// Owners that may read, see logs, exec and port-forward.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Owners []steading.Subject `json:"owners,omitempty"`
	// Docker is whether the privileged docker sidecar may run. The namespace's Pod Security level depends on it.
	// +optional
	Docker bool `json:"docker,omitempty"`
	// Builder is whether a builder's pod may run, which has neither seccomp nor AppArmor. The Pod Security level depends on it too.
	// +optional
	Builder bool `json:"builder,omitempty"`
	// Class that every pod and volume has to keep to. Absent: none.
	// +optional
	Class *GrantedClass `json:"class,omitempty"`
	// Reserved is closed to the namespace's workloads. Absent: nothing is, or the class decides.
	// +optional
	Reserved *Reserved `json:"reserved,omitempty"`
	// AllowedImages are the registries, paths and repositories of the images that pods may run. Absent: any image.
	// +optional
	// +listType=atomic
	AllowedImages []string `json:"allowedImages,omitempty"`
	// Network narrows what pods can connect to. Absent: everything but the metadata services of clouds.
	// +optional
	Network *steading.Network `json:"network,omitempty"`
	// BehindLogin is whether only the gate may reach the namespace's pods. Admission then refuses other ways in.
	// +optional
	BehindLogin bool `json:"behindLogin,omitempty"`
	// PullSecretRef names the Secret in steading-system to copy for image pulls.
	// +optional
	PullSecretRef *steading.LocalSecretReference `json:"pullSecretRef,omitempty"`
	// Purge has the UIDs of kept volumes to delete.
	// +optional
	// +listType=atomic
	Purge []string `json:"purge,omitempty"`
}

// Bounds of the default limits: thousandths of a CPU, and bytes.
const (
	leastDefaultCPU, mostDefaultCPU       = 100, 500
	leastDefaultMemory, mostDefaultMemory = 128 << 20, 512 << 20
)

// DefaultLimits are the CPU and memory that a container without limits of its own is limited to in a namespace with these
// caps: a sixteenth of the CPU, from 100m to 500m, and a thirty-second of the memory, from 128Mi to 512Mi. That is far below
// the caps, so that several of them fit.
func DefaultLimits(caps steading.Resources) (cpu, memory resource.Quantity) {
	m := min(max(caps.Memory.Value()/32, leastDefaultMemory), mostDefaultMemory)
	return *resource.NewMilliQuantity(min(max(caps.CPU.MilliValue()/16, leastDefaultCPU), mostDefaultCPU), resource.DecimalSI),
		*resource.NewQuantity(m-m%(1<<20), resource.BinarySI)
}

// LimitsOf a container that requests this and names no limits: 500m and 512Mi, or what it requests if that is more. Zero, where it
// requests no more than 100m or 128Mi: the default limit of any namespace is enough for that. They do not depend on the caps: what is
// deployed would have to change with those, and the pods of a Job cannot.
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

// LeastLimits are the CPU and memory that a container is limited to at least. A limit of zero is none to a node, and counts for
// nothing in a quota.
func LeastLimits() steading.Resources {
	return *steading.MustResources("1m", "4Mi", "0")
}

// PodCPU is for how much of a namespace's CPU, in thousandths, it may run a pod.
const PodCPU = 100

// MostPods are how many pods may run at the same time in a namespace with these caps: 10 for each CPU, and at least 20.
func MostPods(caps steading.Resources) int64 {
	return max(caps.CPU.MilliValue()/PodCPU, 20)
}

// BoundaryStatus is the observed state of a Boundary.
type BoundaryStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider BoundaryObservation `json:"atProvider,omitempty"`
	// Roster says who could enter the environment when the provider last looked.
	// +optional
	Roster *Roster `json:"roster,omitempty"`
	// Revocation is under way after somebody has lost access. Absent: none is.
	// +optional
	Revocation *Revocation `json:"revocation,omitempty"`
	// Sidecars are what the cluster adds to each pod of the namespace. The quota has room for them beyond the caps. Absent: none was seen.
	// +optional
	Sidecars *Sidecars `json:"sidecars,omitempty"`
}

// Sidecars are containers that a cluster injects into pods, as a service mesh does.
type Sidecars struct {
	// Containers by name. Absent until the quota has had room for a pod with them.
	// +optional
	// +listType=atomic
	Containers []string `json:"containers,omitempty"`
	// CPU that they add to a pod's limits.
	CPU resource.Quantity `json:"cpu"`
	// Memory that they add to a pod's limits.
	Memory resource.Quantity `json:"memory"`
}

// BoundaryObservation is what was seen of a Boundary.
type BoundaryObservation struct {
	// Namespace that was made.
	// +optional
	Namespace string `json:"namespace,omitempty"`
	// Quota is what the cluster reported once it enforced the caps. Absent until then.
	// +optional
	Quota *CountedQuota `json:"quota,omitempty"`
	// Blockers say what holds up deletion: the namespace's conditions verbatim, and at most three objects with their
	// finalizers.
	// +optional
	// +listType=atomic
	Blockers []string `json:"blockers,omitempty"`
	// KeptVolumes are those that removed components have left.
	// +optional
	// +listType=atomic
	KeptVolumes []steading.KeptVolume `json:"keptVolumes,omitempty"`
	// FirstReadyAt is when the namespace was first ready.
	// +optional
	FirstReadyAt *metav1.Time `json:"firstReadyAt,omitempty"`
}

// A CountedQuota is a quota that the cluster enforces: it admits nothing more that does not fit.
type CountedQuota struct {
	// Generation of the Boundary whose caps are enforced.
	Generation int64 `json:"generation"`
	// InUse is the usage of each resource that exceeds its cap, as after a cap was lowered, and zero for the others. Absent:
	// no resource exceeds its cap.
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
