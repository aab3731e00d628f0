package engine

import (
	"net/netip"
	"time"
)

// A Ref identifies a workload by the namespace, name and UID of its object. It is known before the workload is created, so that the
// workload can be found again after a crash.
type Ref struct{ Namespace, Name, UID string }

// A Spec holds the settings that cannot change once a workload is created. Zero values inherit the image's settings.
type Spec struct {
	// Revision is stored with the workload, and is returned by Inspect.
	Revision string
	// Group is the name of the EngineGroup that placed the workload, if any.
	Group string

	Image string
	// Command replaces the image's entrypoint and arguments, and Args only the arguments.
	Command, Args []string
	// Env may hold secrets.
	Env        map[string]string
	WorkingDir string
	// User is user or user:group, by number or by a name in the image.
	User string
	// Once leaves the workload stopped when it exits. Otherwise the node restarts it, whatever the exit code, until Stop.
	Once bool
	// UntilSuccess leaves the workload stopped when it exits with 0.
	UntilSuccess bool `json:",omitempty"`
	// ShmSize is the size of /dev/shm in bytes. Zero means 64 MiB.
	ShmSize int64
	// Stdin keeps input open for Attach, and TTY gives the process a terminal.
	Stdin, TTY bool
	Health     *HealthCheck

	// Publish maps the workload's TCP ports to the IP addresses and ports on the node at which they are reachable.
	Publish map[uint16]netip.AddrPort
	// Volumes maps volume names to paths. A volume belongs to the Ref's UID, and is initialized with the image's files at its path. A
	// workload with at least one volume also gets one for each VOLUME of its image, named by [ImageVolume].
	Volumes map[string]string
	// Existing names the volumes that already hold data. If one of them is missing, Create returns [ErrNotFound] instead of recreating it.
	Existing []string
	DNS      []netip.Addr
	// Log replaces the engine's default log driver.
	Log *Log `json:",omitempty"`

	// CapDrop and CapAdd modify the default capabilities, which are Docker's without NET_RAW. CapDrop is applied first. Names have no CAP_
	// prefix, and ALL drops all capabilities.
	CapDrop, CapAdd []string
	// Setuid lets processes gain privileges, as sudo does.
	Setuid bool

	// The remaining fields give the workload access to the host.
	Binds                   []Bind
	Privileged, HostNetwork bool
	// Raw runs the workload directly on the host's file system, in the directory of the unpacked image.
	Raw bool
}

// A Log names a log driver of docker, with its options.
type Log struct {
	Driver  string
	Options map[string]string
}

// A Bind mounts a path of the host.
type Bind struct {
	Source, Target string
	ReadOnly       bool
}

// A HealthCheck is a command that runs in a workload. The workload is healthy once the command exits with 0.
type HealthCheck struct {
	Command           []string
	Interval, Timeout time.Duration
}

// DefaultTasks is the limit on processes and threads for a Workload that sets none.
const DefaultTasks = 4096

// RemoveOptions control what Remove does.
type RemoveOptions struct {
	// Force kills a running workload. Without it, removing a running workload returns [ErrConflict].
	Force bool
	// KeepVolumes keeps the volumes for the next Create. A workload that has volumes is [Incomplete] meanwhile.
	KeepVolumes bool
}

// A State is the run state of a workload.
type State int

// States of a workload.
const (
	// Incomplete is the state after an interrupted Create or Remove. The workload must be removed before it is created again.
	Incomplete State = iota
	Stopped
	Running
	Restarting
	Suspended
)

// A Workload is a workload's state as its node reports it.
type Workload struct {
	ID       string
	Revision string
	State    State
	Limits   Limits
	// Program is the first word of the workload's command line.
	Program string
	// User is the spec's user, or else the image's.
	User string
	// Volumes maps the names of the workload's volumes to their paths. For an Incomplete workload, it has the names of the remaining
	// volumes.
	Volumes map[string]string
	// Offline is true while the workload runs without its own network. Stopping and starting it reconnects it.
	Offline bool
	// Ports are the ports that are published while the workload runs. They are also set for a stopped workload.
	Ports map[uint16]netip.AddrPort
	// Networks maps the networks that the workload has joined with Connect to its IP addresses there while it runs.
	Networks map[string]netip.Addr
	// StartedAt is according to the node's clock. It is zero only if the workload never ran.
	StartedAt time.Time
	// Restarts counts the restarts since the last Start.
	Restarts int
	// ExitCode is the exit code of the last run. It is set while the workload is Stopped or Restarting.
	ExitCode int
	// OutOfMemory is true if the kernel killed the last run for exceeding its memory. An engine may also set it after the restart.
	OutOfMemory bool
	// Unhealthy is true while a health check fails, or has not passed yet.
	Unhealthy bool
}
