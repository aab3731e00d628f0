package v1alpha1

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Limits of spec.services. The kubebuilder markers on the fields repeat these numbers.
const (
	// MaxServices is how many services an environment may have.
	MaxServices = 64
	// MostVolumes is how many volumes its services may have together.
	MostVolumes = 32
	// MostServiceVariables is how many variables one service may have.
	MostServiceVariables = 256
	// MostServiceFiles is how many files one service may have.
	MostServiceFiles = 128
	// MostRetries is the highest limit on the retries of a service.
	MostRetries = 1000
	// MostServiceBytes limits the size of spec.services as JSON, and also the data that the runtime and all services read from Secrets and
	// ConfigMaps.
	MostServiceBytes = 256 << 10
)

// DefaultVolumeSize is the size of a volume that states none.
const DefaultVolumeSize Bytes = "2Gi"

// Bytes is an amount with a unit, such as 256Mi or 2Gi. It is a string, because the validation rules that bound a quantity are too
// expensive in a list.
// +kubebuilder:validation:MaxLength=12
// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$`
type Bytes string

// Quantity returns the amount, or nil if there is none.
func (b Bytes) Quantity() *resource.Quantity {
	q, err := resource.ParseQuantity(string(b))
	if err != nil {
		return nil
	}
	return &q
}

// A Service is an additional container, like a service of a compose file. It is reachable by its name on every port.
//
// +kubebuilder:validation:XValidation:rule="!has(self.ready) || has(self.ready.port) || has(self.ready.command) || has(self.ports) && size(self.ports) > 0",message="the readiness check has no port to check; set ready.port, or add an entry to 'ports'"
// +kubebuilder:validation:XValidation:rule="!has(self.update) || !self.image.contains('@') || self.image.matches(':[^/@]+@')",message="the field 'update' needs a tag to track, but the image has only a digest; add the tag, as in redis:8@sha256:..."
// +kubebuilder:validation:XValidation:rule="!self.?once.orValue(false) || !has(self.ready) && !has(self.stores)",message="a service that runs once cannot have a readiness check or stores; remove 'ready' and 'stores', or remove 'once: true'"
type Service struct {
	// Name of the service, which is also its hostname within the environment. To use a hostname that contains an underscore or a dot, add
	// it to aliases.
	// +kubebuilder:validation:MaxLength=30
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self != 'devops' && !self.startsWith('devops-') && !self.startsWith('steading-')",message="the name devops and the prefixes devops- and steading- are reserved for the platform's own objects; choose another name"
	Name string `json:"name"`

	// Image to run, from a registry that the operator allows. Each VOLUME that the image declares and that is not in mounts is stored on
	// the home's volume.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]+([.-]+[a-z0-9]+)*:[0-9]+/)?[a-z0-9]+(([._]|__|-+|/)[a-z0-9]+)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@sha256:[0-9a-f]{64})?$')",message="write an image as node:22 or ghcr.io/acme/shop:1.2, with its name in lower case and without https://"
	Image string `json:"image"`

	// Update automatically updates the service to newer images, and rolls back an image that fails. Updates do not modify the spec;
	// status.updates shows the image that is running. The image's digest is pinned, so adding this field restarts the service once.
	// Removing the field, or naming another image, deploys the image in the spec, even if that image is older. Default: no updates.
	// +optional
	Update *UpdatePolicy `json:"update,omitempty"`

	// Command replaces the image's entrypoint. In command, args and ready.command, $(NAME) is replaced with the variable NAME if its entry
	// in env takes the value from a Secret or ConfigMap (with the field from). Everything else is passed as written. Default: the image's
	// entrypoint.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	// +kubebuilder:validation:items:MaxLength=16384
	Command []string `json:"command,omitempty"`

	// Args are the command's arguments. Default: the image's arguments, or none if command is set.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	// +kubebuilder:validation:items:MaxLength=16384
	Args []string `json:"args,omitempty"`

	// WorkingDir is the absolute path in which the command starts. Default: the image's working directory.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^/`
	WorkingDir string `json:"workingDir,omitempty"`

	// User that runs the command, in docker's format: 1000, 1000:1000 or postgres. Default: the image's user.
	// +optional
	// +kubebuilder:validation:MaxLength=65
	// +kubebuilder:validation:Pattern=`^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$`
	User string `json:"user,omitempty"`

	// Env are the service's environment variables. They override those of envFrom. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=256
	Env []ServiceVariable `json:"env,omitempty"`

	// EnvFrom are Secrets or ConfigMaps in the tenant's namespace whose keys become variables. Later ones override earlier ones. A change
	// of their data restarts the services that use them. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	EnvFrom []VariablesFrom `json:"envFrom,omitempty"`

	// UnsetEnv names variables from the image or from envFrom to remove. They are removed for the service's command, its ready check,
	// postStart, preStop and kubectl steading exec. As an exception, the command still gets them if the field command is not set and the
	// platform cannot read the image. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	UnsetEnv []string `json:"unsetEnv,omitempty"`

	// Ports are the TCP ports that can be exposed with spec.expose.services, or reached through another container's localhost field. The
	// first port is the default. Within the environment, every port is reachable, whether or not it is listed. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:Minimum=1
	// +kubebuilder:validation:items:Maximum=65535
	Ports []int32 `json:"ports,omitempty"`

	// Setup lists commands that run in order before the service's own command, in its container and as its user. If one fails, the
	// container exits and is restarted. The service is ready only after they have succeeded. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Setup []SetupStep `json:"setup,omitempty"`

	// Ready is the check that decides whether the service is healthy, and whether a change is rolled back. It never restarts the service.
	// Default: the service is healthy while it runs.
	// +optional
	Ready *ReadyCheck `json:"ready,omitempty"`

	// Once makes the service a one-off job, such as a migration. Its command runs to completion, once for each change of the service. The
	// command also runs when a service that it depends on has lost its data. It never runs in a rollback. If the command fails, it is
	// retried, and the deployment fails. Default false.
	// +optional
	Once bool `json:"once,omitempty"`

	// Restart is Always or OnFailure. It applies only to a service that does not set once. With OnFailure, a command that exits with 0 by
	// itself counts as completed, and runs again only when a service with once: true would. Unlike with once: true, nothing waits for the
	// command to complete. OnFailure requires an init process (see init). Default: Always.
	// +optional
	Restart RestartPolicy `json:"restart,omitempty"`

	// Retries is how many times a failed command is restarted, for a service with once: true or restart: OnFailure. After that, the service
	// is Failed until it gets a new pod, such as after a change, a restart or a stop. A container that is killed for exceeding its memory
	// limit is always restarted. Default: no limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1000
	Retries *int32 `json:"retries,omitempty"`

	Links  `json:",inline"`
	Common `json:",inline"`

	// Files are read-only configuration files. A change of their content restarts the service. A file at /.steading-mounts/PATH is instead
	// copied to PATH, which must be in a mount of the volume steading-mounts. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=128
	Files []File `json:"files,omitempty"`

	// Share is the service's relative part of spec.size, unless the service sets cpu and memory: Small for a proxy, Medium, or Large for a
	// database. status.services shows the resulting amounts. Default: Large if stores is set, or else Medium.
	// +optional
	Share ServiceShare `json:"share,omitempty"`

	// CPU is the service's limit, in cores (2) or millicores (500m). The service gets at least 50m. Default: determined by share.
	// +optional
	// +kubebuilder:validation:XIntOrString
	// +kubebuilder:validation:MaxLength=10
	// +kubebuilder:validation:Pattern=`^[0-9]{1,6}([.][0-9]{1,3}|m)?$`
	CPU *intstr.IntOrString `json:"cpu,omitempty"`

	// Memory is the service's limit, such as 512Mi. The service gets at least 64Mi. Default: determined by share.
	// +optional
	Memory Bytes `json:"memory,omitempty"`

	// ExtendedResources are the service's part of the extended resources that spec.class gives the environment, such as {nvidia.com/gpu:
	// 1}. The runtime gets the rest. Default: none.
	// +optional
	// +kubebuilder:validation:MaxProperties=8
	ExtendedResources map[string]int64 `json:"extendedResources,omitempty"`

	// Stores specify how to back up the service's databases, such as [{name: db, recipe: postgres}]. The data must be on a volume that is
	// listed in mounts. If the service mounts several volumes, list those that the dump replaces in stores[].volumes. Leave the
	// store's fields "workload", "container" and "service" unset. Default: the service's volumes are copied as they are.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Stores []Store `json:"stores,omitempty"`

	// Hooks are commands that run in the service's container before and after backups, and after restores. Default: none.
	// +optional
	Hooks *Hooks `json:"hooks,omitempty"`

	// Init works like spec.runtime.init.
	// +optional
	Init *bool `json:"init,omitempty"`

	// Terminal gives the command a terminal and an open standard input, which keeps a shell from exiting. Default false.
	// +optional
	Terminal bool `json:"terminal,omitempty"`

	// StopTimeoutSeconds is how long the service's processes may take to exit before they are killed. Default: 10.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	StopTimeoutSeconds int32 `json:"stopTimeoutSeconds,omitempty"`

	// ShmSize is the size of /dev/shm. Data that is written there counts toward the service's memory. Default: 64Mi.
	// +optional
	ShmSize Bytes `json:"shmSize,omitempty"`
}

// RestartPolicy specifies when a command that has exited is restarted.
// +kubebuilder:validation:Enum=Always;OnFailure
type RestartPolicy string

// Restart policies.
const (
	RestartAlways    RestartPolicy = "Always"
	RestartOnFailure RestartPolicy = "OnFailure"
)

// Links connect a service, or the runtime, to the environment's services and volumes.
type Links struct {
	// Aliases are additional hostnames at which the services and the runtime reach this container, such as root_db. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z0-9_][A-Za-z0-9_.-]*$`
	Aliases []string `json:"aliases,omitempty"`

	// DependsOn lists the services that this container waits for at each start. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=service
	// +kubebuilder:validation:MaxItems=64
	DependsOn []Dependency `json:"dependsOn,omitempty"`

	// Localhost names services whose ports are also reachable at this container's 127.0.0.1, as if they shared a network. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=30
	Localhost []string `json:"localhost,omitempty"`

	// DockerResolver runs a DNS server at this container's 127.0.0.11, the IP address of docker's resolver. It resolves the exact names and
	// aliases of the services, and forwards other queries to the pod's nameserver. Use it for servers such as nginx that do not read
	// /etc/resolv.conf. Default false.
	// +optional
	DockerResolver bool `json:"dockerResolver,omitempty"`

	// Mounts lists the volumes, and the folders of the cloned spec.repository, that this container mounts. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=32
	Mounts []Mount `json:"mounts,omitempty"`
}

// A Dependency is a service that a container waits for.
type Dependency struct {
	// Service is the name of the service to wait for. Use devops for the runtime.
	// +kubebuilder:validation:MaxLength=30
	Service string `json:"service"`
	// Until is Started, Healthy (the service passes its ready check) or Completed (the service has once set, and has exited with 0).
	// Default: Started, or Completed for a service with once.
	// +optional
	Until DependencyCondition `json:"until,omitempty"`
	// Restart replaces this container's pod whenever the dependency's pod is replaced. Use it for servers such as nginx that resolve a
	// hostname only once, because the dependency's new pod has a new IP address. Default false.
	// +optional
	Restart bool `json:"restart,omitempty"`
}

// DependencyCondition is the state of a dependency that a service waits for.
// +kubebuilder:validation:Enum=Started;Healthy;Completed
type DependencyCondition string

// Conditions of a dependency.
const (
	UntilStarted   DependencyCondition = "Started"
	UntilHealthy   DependencyCondition = "Healthy"
	UntilCompleted DependencyCondition = "Completed"
)

// A Mount mounts a volume, a part of the cloned repository, or an in-memory folder at a path in a container.
//
// +kubebuilder:validation:XValidation:rule="(has(self.volume) ? 1 : 0) + (has(self.source) ? 1 : 0) + (self.?temporary.orValue(false) ? 1 : 0) == 1",message="set one of 'volume', 'source' and 'temporary'"
// +kubebuilder:validation:XValidation:rule="!has(self.subPath) || has(self.volume)",message="'subPath' requires 'volume'; to mount a directory of the cloned repository, put its path in 'source'"
type Mount struct {
	// Path in the container.
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^(/[^/:\x00-\x1f]+)+$`
	Path string `json:"path"`
	// Volume names an entry of spec.volumes. Several services may mount the same volume. An empty volume is filled with the files that the
	// image contains at the mount path.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	Volume string `json:"volume,omitempty"`
	// SubPath is a folder or file within the volume. Default: all of it.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	SubPath string `json:"subPath,omitempty"`
	// Source is a folder or file in the clone of spec.repository, such as backend, or "." for the whole clone.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	Source string `json:"source,omitempty"`
	// Temporary mounts an empty folder in memory, like docker's tmpfs.
	// +optional
	Temporary bool `json:"temporary,omitempty"`
	// ReadOnly forbids writing there. Default false.
	// +optional
	ReadOnly bool `json:"readOnly,omitempty"`
	// FollowsImage copies the files that the image contains at the mount path into the mounted folder, which must be a subPath of a synced
	// volume or of the volume steading-mounts. Copied files that have not been modified are replaced or removed when the image changes them.
	// Default false.
	// +optional
	FollowsImage bool `json:"followsImage,omitempty"`
	// Revision identifies the version of the mounted files. Changing it restarts the container, and runs a service with once: true again.
	// kubectl steading up sets it for a synced volume. Default: none.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Revision string `json:"revision,omitempty"`
}

// A Volume stores data of services. It persists across stops, and after its removal from the claim.
type Volume struct {
	// Name of the volume.
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Size of the volume, which counts toward spec.size.storage. It can grow if the storage class allows that, and never shrinks. Default:
	// 2Gi.
	// +optional
	Size Bytes `json:"size,omitempty"`
	// Synced marks the volume as the copy of a project's folder, which kubectl steading up and sync upload. A container starts only once
	// the files that it mounts have arrived. An additional pod receives the files, with 128Mi of memory and the CPU of a Small service.
	// Only one volume may be synced. Default false.
	// +optional
	Synced bool `json:"synced,omitempty"`
}

// SyncedVolume returns the synced volume in the list, or nil.
func SyncedVolume(volumes []Volume) *Volume {
	if i := slices.IndexFunc(volumes, func(v Volume) bool { return v.Synced }); i >= 0 {
		return &volumes[i]
	}
	return nil
}

// A ServiceVariable is a variable of a service's processes.
//
// +kubebuilder:validation:XValidation:rule="!has(self.value) || !has(self.from)",message="set either 'value' or 'from'"
type ServiceVariable struct {
	// Name of the variable. Names that begin with STEADING_ are reserved for the platform.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	Name string `json:"name"`
	// Value of the variable, passed as written. Do not put secrets here. $(STEADING_SECRET_<NAME>) is replaced with a generated secret.
	// Default: empty.
	// +optional
	// +kubebuilder:validation:MaxLength=16384
	Value string `json:"value,omitempty"`
	// From selects the Secret or ConfigMap key that contains the value.
	// +optional
	From *KeyReference `json:"from,omitempty"`
}

// VariableGroupPrefix starts the name of an entry of a service's env whose key holds many variables. kubectl steading up writes such entries.
const VariableGroupPrefix = "STEADING_GROUP_"

// IsGroup reports whether the entry stands for a group of variables.
func (v ServiceVariable) IsGroup() bool {
	return v.From != nil && strings.HasPrefix(v.Name, VariableGroupPrefix)
}

// A File is a configuration file in a container.
//
// +kubebuilder:validation:XValidation:rule="!has(self.content) || !has(self.from)",message="set either 'content' or 'from'"
type File struct {
	// Path in the container.
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^(/[^/:\x00-\x1f]+)+$`
	Path string `json:"path"`
	// Content of the file. Do not put secrets here. Default: empty.
	// +optional
	// +kubebuilder:validation:MaxLength=65536
	Content string `json:"content,omitempty"`
	// From selects the Secret or ConfigMap key that contains the content, which may be binary.
	// +optional
	From *KeyReference `json:"from,omitempty"`
	// Executable lets everybody run the file. Default false.
	// +optional
	Executable bool `json:"executable,omitempty"`
}

// A KeyReference names a key of a Secret or ConfigMap in the tenant's namespace.
type KeyReference struct {
	VariablesFrom `json:",inline"`

	// Key in the object.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[-._A-Za-z0-9]+$`
	Key string `json:"key"`
}

// ServiceShare is a service's weight when the environment's spec.size is divided among its containers.
// +kubebuilder:validation:Enum=Small;Medium;Large
type ServiceShare string

// Shares of a service.
const (
	ShareSmall  ServiceShare = "Small"
	ShareMedium ServiceShare = "Medium"
	ShareLarge  ServiceShare = "Large"
)

// ServiceStatus is the observed state of a service.
type ServiceStatus struct {
	// Name of the service.
	Name string `json:"name"`
	// State of the service.
	State ServiceState `json:"state"`
	// Message describes what the service is waiting for, or why it failed. Absent if there is no problem.
	// +optional
	Message string `json:"message,omitempty"`
	// Image that a rollback has restored. Absent if the service runs the image of the spec.
	// +optional
	Image string `json:"image,omitempty"`
	// CPU is the CPU limit that the service was granted from spec.size. Absent until the service is admitted.
	// +optional
	CPU *resource.Quantity `json:"cpu,omitempty"`
	// Memory is the memory limit that the service was granted from spec.size. Absent until the service is admitted.
	// +optional
	Memory *resource.Quantity `json:"memory,omitempty"`
}

// ServiceState is the state of a service.
// +kubebuilder:validation:Enum=Pending;Waiting;Starting;Running;Completed;Stopped;Failed
type ServiceState string

// States of a service.
const (
	// ServicePending is not admitted or not deployed yet.
	ServicePending ServiceState = "Pending"
	// ServiceWaiting waits for a service that it depends on.
	ServiceWaiting ServiceState = "Waiting"
	// ServiceStarting means that the service is being pulled or started, or does not pass its ready check yet. A one-off service (once:
	// true) stays in this state until it exits.
	ServiceStarting ServiceState = "Starting"
	// ServiceRunning runs, and passes its ready check.
	ServiceRunning ServiceState = "Running"
	// ServiceCompleted has exited with 0, and either has once set or restarts only on failure.
	ServiceCompleted ServiceState = "Completed"
	// ServiceStopped is scaled to zero on purpose.
	ServiceStopped ServiceState = "Stopped"
	// ServiceFailed cannot be pulled, crashes, or has not passed its ready check in time.
	ServiceFailed ServiceState = "Failed"
)

// ServicesAlone reports whether the environment consists of services, without a runtime.
func (s EnvironmentSpec) ServicesAlone() bool {
	return len(s.Services) > 0 && s.Version == "" && (s.Runtime == nil || s.Runtime.Image == "")
}

// Check returns the service's ready check with its defaults, or nil.
func (s Service) Check() *ReadyCheck {
	if s.Ready == nil {
		return nil
	}
	check := *s.Ready
	if check.WithinSeconds == 0 {
		check.WithinSeconds = 120
	}
	if check.Port == 0 && len(check.Command) == 0 && len(s.Ports) > 0 {
		check.Port = s.Ports[0]
	}
	return &check
}

// References lists the Secrets and ConfigMaps that the service names, each once.
func (s Service) References() []VariablesFrom {
	var all []VariablesFrom
	add := func(key *KeyReference) {
		if key != nil && !slices.Contains(all, key.VariablesFrom) {
			all = append(all, key.VariablesFrom)
		}
	}
	for _, from := range s.EnvFrom {
		add(&KeyReference{VariablesFrom: from})
	}
	for _, v := range s.Env {
		add(v.From)
	}
	for _, f := range s.Files {
		add(f.From)
	}
	return all
}

// MountedVolumes returns the names of the volumes that the service mounts, sorted and each once.
func (s Service) MountedVolumes() (all []string) {
	for _, m := range s.Mounts {
		if m.Volume != "" {
			all = append(all, m.Volume)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
