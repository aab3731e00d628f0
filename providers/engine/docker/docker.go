// Package docker runs workloads as containers of a docker daemon.
package docker

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/sshlogin"
)

// Options of an [Engine].
type Options struct {
	// Endpoint is tcp://host:port or unix:///path. With a Tunnel it is ssh://host[:port], and appears only in messages.
	Endpoint string
	// Dialer opens every connection, unless Tunnel is set.
	Dialer *net.Dialer
	// Tunnel connects to the daemon's socket over SSH. The engine closes it.
	Tunnel *sshlogin.Tunnel
	// TLS is nil for plain HTTP.
	TLS *tls.Config
	// Untrusted is set for a tenant's daemon, whose responses get tighter size limits.
	Untrusted bool
	// LogDriver is the log driver of new containers, and defaults to "local". LogOptions are its options.
	LogDriver  string
	LogOptions map[string]string
}

// An Engine is an [engine.Engine] for one daemon.
type Engine struct {
	api     *moby.Client
	options Options
	// podman is true if the last response came from Podman, which serves Docker's API but does not have Docker's "local" log driver.
	podman atomic.Bool
}

// New returns an engine. Its first call connects, and negotiates the API version.
func New(o Options) (*Engine, error) {
	e := &Engine{options: o}
	var err error
	if e.api, err = newClient(o, e.received); err != nil {
		return nil, errors.Wrapf(err, "cannot use endpoint %s", o.Endpoint)
	}
	return e, nil
}

func (e *Engine) received(r *http.Response) {
	e.podman.Store(strings.HasPrefix(r.Header.Get("Server"), "Libpod/"))
	e.options.bound(r)
}

var architectures = map[string]string{"x86_64": "amd64", "aarch64": "arm64"}

// Node describes the daemon's machine.
func (e *Engine) Node(ctx context.Context) (engine.Node, error) {
	got, err := e.api.Info(ctx, moby.InfoOptions{})
	if e.podman.Load() {
		return engine.Node{}, fmt.Errorf(
			"%w: the machine runs Podman, which is not supported: install Docker Engine, or connect to the machine over SSH with a process:// endpoint", engine.ErrUnsupported)
	}
	if err != nil {
		return engine.Node{}, failure(ctx, err, "reach docker")
	}
	info := got.Info
	if !info.MemoryLimit || !info.CPUCfsQuota || !info.PidsLimit { // Docker would drop the limits with a warning.
		return engine.Node{}, fmt.Errorf("%w: docker cannot limit memory, CPU and processes on the machine: enable these cgroup controllers", engine.ErrUnsupported)
	}
	return engine.Node{
		ID: info.ID, Type: "docker", Version: info.ServerVersion, CPUs: int64(info.NCPU), Memory: info.MemTotal,
		Architecture: architectures[info.Architecture], Rootless: slices.Contains(info.SecurityOptions, "name=rootless"),
	}, nil
}

// Ping pings the daemon.
func (e *Engine) Ping(ctx context.Context) error {
	_, err := e.api.Ping(ctx, moby.PingOptions{})
	return failure(ctx, err, "reach docker")
}

// Watch follows the daemon's events.
func (e *Engine) Watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	if _, err := e.api.Ping(ctx, moby.PingOptions{NegotiateAPIVersion: true}); err != nil {
		return failure(ctx, err, "reach docker")
	}
	// Set Since, so that the daemon replays its stored events. The daemon responds before it subscribes to new events, so events in between
	// would otherwise be lost.
	stream := e.api.Events(ctx, moby.EventsListOptions{Since: "1", Filters: moby.Filters{}.Add("type", "container").
		Add("label", names.LabelWorkloadUID).Add("event", "start", "die", "stop", "destroy", "update", "pause", "unpause", "health_status")})
	started()
	for {
		select {
		case m := <-stream.Messages:
			changed(refOf(m.Actor.Attributes))
		case err := <-stream.Err:
			return failure(ctx, err, "watch docker's events")
		}
	}
}

// Raw is not implemented.
func (*Engine) Raw(context.Context, string, string, []byte) ([]byte, error) {
	return nil, fmt.Errorf("%w: docker has no raw operations", engine.ErrNotImplemented)
}

// Close closes idle connections. Calls in progress continue, except over SSH.
func (e *Engine) Close() error {
	if e.options.Tunnel != nil {
		return errors.Join(e.api.Close(), e.options.Tunnel.Close())
	}
	return e.api.Close()
}
