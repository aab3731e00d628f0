package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An Inventory lists the data in an environment.
type Inventory struct {
	// Stores that can be copied.
	// +listType=atomic
	// +optional
	Stores []FoundStore `json:"stores,omitempty"`
	// NotIncluded lists the data that cannot be copied.
	// +listType=atomic
	// +optional
	NotIncluded []Omission `json:"notIncluded,omitempty"`
	// Workloads are the environment's Deployments and StatefulSets.
	// +listType=atomic
	// +optional
	Workloads []FoundWorkload `json:"workloads,omitempty"`
	// Hooks that the claim declares, by name.
	// +listType=atomic
	// +optional
	Hooks []FoundHooks `json:"hooks,omitempty"`
	// ImageVolumes lists the VOLUMEs of the services' images that are stored on the home volume.
	// +listType=atomic
	// +optional
	ImageVolumes []ImageVolume `json:"imageVolumes,omitempty"`
	// UnfinishedRestore is set if an earlier restore has left the data partially restored.
	// +optional
	UnfinishedRestore *UnfinishedRestore `json:"unfinishedRestore,omitempty"`
	// Running contains the parameters that each Release last worked with, or else its current parameters, as JSON.
	// +listType=atomic
	// +optional
	Running []ReleaseSnapshot `json:"running,omitempty"`
	// Power is the environment's power state when the inventory was taken.
	// +optional
	Power steading.Power `json:"power,omitempty"`
	// URL of the first exposed service.
	// +optional
	URL string `json:"url,omitempty"`
	// Secrets is the number of the components' Secrets. They are copied into one Secret in steading-system that is named after the Task.
	// +optional
	Secrets int32 `json:"secrets,omitempty"`
	// HomeCreated is when the home's volume was claimed.
	// +optional
	HomeCreated *metav1.Time `json:"homeCreated,omitempty"`
}

// A FoundWorkload is a Deployment or a StatefulSet of the environment.
type FoundWorkload struct {
	// Ref identifies the workload as kind/name.
	Ref string `json:"ref"`
	// Component that contains the workload, or devops for the runtime and the services.
	Component string `json:"component"`
	// Needs lists the workloads, as kind/name, that the workload depends on.
	// +listType=atomic
	// +optional
	Needs []string `json:"needs,omitempty"`
	// Role is absent for a workload that is not known to be a data store.
	// +optional
	Role WorkloadRole `json:"role,omitempty"`
}

// A WorkloadRole classifies a workload that is a data store.
// +kubebuilder:validation:Enum=Server;InMemory;Restartable
type WorkloadRole string

// Roles of workloads.
const (
	// RoleServer is for a data store that may lose data when it restarts.
	RoleServer WorkloadRole = "Server"
	// RoleInMemory is like RoleServer, for a server such as Redis whose files may be missing its recent keys.
	RoleInMemory WorkloadRole = "InMemory"
	// RoleRestartable is for a known database that has all its data on volumes, and for a workload that has a store with down: true.
	RoleRestartable WorkloadRole = "Restartable"
)

// An ImageVolume is a directory that a service's image declares as a VOLUME.
type ImageVolume struct {
	// Service is the name of the service.
	Service string `json:"service"`
	// Workload of the service, as kind/name.
	// +optional
	Workload string `json:"workload,omitempty"`
	// Path of the directory in the service's container.
	Path string `json:"path"`
}

// A FoundStore is a volume, or a store that a component declares.
type FoundStore struct {
	StoreReference `json:",inline"`

	// Declaration of the store.
	Declaration steading.Store `json:"declaration"`
	// Chart of the component.
	// +optional
	Chart string `json:"chart,omitempty"`
	// ChartVersion that is deployed.
	// +optional
	ChartVersion string `json:"chartVersion,omitempty"`
	// Workload is the workload, as kind/name, whose container settings the commands run with. Absent for a volume.
	// +optional
	Workload string `json:"workload,omitempty"`
	// Image of the container whose settings the commands run with.
	// +optional
	Image string `json:"image,omitempty"`
	// Host is the Service of a store whose workload has to be running. If it is absent, the store is read from its volumes.
	// +optional
	Host string `json:"host,omitempty"`
	// Replicas are the hosts of the workload's pods, if it has several and only one of them may take writes.
	// +listType=atomic
	// +optional
	Replicas []string `json:"replicas,omitempty"`
	// Broken explains why the store's server is not running although it should be.
	// +optional
	Broken string `json:"broken,omitempty"`
	// VolumeClaim is the name of the PersistentVolumeClaim, if the store is a volume.
	// +optional
	VolumeClaim string `json:"volumeClaim,omitempty"`
	// Retained describes the PersistentVolumeClaim, if it is labeled for retention and no workload mounts it.
	// +optional
	Retained *RetainedVolume `json:"retained,omitempty"`
	// Users are the workloads that mount the volume, as kind/name.
	// +listType=atomic
	// +optional
	Users []string `json:"users,omitempty"`
	// Shared is true for a volume that a second pod can read while its workload runs.
	// +optional
	Shared bool `json:"shared,omitempty"`
	// SinglePod is true for a volume with the access mode ReadWriteOncePod, which a second pod cannot mount.
	// +optional
	SinglePod bool `json:"singlePod,omitempty"`
	// Covered is true for a volume whose data is backed up through a declared store. Only a cold copy includes the volume.
	// +optional
	Covered bool `json:"covered,omitempty"`
	// CoveredBy is the workload, as kind/name, of the declared store whose data is on the volume. If the volume also has other files,
	// covered is false.
	// +optional
	CoveredBy string `json:"coveredBy,omitempty"`
	// BoundToNamespace is true for the volume of a server that finds its data only under its fully qualified hostname, which contains the
	// namespace.
	// +optional
	BoundToNamespace bool `json:"boundToNamespace,omitempty"`
	// Capacity of the store's volumes in bytes.
	// +optional
	Capacity int64 `json:"capacity,omitempty"`
}

// An Omission is something that an export or a restore leaves out.
type Omission struct {
	// Name of the omitted item.
	Name string `json:"name"`
	// Reason is a machine-readable, one-word cause.
	Reason string `json:"reason"`
	// Message is a human-readable explanation.
	Message string `json:"message"`
	// DataMissing is true if the backup has no data of the omitted store. For the reason ServerBroken, it is false if the backup contains
	// the server's volumes in place of its dump.
	// +optional
	DataMissing bool `json:"dataMissing,omitempty"`
	// Receiver is the service or component that should have received the data from a restore.
	// +optional
	Receiver string `json:"receiver,omitempty"`
}
