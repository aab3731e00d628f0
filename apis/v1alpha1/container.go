package v1alpha1

import (
	"cmp"
	"slices"
)

// runtimeName is the name that identifies the runtime in a list of services.
const runtimeName = "devops"

// DefaultHomePath is where the runtime's home is mounted unless the claim names a path.
const DefaultHomePath = "/home/steading"

// Common contains the fields that the runtime and a service share. A new field of a container belongs here.
type Common struct {
	// Hostname is the container's own hostname. For other containers to reach it by that name, also list the name in aliases. Default: the
	// service's name for a service, or devops for a runtime that sets spec.runtime.image. A runtime with the default image uses its pod's
	// name.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Hostname string `json:"hostname,omitempty"`

	// ExtraHosts are additional entries in the container's /etc/hosts. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	ExtraHosts []ExtraHost `json:"extraHosts,omitempty"`

	// PostStart are commands that run in order in the container, each time the container's own command has started. The container is ready
	// only after they have succeeded. If one fails, or they take more than ten minutes, the container is restarted. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	PostStart []LifecycleHook `json:"postStart,omitempty"`

	// PreStop are commands that run in order in the container before it is stopped or replaced. Together they may take up to
	// stopTimeoutSeconds, and the pod's grace period is doubled to allow for that. A failing command does not prevent the stop. Default:
	// none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	PreStop []LifecycleHook `json:"preStop,omitempty"`

	// Ulimits are resource limits for the container's command, and for the commands of kubectl steading exec, run and ssh. A limit above
	// the node's hard limit is lowered to that limit, and the container's log reports it. The container's command keeps the node's limits
	// if the field command is not set and the platform cannot read the image. Default: the node's limits.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=15
	Ulimits []Ulimit `json:"ulimits,omitempty"`
}

// A Ulimit is a resource limit of a process, in the units of setrlimit(2).
type Ulimit struct {
	// Name of the limit, as in docker.
	// +kubebuilder:validation:Enum=core;cpu;data;fsize;locks;memlock;msgqueue;nice;nofile;nproc;rss;rtprio;rttime;sigpending;stack
	Name string `json:"name"`
	// Soft is the limit that the kernel enforces, or -1 for no limit. It must not exceed the hard limit.
	// +kubebuilder:validation:Minimum=-1
	Soft int64 `json:"soft"`
	// Hard is the highest value to which a process may raise the soft limit, or -1 for no limit.
	// +kubebuilder:validation:Minimum=-1
	Hard int64 `json:"hard"`
}

// A LifecycleHook is a command that runs in a container in addition to the container's own command.
type LifecycleHook struct {
	// Command with its arguments. In command and env, $(NAME) is replaced with the container's variable NAME if that variable takes its
	// value from a Secret or ConfigMap (with the field from).
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Command []string `json:"command"`

	// User that runs the command, such as root or 1000:1000. Switching users requires a container that sets user, or an image that
	// runs as root. Default: the container's user.
	// +optional
	// +kubebuilder:validation:MaxLength=65
	// +kubebuilder:validation:Pattern=`^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$`
	User string `json:"user,omitempty"`

	// WorkingDir is the absolute path in which the command starts. Default: the container's working directory.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^/`
	WorkingDir string `json:"workingDir,omitempty"`

	// Env are variables in addition to the container's, each written as NAME=VALUE. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Env []string `json:"env,omitempty"`
}

// HasLifecycleHooks reports whether postStart or preStop is set.
func (c Common) HasLifecycleHooks() bool { return len(c.PostStart)+len(c.PreStop) > 0 }

// An ExtraHost maps a hostname to a fixed IP address.
type ExtraHost struct {
	// Name of the host, in lower case.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	Name string `json:"name"`
	// IP is the host's IPv4 or IPv6 address.
	// +kubebuilder:validation:MaxLength=45
	IP string `json:"ip"`
}

// A Container is the runtime or a service. The runtime is named devops. Unset fields stay unset, and the methods apply the defaults, which
// differ between the runtime and a service.
//
// +kubebuilder:object:generate=false
type Container struct {
	Service

	// NamedPorts are the runtime's Ports with their names.
	NamedPorts []Port
	// Home is the runtime's home volume.
	Home HomeVolume
}

// Containers returns the services, followed by the runtime unless alone is true. A nil runtime means the default image without settings.
func Containers(runtime *Runtime, services []Service, alone bool) []Container {
	all := make([]Container, 0, len(services)+1)
	for _, s := range services {
		all = append(all, Container{Service: s})
	}
	if alone {
		return all
	}
	return append(all, cmp.Or(runtime, &Runtime{}).Container())
}

// Containers returns the environment's services, and its runtime if it has one.
func (s EnvironmentSpec) Containers() []Container {
	return Containers(s.Runtime, s.Services, s.ServicesAlone())
}

// Container returns the runtime as one of the environment's containers.
func (r Runtime) Container() Container {
	c := Container{NamedPorts: r.Ports, Home: *cmp.Or(r.Home, &HomeVolume{}), Service: Service{
		Name: runtimeName, Image: r.Image, Command: r.Command, Args: r.Args, WorkingDir: r.WorkingDir, User: r.User, EnvFrom: r.EnvFrom,
		Files: r.Files, Setup: r.Setup, Ready: r.Ready, Init: r.Init, StopTimeoutSeconds: r.StopTimeoutSeconds, Stores: r.Stores,
		Hooks: r.Hooks, Links: r.Links, Common: r.Common,
		// Give a custom image a terminal: many images start a shell or an interpreter, which would exit without one.
		Terminal: r.Image != "",
	}}
	for _, v := range r.Env {
		c.Env = append(c.Env, ServiceVariable(v))
	}
	for _, p := range r.Ports {
		c.Ports = append(c.Ports, p.Port)
	}
	if r.ShmSize != nil {
		c.ShmSize = Bytes(r.ShmSize.String())
	}
	return c
}

// IsRuntime reports whether the container is the runtime.
func (c Container) IsRuntime() bool { return c.Name == runtimeName }

// HomePath returns the path at which the runtime's home is mounted.
func (c Container) HomePath() string { return cmp.Or(c.Home.Path, DefaultHomePath) }

// StopSeconds returns how long the container's processes may take to exit on a cluster. A service has the same default as in docker.
func (c Container) StopSeconds() int32 {
	if c.IsRuntime() {
		return cmp.Or(c.StopTimeoutSeconds, 30)
	}
	return cmp.Or(c.StopTimeoutSeconds, 10)
}

// MinReadySeconds returns how long the container must run before it counts as ready. Without a ready check, only this delay distinguishes a
// running container from one that exits immediately. The default image has its own checks.
func (c Container) MinReadySeconds() int32 {
	switch {
	case c.Ready != nil, c.Once, c.Image == "":
		return 0
	case c.IsRuntime():
		return 5
	default:
		return 3
	}
}

// LinkedAmong reports whether the container's pod needs the link sidecar. See [Service.Linked]. all is the list of the environment's
// containers.
func (c Container) LinkedAmong(all []Container) bool { return c.Linked(servicesOf(all)) }

// Members returns the services, and the runtime as a service named devops. It returns nil if the environment has neither services nor
// volumes.
func (s EnvironmentSpec) Members() []Service {
	if len(s.Services)+len(s.Volumes) == 0 {
		return nil
	}
	return servicesOf(s.Containers())
}

func servicesOf(containers []Container) (all []Service) {
	for _, c := range containers {
		all = append(all, c.Service)
	}
	return all
}

// Linked reports whether the service's pod needs the link sidecar. The sidecar is needed if the service sets localhost or
// dockerResolver, or if any of members has an alias that is not a valid name in the cluster's DNS.
func (s Service) Linked(members []Service) bool {
	return len(s.Localhost) > 0 || s.DockerResolver || slices.ContainsFunc(members, func(m Service) bool {
		return slices.ContainsFunc(m.Aliases, func(alias string) bool { return !InClusterDNS(alias) })
	})
}
