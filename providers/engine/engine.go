// Package engine is the interface between provider-engine's controllers and the machines that run workloads.
// Each kind of endpoint has a package that implements it, and package conformance tests them all.
package engine

import (
	"context"
	"errors"
	"io"
	"net/netip"
	"time"
)

// Errors that callers tell apart with [errors.Is].
var (
	// ErrNotFound means that the node has no such workload, image, file, command or network.
	ErrNotFound = errors.New("it does not exist")
	// ErrNotOurs means that something else has the workload's name.
	ErrNotOurs = errors.New("it was not created for this Workload")
	// ErrConflict means that the state forbids the call: a workload exists, runs or does not run, or an image is in use.
	ErrConflict = errors.New("its state does not allow that")
	// ErrInvalid means that an argument is malformed.
	ErrInvalid = errors.New("invalid argument")
	// ErrPortInUse means that something else listens on a port of [Spec.Publish].
	ErrPortInUse = errors.New("the port is in use")
	// ErrUnsupported means that the node lacks something that workloads need.
	ErrUnsupported = errors.New("the node cannot run workloads")
	// ErrNotImplemented means that this kind of engine lacks a call or a setting. No engine ignores a setting.
	ErrNotImplemented = errors.New("this kind of node does not offer that")
	// ErrHostKey means that the node showed a host key that is not pinned. The message has that key.
	ErrHostKey = errors.New("the host key is not pinned")
)

// An Engine runs workloads on one node. It is safe for concurrent use. Each call ends with its context, and then returns the
// context's error. An id is a [Workload.ID].
type Engine interface {
	Lifecycle
	Access
	Images
	Networks

	// Node describes the machine, or returns [ErrUnsupported].
	Node(ctx context.Context) (Node, error)
	// Ping is the cheapest call that the node has to answer.
	Ping(ctx context.Context) error
	// Watch calls started once changes are reported, and then changed for each. It returns why it has ended.
	Watch(ctx context.Context, started func(), changed func(Ref)) error
	// Raw passes an operation on a workload to the node as it is.
	Raw(ctx context.Context, id, operation string, params []byte) ([]byte, error)
	// Close releases the connections.
	Close() error
}

// Lifecycle takes workloads from creation to removal. Start and Stop do nothing to a workload that is in that state already.
type Lifecycle interface {
	// Create creates a stopped workload from an image that the node has, and returns its id. An existing one is an [ErrConflict].
	Create(ctx context.Context, ref Ref, spec Spec, limits Limits) (string, error)
	// Inspect returns a workload, [ErrNotFound] or [ErrNotOurs].
	Inspect(ctx context.Context, ref Ref) (Workload, error)
	// Start runs a workload. It fails if the command cannot be executed.
	Start(ctx context.Context, id string) error
	// Stop asks a workload to exit, also a suspended one, and kills it after grace. Zero kills at once.
	Stop(ctx context.Context, id string, grace time.Duration) error
	// Suspend freezes a running workload's processes.
	Suspend(ctx context.Context, id string) error
	// Resume thaws a suspended workload's processes.
	Resume(ctx context.Context, id string) error
	// Wait returns the exit code once the workload does not run. A signal gives 128 plus its number.
	Wait(ctx context.Context, id string) (int, error)
	// SetLimits replaces all limits without a restart. They also hold after one.
	SetLimits(ctx context.Context, id string, limits Limits) error
	// Remove removes whatever exists of a workload, which may be nothing.
	Remove(ctx context.Context, ref Ref, o RemoveOptions) error
}

// A Checker is an engine that refuses some settings. Ask it before removing a workload to replace it.
type Checker interface {
	// Check returns the error that Create, or CopyTo of the files, would refuse their arguments with. It may create a workload as
	// scratch, which never runs, and is left only if the call is interrupted.
	Check(ctx context.Context, scratch Ref, spec Spec, limits Limits, files []File) error
}

// A Restarter is an engine that can leave a workload stopped when it exits, as if it ran once.
type Restarter interface {
	// SetRestart says whether the node restarts a workload that does not run once.
	SetRestart(ctx context.Context, id string, restart bool) error
}

// A Finder is an engine that finds workloads by name, for a control plane that has lost their UIDs.
type Finder interface {
	// FindUID returns the UID that a workload was created with, or [ErrNotFound].
	FindUID(ctx context.Context, namespace, name string) (string, error)
}

// Access reaches into workloads. A call returns when all output is written.
type Access interface {
	// Logs writes what a workload has printed. An engine that cannot tell the streams apart writes both to stdout.
	Logs(ctx context.Context, id string, o LogOptions, stdout, stderr io.Writer) error
	// Attach connects to a running workload's main process until that exits. Input needs [Spec.Stdin].
	Attach(ctx context.Context, id string, s Streams) error
	// Exec runs a command within a running workload's root, variables and limits, and returns its exit code.
	Exec(ctx context.Context, id string, c Command, s Streams) (int, error)
	// WaitExec returns the exit code of a command whose Exec was interrupted, by what [Command.Record] got. A command that never
	// started, or that the node has forgotten, is an [ErrNotFound].
	WaitExec(ctx context.Context, id, execID string) (int, error)
	// CopyTo writes a file of f.Size bytes, and creates missing parents. For a directory it sets owner and mode, and content is nil.
	// Copies work in any state, also in volumes. Neither ".." nor a symlink leads out of the workload's root.
	CopyTo(ctx context.Context, id string, f File, content io.Reader) error
	// CopyFrom opens a regular file, following symlinks. Anything else is an [ErrInvalid].
	CopyFrom(ctx context.Context, id, path string) (File, io.ReadCloser, error)
}

// Images manages a node's images. A malformed name is an [ErrInvalid].
type Images interface {
	// Image returns an image that Create can use, or [ErrNotFound].
	Image(ctx context.Context, name string) (Image, error)
	// ListImages returns the node's images.
	ListImages(ctx context.Context) ([]Image, error)
	// RemoteDigest asks the registry for an image's digest, as sha256:hex.
	RemoteDigest(ctx context.Context, name string, logins Logins) (string, error)
	// Pull fetches an image.
	Pull(ctx context.Context, name string, logins Logins) error
	// Push uploads what Build or Commit has made.
	Push(ctx context.Context, name string, logins Logins) error
	// RemoveImage removes a name or an ID, and the image with its last name. One that a workload uses is an [ErrConflict].
	RemoveImage(ctx context.Context, name string) error
	// Prune removes unused images that have no name, and the cache of builds.
	Prune(ctx context.Context) error
	// Build builds an image from a Dockerfile.
	Build(ctx context.Context, b Build, log io.Writer) error
	// Commit makes an image of a workload's files, without its volumes.
	Commit(ctx context.Context, id string, names []string) error
}

// Networks manages the shared networks of a node, which workloads can join in addition to their own.
type Networks interface {
	// ListNetworks returns the node's shared networks.
	ListNetworks(ctx context.Context) ([]Network, error)
	// Connect adds a workload to a network. The zero address lets the node choose.
	Connect(ctx context.Context, id, network string, address netip.Addr) error
	// Disconnect removes a workload from a network.
	Disconnect(ctx context.Context, id, network string) error
}

// A Node describes a machine, as the machine reports it.
type Node struct {
	Type, Version   string
	CPUs            int64
	Memory, Storage int64 // bytes; zero is unknown
	// Architecture as Go names it, such as amd64. Empty: the node runs no program of ours.
	Architecture string
	// Rootless is true if the workloads' networks are out of the reach of the machine's firewall.
	Rootless bool
	// Resources are further documents of the node, by name.
	Resources map[string]string
}

// A Network of a node.
type Network struct {
	Name    string
	Subnets []netip.Prefix
}
