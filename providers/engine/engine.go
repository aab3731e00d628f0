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

// Errors that callers distinguish with [errors.Is].
var (
	// ErrNotFound means that the node has no such workload, image, file, command or network.
	ErrNotFound = errors.New("it does not exist")
	// ErrNotOurs means that the workload's name is taken on the node by something that was not created for this Workload.
	ErrNotOurs = errors.New("it was not created for this Workload")
	// ErrConflict means that the current state does not allow the call. For example, the workload already exists, is running or is not
	// running, or the image is in use.
	ErrConflict = errors.New("the operation is not allowed in the current state")
	// ErrInvalid means that an argument is malformed.
	ErrInvalid = errors.New("invalid argument")
	// ErrPortInUse means that something else listens on a port of [Spec.Publish].
	ErrPortInUse = errors.New("the port is in use")
	// ErrUnsupported means that the node is missing something that workloads need.
	ErrUnsupported = errors.New("the node cannot run workloads")
	// ErrNotImplemented means that this kind of engine does not support a call or a setting. No engine silently ignores a setting.
	ErrNotImplemented = errors.New("not supported on this node")
	// ErrHostKey means that the node presented a host key that is not pinned. The message includes that key.
	ErrHostKey = errors.New("cannot verify the host key")
)

// An Engine runs workloads on one node. It is safe for concurrent use. When a call's context is canceled, the call returns the context's
// error. An id is a [Workload.ID].
type Engine interface {
	Lifecycle
	Access
	Images
	Networks

	// Node describes the machine, or returns [ErrUnsupported].
	Node(ctx context.Context) (Node, error)
	// Ping checks that the node responds, using the cheapest possible call.
	Ping(ctx context.Context) error
	// Watch calls started once the watch is established, and then calls changed for each change. It returns the reason why the watch ended.
	Watch(ctx context.Context, started func(), changed func(Ref)) error
	// Raw passes an operation on a workload to the node unmodified.
	Raw(ctx context.Context, id, operation string, params []byte) ([]byte, error)
	// Close releases the connections.
	Close() error
}

// Lifecycle takes workloads from creation to removal. Start and Stop do nothing to a workload that is in that state already.
type Lifecycle interface {
	// Create creates a stopped workload from an image that the node has, and returns its id. If the workload exists, it returns
	// [ErrConflict].
	Create(ctx context.Context, ref Ref, spec Spec, limits Limits) (string, error)
	// Inspect returns a workload, [ErrNotFound] or [ErrNotOurs].
	Inspect(ctx context.Context, ref Ref) (Workload, error)
	// Start runs a workload. It fails if the command cannot be executed.
	Start(ctx context.Context, id string) error
	// Stop signals a running or suspended workload to exit, and kills it after grace. A zero grace kills it immediately.
	Stop(ctx context.Context, id string, grace time.Duration) error
	// Suspend freezes a running workload's processes.
	Suspend(ctx context.Context, id string) error
	// Resume thaws a suspended workload's processes.
	Resume(ctx context.Context, id string) error
	// Wait returns the exit code once the workload is not running. If a signal killed it, the code is 128 plus the signal number.
	Wait(ctx context.Context, id string) (int, error)
	// SetLimits replaces all limits without a restart. The new limits persist across restarts.
	SetLimits(ctx context.Context, id string, limits Limits) error
	// Remove removes whatever exists of a workload, which may be nothing.
	Remove(ctx context.Context, ref Ref, o RemoveOptions) error
}

// A Checker is an engine that rejects some settings, and can check them in advance. Call Check before removing a workload in order to
// replace it.
type Checker interface {
	// Check returns the error that Create would return for spec and limits, or that CopyTo would return for files. It may create a
	// temporary workload named scratch, which never runs and is left behind only if the call is interrupted.
	Check(ctx context.Context, scratch Ref, spec Spec, limits Limits, files []File) error
}

// A Restarter is an engine that can leave a workload stopped when it exits, as if [Spec.Once] were set.
type Restarter interface {
	// SetRestart sets whether the node restarts a workload when it exits. It applies to workloads without [Spec.Once].
	SetRestart(ctx context.Context, id string, restart bool) error
}

// A Finder is an engine that finds workloads by name, for a control plane that has lost their UIDs.
type Finder interface {
	// FindUID returns the UID that a workload was created with, or [ErrNotFound].
	FindUID(ctx context.Context, namespace, name string) (string, error)
}

// Access provides the logs, commands and files of workloads. A call returns when all output is written.
type Access interface {
	// Logs writes a workload's output. An engine that cannot separate stdout from stderr writes both to stdout.
	Logs(ctx context.Context, id string, o LogOptions, stdout, stderr io.Writer) error
	// Attach connects to a running workload's main process until that exits. Input needs [Spec.Stdin].
	Attach(ctx context.Context, id string, s Streams) error
	// Exec runs a command within a running workload's root, variables and limits, and returns its exit code.
	Exec(ctx context.Context, id string, c Command, s Streams) (int, error)
	// WaitExec returns the exit code of a command whose Exec was interrupted. execID is the ID that was passed to [Command.Record]. If the
	// command never started, or the node no longer has its result, WaitExec returns [ErrNotFound].
	WaitExec(ctx context.Context, id, execID string) (int, error)
	// CopyTo writes a file of f.Size bytes, and creates missing parent directories. For a directory, it sets the owner and mode, and
	// content is nil. Copying works in any state of the workload, and also inside volumes. Neither ".." nor a symlink can escape the
	// workload's root.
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
	// Push uploads an image that Build or Commit has created.
	Push(ctx context.Context, name string, logins Logins) error
	// RemoveImage removes an image name or ID. The image is deleted with its last name. If a workload uses the image, RemoveImage returns
	// [ErrConflict].
	RemoveImage(ctx context.Context, name string) error
	// Prune removes unused images that have no name, and the cache of builds.
	Prune(ctx context.Context) error
	// Build builds an image from a Dockerfile.
	Build(ctx context.Context, b Build, log io.Writer) error
	// Commit creates an image from a workload's files, excluding its volumes.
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
	// ID identifies the machine independently of its IP address. It is empty if the engine has none.
	ID              string
	Type, Version   string
	CPUs            int64
	Memory, Storage int64 // bytes; zero is unknown
	// Architecture is the machine's GOARCH, such as amd64. It is empty if the node runs none of Steading's binaries.
	Architecture string
	// Rootless is true if the machine's firewall does not apply to the workloads' networks.
	Rootless bool
	// Resources are additional documents that the node reports, by name.
	Resources map[string]string
}

// A Network of a node.
type Network struct {
	Name    string
	Subnets []netip.Prefix
}
