package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// Runtime configures the main container of an environment.
//
// +kubebuilder:validation:XValidation:rule="has(self.image) || !has(self.ports) || self.ports.all(p, p.name != 'mcp')",message="the default image has a port called mcp already; choose another name"
// +kubebuilder:validation:XValidation:rule="!has(self.ready) || has(self.image)",message="the default image has health checks of its own; set 'image', or remove 'ready'"
// +kubebuilder:validation:XValidation:rule="!has(self.ready) || has(self.ready.port) || has(self.ready.command) || has(self.ports) && size(self.ports) > 0",message="the readiness check has no port to check; set ready.port, or add an entry to 'ports'"
// +kubebuilder:validation:XValidation:rule="!has(self.setup) || has(self.image)",message="the default image does not support set-up steps; set 'image', or remove 'setup'"
// +kubebuilder:validation:XValidation:rule="!has(self.user) || has(self.image)",message="the default image runs as its own user; set 'image', or remove 'user'"
type Runtime struct {
	// Image to run, such as node:22, from a registry that the operator allows. It runs as the image's own user, without a Kubernetes API
	// token. Each VOLUME that the image declares is persistent. Default: the tenant's or the platform's image at spec.version.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^([a-z0-9]+([.-]+[a-z0-9]+)*:[0-9]+/)?[a-z0-9]+(([._]|__|-+|/)[a-z0-9]+)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@sha256:[0-9a-f]{64})?$')",message="write an image as node:22 or ghcr.io/acme/shop:1.2, with its name in lower case and without https://"
	Image string `json:"image,omitempty"`

	// Command replaces the image's entrypoint. In command, args and ready.command, $(NAME) is replaced with the variable NAME if its entry
	// in env takes the value from a Secret or ConfigMap (with the field from). Everything else is passed as written. Default: the image's
	// entrypoint.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Command []string `json:"command,omitempty"`

	// Args are the command's arguments. Default: the image's arguments, or none if command is set.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Args []string `json:"args,omitempty"`

	// WorkingDir is the absolute path in which the command and shells start. Default: the image's working directory.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^/`
	WorkingDir string `json:"workingDir,omitempty"`

	// User that runs the command, in docker's format: 1000, 1000:1000 or node. Default: the image's user.
	// +optional
	// +kubebuilder:validation:MaxLength=65
	// +kubebuilder:validation:Pattern=`^([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*)(:([0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]*))?$`
	User string `json:"user,omitempty"`

	// Env are the runtime's environment variables. They override those of envFrom. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=64
	Env []Variable `json:"env,omitempty"`

	// EnvFrom are Secrets or ConfigMaps in the tenant's namespace whose keys become variables, 256 KiB at most. Later ones override earlier
	// ones. A change of their data restarts the runtime once it is no longer in use. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	EnvFrom []VariablesFrom `json:"envFrom,omitempty"`

	// Files are read-only configuration files. A change of the data in a Secret or ConfigMap restarts the runtime once it is no longer in
	// use. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=128
	Files []File `json:"files,omitempty"`

	// Ports that the runtime listens on. Each gets the Service <tenant>-<port name>, which expose.services can name. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Ports []Port `json:"ports,omitempty"`

	// Home is the volume that persists across stops and restarts. Default: 2Gi at /home/steading.
	// +optional
	Home *HomeVolume `json:"home,omitempty"`

	// Setup lists commands that run in order before the runtime's own command, in its container and as its user. They start in the folder
	// of the cloned repository, or else in the working directory. Their output goes to the container's log. If one fails, the container
	// exits and is restarted. The runtime is ready only after all of them have succeeded. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=16
	Setup []SetupStep `json:"setup,omitempty"`

	// Ready is the check that decides whether the runtime is ready, and whether a change is rolled back. It never restarts the
	// runtime. Default: the runtime is ready when it has run for five seconds.
	// +optional
	Ready *ReadyCheck `json:"ready,omitempty"`

	// Init runs an init process as the container's first process, as docker run --init does. The init process reaps orphaned processes. It
	// also lets a backup freeze the command, and lets a stop terminate commands that ignore signals when they run as the first process. Set
	// init to false for a command that must be the first process. Default on a cluster: true if the command is known, and is not an init
	// process itself. Default on a machine: true if command is set, or if the image starts only a shell, an interpreter or sleep.
	// +optional
	Init *bool `json:"init,omitempty"`

	// StopTimeoutSeconds is how long processes may take to exit at a stop or a change, before they are killed. A stop finishes as soon as
	// all of them have exited. Default: 30 on a cluster, and the operator's setting or 10 on a machine.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	StopTimeoutSeconds int32 `json:"stopTimeoutSeconds,omitempty"`

	// ShmSize is the size of /dev/shm. Data that is written there counts toward the runtime's memory. Default: 64Mi.
	// +optional
	// +kubebuilder:validation:XValidation:rule="string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')",message="shmSize must be a number of at least 1 with a unit, such as 256Mi or 2Gi"
	ShmSize *resource.Quantity `json:"shmSize,omitempty"`

	// Stores specify how to back up a database that runs in the runtime, in the same way as the stores of an entry of spec.services. The
	// database's data must be on a volume that is listed in mounts. Default: the volumes are copied as they are.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Stores []Store `json:"stores,omitempty"`

	// Hooks are commands that run in the runtime's container before and after backups, and after restores. Default: none.
	// +optional
	Hooks *Hooks `json:"hooks,omitempty"`

	Links  `json:",inline"`
	Common `json:",inline"`
}

// A ReadyCheck tests whether the runtime is ready, with a TCP connection, an HTTP request or a command.
//
// +kubebuilder:validation:XValidation:rule="!has(self.command) || !has(self.port) && !has(self.path)",message="a readiness check cannot combine 'command' with 'port' or 'path'"
type ReadyCheck struct {
	// Port that has to accept a TCP connection from outside the container. Default: the first of the runtime's ports.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port,omitempty"`
	// Path for which the port has to answer an HTTP GET with a status from 200 to 399. Default: a connection is enough.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^/[!-~]*$')",message="write a path such as /healthz, without host and spaces"
	Path string `json:"path,omitempty"`
	// Command that has to exit with 0 within timeoutSeconds, in the runtime's container and without a shell. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Command []string `json:"command,omitempty"`
	// WithinSeconds is how long after its start the runtime may take to pass the check. After that, the environment counts as failed until
	// the check passes, and a change is rolled back. Default: 120.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=1500
	WithinSeconds int32 `json:"withinSeconds,omitempty"`
	// TimeoutSeconds is how long one run of the check may take. It has no effect on a machine. Default: 10.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=600
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// Check returns the runtime's ready check with its defaults, or nil.
func (r Runtime) Check() *ReadyCheck { return r.Container().Check() }

// A Variable is an environment variable of a runtime or a CI runner.
//
// +kubebuilder:validation:XValidation:rule="!has(self.value) || !has(self.from)",message="set either 'value' or 'from'"
type Variable struct {
	// Name of the variable. Names that begin with STEADING_ are reserved for the platform.
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Pattern=`^[A-Za-z_][A-Za-z0-9_.-]*$`
	// +kubebuilder:validation:XValidation:rule="!self.startsWith('STEADING_')",message="variables that begin with STEADING_ are set by the platform; choose another name"
	Name string `json:"name"`
	// Value of the variable, passed as written. In spec.runtime, $(STEADING_SECRET_<NAME>) is replaced with a generated secret. Default:
	// empty.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Value string `json:"value,omitempty"`
	// From selects the Secret or ConfigMap key that contains the value. It is allowed only in spec.runtime. A change of the data restarts
	// the runtime once the runtime is no longer in use.
	// +optional
	From *KeyReference `json:"from,omitempty"`
}

// VariablesFrom names an object whose keys become variables.
type VariablesFrom struct {
	// Kind is Secret or ConfigMap.
	// +kubebuilder:validation:Enum=Secret;ConfigMap
	Kind string `json:"kind"`
	// Name of the object in the tenant's namespace.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
}

// A Port of the runtime.
type Port struct {
	// Name of the port, and the first label of its host name if it is exposed.
	// +kubebuilder:validation:MaxLength=30
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Port is the TCP port number. The port's Kubernetes Service exposes it under this number, and also as port 80.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port int32 `json:"port"`
}

// HomeVolume is the runtime's volume.
type HomeVolume struct {
	// Size of the volume, which counts toward spec.size.storage. It can grow if the storage class allows that, and never shrinks. Default:
	// 2Gi, or the volume's current size.
	// +optional
	// +kubebuilder:validation:XValidation:rule="string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')",message="the home volume's size must be a number of at least 1 with a unit, such as 500Mi or 10Gi"
	Size *resource.Quantity `json:"size,omitempty"`
	// Path at which the volume is mounted, such as the home of the image's user. The volume is initialized with the image's files at that
	// path, and unmodified files are updated with a new image. Default: /home/steading, which is then also HOME.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.matches('^/[A-Za-z0-9_][A-Za-z0-9_.-]*(/[.]?[A-Za-z0-9_][A-Za-z0-9_.-]*)*$')",message="write an absolute path such as /var/lib/data, without ~, .. or a trailing slash; its first directory may not begin with a dot"
	Path string `json:"path,omitempty"`
	// KeepUserHome also stores the home directory of the runtime's user, such as /root, on the volume when the volume is mounted at a
	// different path. Unmodified files in that directory are updated when the image changes. Default false.
	// +optional
	KeepUserHome bool `json:"keepUserHome,omitempty"`
}

// A Repository is a git repository that is cloned into the home.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretRef) || !self.url.startsWith('http://')",message="credentials can be sent only over HTTPS or SSH; change the url"
// +kubebuilder:validation:XValidation:rule="has(self.secretRef) || !self.url.matches('^(ssh://|[^:/]+@)')",message="SSH needs a private key and the server's host keys; set secretRef to a Secret with ssh-privatekey and known_hosts"
type Repository struct {
	// URL of the repository as git clone accepts it, with https, http or SSH, and without a password. The clone's folder is named after the
	// last part of the URL, without .git. Changing to another URL of the same repository keeps the clone.
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.matches('^(https?://([A-Za-z0-9_.%+-]+@)?[A-Za-z0-9.-]+(:[0-9]+)?/|ssh://([A-Za-z0-9_][A-Za-z0-9_.+-]*@)?[A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?/|[A-Za-z0-9_][A-Za-z0-9_.+-]*@[A-Za-z0-9][A-Za-z0-9.-]*:/?)([A-Za-z0-9_.~%+-]+/)*[A-Za-z0-9_%][A-Za-z0-9_.~%+-]*/?$') && !self.contains(':-')",message="write a URL such as https://git.example.com/acme/shop or git@git.example.com:acme/shop.git, with %20 for a space; a password belongs in the Secret named by secretRef"
	// +kubebuilder:validation:XValidation:rule="!self.matches('^https?://(glpat-[^/@]*|[^/@]{40,})@')",message="the name before @ looks like a token; remove it, and put a token into the Secret named by secretRef"
	URL string `json:"url"`
	// Ref is a branch, a tag, a commit, or a full ref name such as refs/pull/7/head. After a change, the new ref is checked out if the
	// working tree is clean. Default: the repository's default branch.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_][A-Za-z0-9_./+@#=-]*$`
	Ref string `json:"ref,omitempty"`
	// SecretRef names a Secret in the tenant's namespace with the credentials for the git server. For HTTPS, its keys are password (which
	// may be a token), username and ca.crt. For SSH, they are ssh-privatekey, known_hosts and passphrase. Set the keys that the server
	// needs. Every process in the runtime can read them, unless inspect applies. Default: none.
	// +optional
	SecretRef *LocalSecretReference `json:"secretRef,omitempty"`
	// Inspect applies to an HTTPS repository with secretRef in an environment with an allowlist of hosts. If true, the egress proxy
	// terminates TLS on the URL's port and adds the token, so that the pods never have it. If false, the runtime gets the Secret. Default
	// true. A change restarts the pods.
	// +optional
	Inspect *bool `json:"inspect,omitempty"`
}
