package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// An EnvVar is an environment variable.
//
// +kubebuilder:validation:XValidation:rule="!(has(self.value) && has(self.secretKeyRef))",message="set either 'value' or 'secretKeyRef'"
type EnvVar struct {
	// Name of the variable.
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	Name string `json:"name"`
	// Value is the literal value of the variable.
	// +optional
	Value string `json:"value,omitempty"`
	// SecretKeyRef selects the Secret key that contains the value.
	// +optional
	SecretKeyRef *SecretKey `json:"secretKeyRef,omitempty"`
}

// A SecretKey is one value of a Secret.
type SecretKey struct {
	// Name of the Secret.
	// +kubebuilder:validation:MinLength=1
	Name string `json:"name"`
	// Key in the Secret.
	// +kubebuilder:validation:MinLength=1
	Key string `json:"key"`
}

// An EnvSource is a Secret or a ConfigMap that provides environment variables.
type EnvSource struct {
	// Kind is Secret or ConfigMap.
	// +kubebuilder:validation:Enum=Secret;ConfigMap
	Kind string `json:"kind"`
	// Name of the object.
	// +kubebuilder:validation:MinLength=1
	Name string `json:"name"`
}

// A File describes a file to create in a container. The file is empty unless content, secretKeyRef or fromImage is set.
//
// +kubebuilder:validation:XValidation:rule="[has(self.content), has(self.secretKeyRef), has(self.fromImage)].filter(x, x).size() <= 1",message="set at most one of content, secretKeyRef and fromImage"
type File struct {
	// Path in the container. Missing folders are created.
	// +kubebuilder:validation:Pattern=`^/.`
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
	// Content is the text of the file.
	// +optional
	Content string `json:"content,omitempty"`
	// SecretKeyRef selects the Secret key that contains the content.
	// +optional
	SecretKeyRef *SecretKey `json:"secretKeyRef,omitempty"`
	// FromImage copies the content from a file in another image.
	// +optional
	FromImage *ImageFile `json:"fromImage,omitempty"`
	// Mode is the file's permission bits. Default: 0644 for content, 0600 from a Secret, 0755 from an image.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=511
	Mode int32 `json:"mode,omitempty"`
}

// An ImageFile is a regular file of another image, of at most 1Gi.
type ImageFile struct {
	// Image that contains the file.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image"`
	// Path of the file in the image.
	// +kubebuilder:validation:Pattern=`^/.`
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
}

// A Volume is a folder on the node that is mounted into the container. It is initialized with the files that the image contains at the
// mount path. Its size is not limited.
type Volume struct {
	// Name identifies the volume within the Workload.
	// +kubebuilder:validation:Pattern=`^[a-z0-9][a-z0-9-]{0,62}$`
	Name string `json:"name"`
	// Path in the container.
	// +kubebuilder:validation:Pattern=`^/.`
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
}

// A HealthCheck is a command that runs in the container, and exits with 0 if the workload is healthy.
type HealthCheck struct {
	// Command to run. It is not run in a shell.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	Command []string `json:"command"`
	// PeriodSeconds is the interval between two runs of the command. Default 5.
	// +optional
	// +kubebuilder:validation:Minimum=1
	PeriodSeconds int32 `json:"periodSeconds,omitempty"`
	// TimeoutSeconds is how long one run of the command may take. Default 10.
	// +optional
	// +kubebuilder:validation:Minimum=1
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// Capabilities lists Linux capabilities to drop and add. Write their names without the prefix CAP_.
type Capabilities struct {
	// Drop lists the capabilities to remove, or ALL.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:Pattern=`^[A-Z_]+$`
	// +kubebuilder:validation:items:MaxLength=32
	Drop []string `json:"drop,omitempty"`
	// Add lists the capabilities to add after drop is applied. Only operators may add capabilities outside the default set.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:Pattern=`^[A-Z_]+$`
	// +kubebuilder:validation:items:MaxLength=32
	Add []string `json:"add,omitempty"`
}

// HostAccess specifies a workload's access to its host machine.
type HostAccess struct {
	// Mounts lists the host's paths to mount into the container.
	// +optional
	// +listType=atomic
	Mounts []Mount `json:"mounts,omitempty"`
	// Privileged gives the container all Linux capabilities and access to all devices.
	// +optional
	Privileged bool `json:"privileged,omitempty"`
	// Network runs the container in the host's network.
	// +optional
	Network bool `json:"network,omitempty"`
	// Networks names docker networks to join in addition to the workload's own network. A change applies without a restart.
	// +optional
	// +listType=set
	Networks []string `json:"networks,omitempty"`
	// Raw runs the workload directly on the host's filesystem, in the folder of the unpacked image. It applies to nodes with a process://
	// endpoint.
	// +optional
	Raw bool `json:"raw,omitempty"`
	// CPUSet pins the workload to CPUs, such as 0-2,5. A change applies without a restart.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9]+(-[0-9]+)?(,[0-9]+(-[0-9]+)?)*$`
	CPUSet string `json:"cpuSet,omitempty"`
	// MemoryNodes pins the workload to NUMA nodes, in the same format as cpuSet.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9]+(-[0-9]+)?(,[0-9]+(-[0-9]+)?)*$`
	MemoryNodes string `json:"memoryNodes,omitempty"`
	// CPUWeight is the workload's share of CPU time under contention, relative to the other workloads. Default 100. A change applies
	// without a restart.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=10000
	CPUWeight int64 `json:"cpuWeight,omitempty"`
	// MemoryReservation is the part of resources.memory that the kernel reclaims last. Default: none. A change applies without a restart.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self)).isLessThan(quantity('8Mi'))",message="memoryReservation must be at least 8Mi"
	MemoryReservation *resource.Quantity `json:"memoryReservation,omitempty"`
	// IO limits the workload's disk read and write rates. A change applies without a restart, unless docker is too old to support that.
	// +optional
	// +listType=map
	// +listMapKey=device
	// +kubebuilder:validation:MaxItems=8
	IO []IOLimit `json:"io,omitempty"`
}

// An IOLimit throttles a workload on one disk. A rate that is absent is not limited.
//
// +kubebuilder:validation:XValidation:rule="has(self.readIOPS) || has(self.writeIOPS) || has(self.readBandwidth) || has(self.writeBandwidth)",message="set at least one rate: readIOPS, writeIOPS, readBandwidth or writeBandwidth"
type IOLimit struct {
	// Device is the path of a whole disk on the machine, such as /dev/nvme0n1.
	// +kubebuilder:validation:Pattern=`^/dev/[^\s]+$`
	// +kubebuilder:validation:MaxLength=255
	Device string `json:"device"`
	// ReadIOPS is the limit of read operations per second.
	// +optional
	// +kubebuilder:validation:Minimum=2
	ReadIOPS int32 `json:"readIOPS,omitempty"`
	// WriteIOPS is the limit of write operations per second.
	// +optional
	// +kubebuilder:validation:Minimum=2
	WriteIOPS int32 `json:"writeIOPS,omitempty"`
	// ReadBandwidth is the read limit in bytes per second, such as 50Mi.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self)).isLessThan(quantity('4Ki'))",message="readBandwidth must be at least 4Ki"
	ReadBandwidth *resource.Quantity `json:"readBandwidth,omitempty"`
	// WriteBandwidth is the write limit in bytes per second.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self)).isLessThan(quantity('4Ki'))",message="writeBandwidth must be at least 4Ki"
	WriteBandwidth *resource.Quantity `json:"writeBandwidth,omitempty"`
}

// A Mount is a bind mount.
type Mount struct {
	// HostPath to mount.
	// +kubebuilder:validation:Pattern=`^/`
	HostPath string `json:"hostPath"`
	// Path in the container.
	// +kubebuilder:validation:Pattern=`^/.`
	// +kubebuilder:validation:MaxLength=1024
	Path string `json:"path"`
	// ReadOnly forbids writing.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
}
