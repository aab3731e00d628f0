package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// A UsageDay records the resources that a tenant's environments and runners reserved and used on one UTC day. provider-runtime derives it
// from usage events and samples, and maintains a copy in the tenant's namespace. A day without events or samples has no object, and the
// previous reservations continue.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced
// +kubebuilder:printcolumn:name="TENANT",type="string",JSONPath=".spec.tenant"
// +kubebuilder:printcolumn:name="START",type="string",JSONPath=".spec.start"
type UsageDay struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the day's record.
	Spec UsageDaySpec `json:"spec"`
}

// UsageDaySpec is the record of a day.
type UsageDaySpec struct {
	// Tenant is the name of the tenant.
	Tenant string `json:"tenant"`
	// TenantUID is the UID of the Tenant. It is empty for a tenant that was deleted before events included the UID.
	// +optional
	TenantUID types.UID `json:"tenantUID,omitempty"`
	// TenantCreated is when the Tenant was created, if that is known.
	// +optional
	TenantCreated *metav1.Time `json:"tenantCreated,omitempty"`
	// Start of the day.
	Start metav1.Time `json:"start"`
	// Reservations lists the distinct reservations that occur on this day. The entries of environments refer to them by position, starting
	// at 1.
	// +optional
	// +listType=atomic
	Reservations []Reservation `json:"reservations,omitempty"`
	// Environments that existed on this day.
	// +optional
	// +listType=atomic
	Environments []EnvironmentDay `json:"environments,omitempty"`
	// Pools whose runners ran on this day.
	// +optional
	// +listType=atomic
	Pools []PoolDay `json:"pools,omitempty"`
}

// A PoolDay holds one runner pool's usage on one day.
type PoolDay struct {
	// Name of the pool.
	Name string `json:"name"`
	// UID of its composite.
	UID types.UID `json:"uid"`
	// Seconds is the total run time of the pool's runners in each 15-minute interval, from midnight to the last interval in which a runner
	// ran.
	// +kubebuilder:validation:MaxItems=96
	// +listType=atomic
	Seconds []int64 `json:"seconds"`
	// Counted names the runners that are already included in seconds and whose UsageSample still exists. It prevents a runner from being
	// counted twice.
	// +optional
	// +listType=atomic
	Counted []string `json:"counted,omitempty"`
}

// A Reservation is the set of resources that an environment reserves during a period.
type Reservation struct {
	// Stopped is true if the environment is stopped meanwhile.
	// +optional
	Stopped bool `json:"stopped,omitempty"`
	// MilliCPU is the CPU, in thousandths of a core.
	// +optional
	MilliCPU int64 `json:"milliCPU,omitempty"`
	// Memory in bytes.
	// +optional
	Memory int64 `json:"memory,omitempty"`
	// Storage in bytes.
	// +optional
	Storage int64 `json:"storage,omitempty"`
	// ExtendedResources by name, such as nvidia.com/gpu.
	// +optional
	ExtendedResources map[string]int64 `json:"extendedResources,omitempty"`
}

// An EnvironmentDay holds one environment's reservations and usage on one day.
type EnvironmentDay struct {
	// Name of the environment.
	Name string `json:"name"`
	// UID of its composite.
	UID types.UID `json:"uid"`
	// Context on which the environment ran.
	// +optional
	Context string `json:"context,omitempty"`
	// Person is the user to whom the environment belonged at its last event. Absent if it belonged to no individual user.
	// +optional
	Person string `json:"person,omitempty"`
	// Held is the environment's reservation at the start of the day, as a position in spec.reservations, starting at 1. Absent if the
	// environment did not exist then.
	// +optional
	Held int `json:"held,omitempty"`
	// Changes during the day, in order.
	// +optional
	// +listType=atomic
	Changes []ReservationChange `json:"changes,omitempty"`
	// Used sums the day's samples. Absent: there were none.
	// +optional
	Used *SampledUse `json:"used,omitempty"`
}

// A ReservationChange records when an environment's reservation changed, and the new reservation.
type ReservationChange struct {
	// Second is the time of the change, in seconds since the start of the day.
	Second int64 `json:"second"`
	// Holds is the new reservation, as a position in spec.reservations, starting at 1. Absent if the environment no longer exists.
	// +optional
	Holds int `json:"holds,omitempty"`
}

// SampledUse sums the samples of an environment.
type SampledUse struct {
	// Quarters is a bitmap with one bit for each 15-minute interval of the day. A bit is set if the interval has a sample. The lowest bit
	// of the first byte is the interval that begins at midnight.
	Quarters []byte `json:"quarters"`
	// Sum of the samples.
	Sum Use `json:"sum"`
	// Peak has the highest CPU and the highest memory of the samples.
	Peak Use `json:"peak"`
}

// Use is the actual CPU and memory usage.
type Use struct {
	// MilliCPU is the CPU, in thousandths of a core.
	// +kubebuilder:validation:Minimum=0
	MilliCPU int64 `json:"milliCPU"`
	// Memory is the working set, in bytes.
	// +kubebuilder:validation:Minimum=0
	Memory int64 `json:"memory"`
}

// UsageDayList is a list of usage days.
//
// +kubebuilder:object:root=true
type UsageDayList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []UsageDay `json:"items"`
}

func init() { SchemeBuilder.Register(&UsageDay{}, &UsageDayList{}) }
