package hostcheck

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"net"
	"strconv"

	"github.com/steading-dev/steading/local/internal/subnet"
	"github.com/steading-dev/steading/local/toolchain"
)

// The reasons why a machine cannot run containers that are known without root privileges.
var (
	ErrNoPackages    = errors.New("this system is neither Debian 12 or newer, nor Ubuntu 22.04 or newer")
	ErrNotPrivileged = errors.New("real containers need root or sudo")
)

// An UnsuitableError means that this machine cannot run a node even with root privileges. Docker or simulated pods may still work.
type UnsuitableError struct{ Reason string }

// Error returns the reason.
func (e *UnsuitableError) Error() string { return e.Reason }

//go:embed probe.sh
var probe string

// CanRunContainers returns nil if this process can run a node on this machine, and otherwise an error with the reason.
func CanRunContainers(ctx context.Context) error {
	if !HasPackages() {
		return ErrNoPackages
	}
	if !Privileged() {
		return ErrNotPrivileged
	}
	return Probe(ctx)
}

// Probe tries the first steps of starting a node, and returns an [UnsuitableError] if one fails. It needs root privileges.
func Probe(ctx context.Context) error {
	planes, err := toolchain.CacheDir("planes")
	if err != nil {
		return err
	}
	// Use the node's own subnet and interface name, because the firewall's rules may depend on them.
	network, err := subnet.New(func(string) {})
	if err != nil {
		return &UnsuitableError{Reason: err.Error()}
	}
	defer network.Release()
	// The interface does not exist yet, so listen on all IP addresses. The kernel completes the handshake, and nothing is accepted.
	server, err := (&net.ListenConfig{}).Listen(ctx, "tcp4", ":0")
	if err != nil {
		return err
	}
	defer server.Close()                                    //nolint:errcheck // The listener has served nothing.
	port := strconv.Itoa(server.Addr().(*net.TCPAddr).Port) //nolint:forcetypeassert // It is a TCP listener.
	out, err := AsRoot(ctx, "/bin/sh", "-c", probe, "sh", planes, network.Link(), network.Machine(), network.Node(), port).CombinedOutput()
	if err == nil || ctx.Err() != nil {
		return ctx.Err()
	}
	if len(out) == 0 {
		return &UnsuitableError{Reason: "root cannot create the node's namespaces: " + err.Error()}
	}
	return &UnsuitableError{Reason: string(bytes.TrimSpace(out))}
}
