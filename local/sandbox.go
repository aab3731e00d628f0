package local

import (
	"context"

	"github.com/steading-dev/steading/local/internal/apt"
)

// A Sandbox is like a Plane without Kubernetes. It provides a directory, ports and a supervisor for other processes, which may run in a
// node's Linux namespaces.
type Sandbox struct {
	// Supervisor runs the processes. They stop with the sandbox, or when this process exits.
	Supervisor *Supervisor

	plane *Plane
}

// NewSandbox returns an empty sandbox. Stop it when done.
func NewSandbox(name string, progress func(string)) (*Sandbox, error) {
	p, err := newPlane(Options{Name: name, Progress: progress})
	if err != nil {
		return nil, err
	}
	return &Sandbox{Supervisor: p.Supervisor, plane: p}, nil
}

// File returns the path of a file in the sandbox's folder.
func (s *Sandbox) File(path string) string { return s.plane.file(path) }

// ReservePort returns a free port of 127.0.0.1, which no plane takes while the sandbox runs.
func (s *Sandbox) ReservePort() (int, error) { return s.plane.ReservePort() }

// StartNode creates the namespaces of a real node, and a registry that the node can reach. It needs root, and installs any missing
// packages.
func (s *Sandbox) StartNode(ctx context.Context) (*Registry, error) {
	if err := apt.Provide(ctx, s.plane.progress, "a node's namespaces", apt.Node...); err != nil {
		return nil, err
	}
	err := s.plane.startNamespaces(ctx)
	return s.plane.registry, err
}

// OnNode returns a component that runs in the node's namespaces.
func (s *Sandbox) OnNode(name, program string, args ...string) Component {
	return s.plane.onNode(name, program, args...)
}

// NodeFile returns the host path of a file in the node's ${INSIDE} directory.
func (s *Sandbox) NodeFile(path string) string { return s.plane.nodeFile(path) }

// WriteOnNode writes a file to ${INSIDE}, after passing its content through [Sandbox.Expand].
func (s *Sandbox) WriteOnNode(path, content string) error {
	return s.plane.writeNodeConfig(path, content)
}

// Expand replaces ${INSIDE}, ${NODE_ADDRESS} and ${CGROUP} with the node's folder, address and cgroup.
func (s *Sandbox) Expand(text string) string { return s.plane.expandPlaceholders(text) }

// Stop stops the processes, and removes their files.
func (s *Sandbox) Stop() error { return s.plane.Stop() }

// Abandon stops the processes after a failed start, and keeps their logs.
func (s *Sandbox) Abandon() error { return s.plane.abandon() }
