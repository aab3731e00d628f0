package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Workload is a container on an EngineNode, in its own network. It is ready when it is in its desired state.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,engine}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="NODE",type="string",JSONPath=".status.atProvider.node"
// +kubebuilder:printcolumn:name="STATE",type="string",JSONPath=".status.atProvider.state"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Workload struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   WorkloadSpec   `json:"spec"`
	Status WorkloadStatus `json:"status,omitempty"`
}

// WorkloadSpec is the desired state.
type WorkloadSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	ForProvider WorkloadParameters `json:"forProvider"`
}

// WorkloadStatus is the observed state.
type WorkloadStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the state that was observed when the node last responded.
	// +optional
	AtProvider WorkloadObservation `json:"atProvider,omitempty"`
}

// A WorkloadState is the desired or observed run state of a workload.
type WorkloadState string

// States of a workload. Restarting and Exited are only observed.
const (
	WorkloadRunning    WorkloadState = "Running"
	WorkloadStopped    WorkloadState = "Stopped"
	WorkloadSuspended  WorkloadState = "Suspended"
	WorkloadRestarting WorkloadState = "Restarting"
	WorkloadExited     WorkloadState = "Exited"
)

// WorkloadParameters describe a container and its placement. State, limits, networks, pull Secrets and the stop timeout are updated in
// place. Any other change replaces the container, and only its volumes are preserved. Secrets and ConfigMaps are read each time the
// provider starts the container.
//
// +kubebuilder:validation:XValidation:rule="has(self.node) != has(self.group)",message="set either node or group"
// +kubebuilder:validation:XValidation:rule="has(self.node) ? has(oldSelf.node) && self.node == oldSelf.node : has(oldSelf.group) && self.group == oldSelf.group",message="node and group are immutable: create another Workload"
// +kubebuilder:validation:XValidation:rule="self.?runOnce.orValue(false) == oldSelf.?runOnce.orValue(false)",message="runOnce is immutable: create another Workload"
// +kubebuilder:validation:XValidation:rule="!has(self.publish) || !self.?host.?network.orValue(false)",message="a workload that uses the host network listens directly on the host's ports: remove the field 'publish'"
// +kubebuilder:validation:XValidation:rule="!has(self.host) || !has(self.host.memoryReservation) || !quantity(string(self.host.memoryReservation)).isGreaterThan(quantity(string(self.resources.memory)))",message="host.memoryReservation must not exceed resources.memory"
// +kubebuilder:validation:XValidation:rule="!has(self.dns) || !self.?host.?network.orValue(false)",message="a workload that uses the host network uses the host's DNS servers: remove the field 'dns'"
// +kubebuilder:validation:XValidation:rule="!has(self.restartPolicy) || !self.?runOnce.orValue(false)",message="a workload with runOnce is never restarted: remove the field 'restartPolicy'"
type WorkloadParameters struct {
	// Node names an EngineNode. Immutable.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Node string `json:"node,omitempty"`
	// Group names an EngineGroup, which chooses the node. Immutable.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Group string `json:"group,omitempty"`
	// Environment identifies the Environment that the workload runs. It is set only on Workloads that were created for an Environment.
	// +optional
	Environment *WorkloadEnvironment `json:"environment,omitempty"`

	// Image to run. It is pulled unless it is already present on the node. An environment's tag is pulled once in any case.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	Image string `json:"image"`
	// PullSecrets name Secrets of type kubernetes.io/dockerconfigjson.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	PullSecrets []string `json:"pullSecrets,omitempty"`
	// Command replaces the image's entrypoint and arguments. It is not run in a shell.
	// +optional
	// +listType=atomic
	Command []string `json:"command,omitempty"`
	// Args replace the image's arguments.
	// +optional
	// +listType=atomic
	Args []string `json:"args,omitempty"`
	// WorkingDir is the working directory of the container's command. Default: the image's working directory.
	// +optional
	// +kubebuilder:validation:Pattern=`^/`
	WorkingDir string `json:"workingDir,omitempty"`
	// TTY gives the process a terminal with open input, which keeps a shell running.
	// +optional
	TTY bool `json:"tty,omitempty"`
	// Init runs the command under an init process, as docker run --init does. Default: false. For an environment, the default is true if
	// the environment sets a command, or if its image starts only a shell, an interpreter or sleep.
	// +optional
	Init *bool `json:"init,omitempty"`
	// ShmSize is the size of /dev/shm. Default 64Mi.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self)).isLessThan(quantity('1M')) && !quantity(string(self)).isGreaterThan(quantity('1Ei'))",message="shmSize must be from 1M to 1Ei"
	ShmSize *resource.Quantity `json:"shmSize,omitempty"`
	// StopTimeoutSeconds is how long the workload's processes may take to exit before they are killed. Default: spec.stopTimeoutSeconds of
	// the provider config.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	StopTimeoutSeconds int32 `json:"stopTimeoutSeconds,omitempty"`
	// Env is added to the variables of the image and of envFrom.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=256
	Env []EnvVar `json:"env,omitempty"`
	// EnvFrom sets a variable for each key of each source. Later sources take precedence.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	EnvFrom []EnvSource `json:"envFrom,omitempty"`
	// Files are written before the container first starts, and belong to its user.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=32
	Files []File `json:"files,omitempty"`
	// Volumes persist when the container is replaced, and are owned by its user. If any volume is listed, each VOLUME of the image also
	// persists. Volumes are deleted with the Workload.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Volumes []Volume `json:"volumes,omitempty"`
	// AcceptLoss lets the workload continue with empty volumes after its node has lost the data. The message of the condition Ready shows
	// the value to set, which differs for each loss.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	AcceptLoss string `json:"acceptLoss,omitempty"`
	// Publish lists the TCP ports of the container to publish. Each is assigned a port on the node's IP address, which does not change
	// afterwards. See status.atProvider.ports.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:Minimum=1
	// +kubebuilder:validation:items:Maximum=65535
	Publish []int32 `json:"publish,omitempty"`
	// HealthCheck must pass for the workload to be ready. A failing check does not restart the workload.
	// +optional
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`
	// DNS lists the IP addresses of the container's DNS servers. Only operators may set it. Default: the node's servers, or the node
	// itself if the provider config sets spec.docker.localDNS.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=3
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:items:XValidation:rule="isIP(self)",message="a DNS server must be an IP address without a port, such as 10.0.0.53"
	DNS []string `json:"dns,omitempty"`
	// Log selects the container's log driver on a docker node. Only operators may set it. Default: spec.docker.logDriver and
	// spec.docker.logOptions of the provider config.
	// +optional
	Log *LogConfig `json:"log,omitempty"`
	// RestartPolicy specifies when the container is restarted after it exits: Always, OnFailure (unless its exit code is 0) or Never. To
	// run an exited container again, set state to Stopped and then to Running. Default: Always.
	// +optional
	// +kubebuilder:validation:Enum=Always;OnFailure;Never
	RestartPolicy RestartPolicy `json:"restartPolicy,omitempty"`

	// User to run as, in the form user or user:group. Each part is a number, or a name that the image defines. Default: the image's user.
	// +optional
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][A-Za-z0-9_.-]*(:[A-Za-z0-9_][A-Za-z0-9_.-]*)?$`
	User string `json:"user,omitempty"`
	// Capabilities modify the default set of Linux capabilities, which is docker's default set without NET_RAW.
	// +optional
	Capabilities *Capabilities `json:"capabilities,omitempty"`
	// AllowPrivilegeEscalation lets setuid binaries such as sudo work.
	// +optional
	AllowPrivilegeEscalation bool `json:"allowPrivilegeEscalation,omitempty"`
	// Host gives the workload access to the host machine. Only operators may set it.
	// +optional
	Host *HostAccess `json:"host,omitempty"`

	// RunOnce runs the container at most once: it is neither restarted nor replaced, and ends in the state Exited. Immutable.
	// +optional
	RunOnce bool `json:"runOnce,omitempty"`
	// State is the desired state of the container. A stopped container keeps its files, and a suspended container also keeps its memory.
	// +optional
	// +kubebuilder:default=Running
	// +kubebuilder:validation:Enum=Running;Stopped;Suspended
	State WorkloadState `json:"state,omitempty"`
	// Resources limit the container. A change applies without a restart.
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self.cpu)).isLessThan(quantity('10m')) && !quantity(string(self.cpu)).isGreaterThan(quantity('4096'))",message="cpu must be from 10m to 4096"
	// +kubebuilder:validation:XValidation:rule="!quantity(string(self.memory)).isLessThan(quantity('6Mi')) && !quantity(string(self.memory)).isGreaterThan(quantity('1Pi'))",message="memory must be from 6Mi to 1Pi"
	Resources Resources `json:"resources"`
	// MaxTasks limits processes and threads. Default 4096.
	// +optional
	// +kubebuilder:validation:Minimum=16
	// +kubebuilder:validation:Maximum=4194304
	MaxTasks int64 `json:"maxTasks,omitempty"`
}

// A RestartPolicy specifies when a container is restarted after it exits.
type RestartPolicy string

// Restart policies.
const (
	RestartAlways    RestartPolicy = "Always"
	RestartOnFailure RestartPolicy = "OnFailure"
	RestartNever     RestartPolicy = "Never"
)

// LogConfig selects a docker log driver.
type LogConfig struct {
	// Driver is the name of the log driver, such as journald or fluentd.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Driver string `json:"driver"`
	// Options of the driver. If the provider config has the same driver, they are added to its options.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Options map[string]string `json:"options,omitempty"`
}

// WorkloadEnvironment holds the identity and the settings of the Environment that a workload was created for.
type WorkloadEnvironment struct {
	// Identity of the environment.
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the Environment.
	Claim runtimev1.ClaimReference `json:"claim"`
	// Version that the environment runs.
	// +optional
	Version string `json:"version,omitempty"`
	// Caps are the resource limits that the environment was granted.
	Caps steading.Resources `json:"caps"`
	// Setup lists the commands that run before the container's own command.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Setup *[]steading.SetupStep `json:"setup,omitempty"` // A pointer, so that the struct stays comparable as in released versions.
	// Ready is the check that has to pass for the workload to be ready.
	// +optional
	Ready *steading.ReadyCheck `json:"ready,omitempty"`
	// Ports that the environment declares, whether or not they are published.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Ports *[]steading.Port `json:"ports,omitempty"` // A pointer, so that the struct stays comparable as in released versions.
}

// DeclaredPorts returns the ports, or nil.
func (e *WorkloadEnvironment) DeclaredPorts() []steading.Port {
	if e.Ports == nil {
		return nil
	}
	return *e.Ports
}

// Resources are amounts of CPU and memory.
type Resources struct {
	// CPU time, in cores.
	CPU resource.Quantity `json:"cpu"`
	// Memory with swap included.
	Memory resource.Quantity `json:"memory"`
}

// WorkloadObservation is the observed state of a container.
type WorkloadObservation struct {
	// Node on which the workload is placed.
	// +optional
	Node string `json:"node,omitempty"`
	// Granted are the resources that are counted for the workload in its node's usage.
	// +optional
	Granted *Resources `json:"granted,omitempty"`
	// ID of the container on its node.
	// +optional
	ID string `json:"id,omitempty"`
	// State is Running, Stopped, Suspended, Restarting or Exited.
	// +optional
	State WorkloadState `json:"state,omitempty"`
	// Image that the container was created from.
	// +optional
	Image string `json:"image,omitempty"`
	// PinnedImage is an environment's image, with the digest that the node first resolved for it. Later containers use the same digest
	// until spec.forProvider.image changes.
	// +optional
	PinnedImage string `json:"pinnedImage,omitempty"`
	// AdoptedUID is the UID of an earlier Workload whose container and volumes this environment's Workload has adopted.
	// +optional
	AdoptedUID string `json:"adoptedUID,omitempty"`
	// Resources are the container's current limits.
	// +optional
	Resources *Resources `json:"resources,omitempty"`
	// Ports are the container's published ports while it runs.
	// +optional
	// +listType=atomic
	Ports []PublishedPort `json:"ports,omitempty"`
	// Listening reports whether an environment listens on the ports that it declares. Absent if it declares none, or if the state is
	// unknown.
	// +optional
	Listening *runtimev1.Verdict `json:"listening,omitempty"`
	// Volumes lists the volumes that the container mounted when it last ran.
	// +optional
	Volumes *UsedVolumes `json:"volumes,omitempty"`
	// Lost describes which of the volumes in status.atProvider.volumes are missing from the node, and how to proceed.
	// +optional
	Lost string `json:"lost,omitempty"`
	// NotKept describes which of an environment's files would be lost with its container, and how to persist them.
	// +optional
	NotKept string `json:"notKept,omitempty"`
	// StartedAt is when the container last started, according to the node's clock.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// StoppedRun identifies the last run that the provider stopped. The restart policy does not apply to that run.
	// +optional
	StoppedRun string `json:"stoppedRun,omitempty"`
	// ExitCode of a workload that has Exited, or that its restart policy does not restart. It is -1 if the container was lost.
	// +optional
	ExitCode *int32 `json:"exitCode,omitempty"`
	// OutOfMemory is true if a workload in the state Exited was killed by the kernel for exceeding its memory.
	// +optional
	OutOfMemory bool `json:"outOfMemory,omitempty"`
	// StaleSince is when the node stopped responding. The other fields show the state that was observed before then.
	// +optional
	StaleSince *metav1.Time `json:"staleSince,omitempty"`
}

// UsedVolumes are the volumes that may hold a workload's data.
type UsedVolumes struct {
	// Paths maps each volume's name to its path in the container.
	Paths map[string]string `json:"paths"`
	// Run identifies the last run of the container that had these volumes.
	Run string `json:"run"`
}

// A PublishedPort maps a container's port to a port on the node.
type PublishedPort struct {
	// Port of the container.
	Port int32 `json:"port"`
	// Address on the node, as host:port.
	Address string `json:"address"`
}

// WorkloadList is a list of Workloads.
//
// +kubebuilder:object:root=true
type WorkloadList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Workload `json:"items"`
}

func init() { SchemeBuilder.Register(&Workload{}, &WorkloadList{}) }
