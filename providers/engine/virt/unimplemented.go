package virt

import (
	"context"
	"io"
	"net/netip"

	"github.com/steading-dev/steading/providers/engine"
)

var (
	// yavirtd has calls to join and leave networks, but they do nothing.
	errNetworks = notImplemented("additional networks")
	// yavirtd uses its own image hub, and reports no digests from it.
	errRegistry = notImplemented("images in registries")
)

// Attach is not implemented.
func (*Engine) Attach(context.Context, string, engine.Streams) error {
	return notImplemented("attaching to a main process")
}

// ListNetworks is not implemented.
func (*Engine) ListNetworks(context.Context) ([]engine.Network, error) { return nil, errNetworks }

// Connect is not implemented.
func (*Engine) Connect(context.Context, string, string, netip.Addr) error { return errNetworks }

// Disconnect is not implemented.
func (*Engine) Disconnect(context.Context, string, string) error { return errNetworks }

// RemoteDigest is not implemented.
func (*Engine) RemoteDigest(context.Context, string, engine.Logins) (string, error) {
	return "", errRegistry
}

// Push is not implemented.
func (*Engine) Push(context.Context, string, engine.Logins) error { return errRegistry }

// Build is not implemented.
func (*Engine) Build(context.Context, engine.Build, io.Writer) error { return errRegistry }

// Commit is not implemented.
func (*Engine) Commit(context.Context, string, []string) error { return errRegistry }
