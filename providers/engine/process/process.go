// Package process implements the engine for machines without a container runtime. It runs workloads as transient systemd units, over SSH.
//
// The engine uploads one static binary, the shim, and maintains one session to it that carries all calls. No workload data passes through a
// shell. Images are streamed through the provider, so a node needs neither a route to a registry nor registry credentials.
package process

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"sync"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
	"github.com/steading-dev/steading/providers/engine/sshlogin"
)

// A Dialer opens connections.
type Dialer = func(ctx context.Context, network, address string) (net.Conn, error)

// Options specify how to connect to a machine.
type Options struct {
	// Endpoint is process://[user@]host[:port].
	Endpoint *url.URL
	// User is the SSH user, unless the endpoint names one. The default is root. Any other user needs passwordless sudo.
	User string
	// PrivateKey of that user, without a passphrase.
	PrivateKey []byte
	// HostKeys are the host keys that the machine may present, each as "type base64". If there are none, every call fails with
	// [engine.ErrHostKey].
	HostKeys []string
	// Dial connects to the machine.
	Dial Dialer
	// DialRegistry connects to registries. It defaults to Dial.
	DialRegistry Dialer
	// Root is the machine's folder for workloads and images. Default /var/lib/steading.
	Root string
	// PlainHTTPRegistries are the hosts of registries that may be reached without TLS.
	PlainHTTPRegistries []string
	// Shims is the directory with steading-shim-amd64 and the shims for other architectures. It defaults to the directory of this binary.
	Shims string
}

// An Engine runs workloads on one machine. It connects on demand, and never retries a call.
type Engine struct {
	options    Options
	login      *sshlogin.Login
	registries *http.Transport

	mu      sync.Mutex
	current *attempt
	closed  bool
}

var (
	_ engine.Engine    = (*Engine)(nil)
	_ engine.Checker   = (*Engine)(nil)
	_ engine.Restarter = (*Engine)(nil)
	_ engine.Meter     = (*Engine)(nil)
)

// plainPath matches paths that need no escaping for systemd or overlayfs.
var plainPath = regexp.MustCompile(`^(/\w[\w.-]*)+$`)

const defaultRoot = "/var/lib/steading"

// VolumeFolder returns the directory of a workload's volume on a machine whose [Options.Root] is root.
func VolumeFolder(root string, ref engine.Ref, name string) string {
	return (&store.Workload{Root: store.Root(cmp.Or(root, defaultRoot)), ID: store.IDOf(ref)}).Volume(name)
}

// New checks the options, and returns an engine.
func New(o Options) (*Engine, error) {
	if o.Root = cmp.Or(o.Root, defaultRoot); !plainPath.MatchString(o.Root) {
		return nil, fmt.Errorf("%w: the root directory %q must be an absolute path of letters, digits, dots and dashes", engine.ErrInvalid, o.Root)
	}
	login, err := sshlogin.New(sshlogin.Options{Endpoint: o.Endpoint, User: o.User, PrivateKey: o.PrivateKey, HostKeys: o.HostKeys, Dial: o.Dial})
	if err != nil {
		return nil, err
	}
	if o.DialRegistry == nil {
		o.DialRegistry = o.Dial
	}
	return &Engine{options: o, login: login, registries: newRegistryTransport(o.DialRegistry)}, nil
}

// Node describes the machine, or returns an error that lists its missing requirements.
func (e *Engine) Node(ctx context.Context) (engine.Node, error) {
	return get[engine.Node](ctx, e, wire.Request{Op: wire.Node})
}

// Ping checks that the shim responds.
func (e *Engine) Ping(ctx context.Context) error { return e.do(ctx, wire.Request{Op: wire.Ping}) }

// Watch reports changes, also those made with systemctl.
func (e *Engine) Watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	var ref engine.Ref
	c, err := e.open(ctx, wire.Request{Op: wire.Watch}, nil)
	if err != nil {
		return err
	}
	defer c.end()
	if err := c.ReceiveJSON(&ref); err != nil {
		return err
	}
	for started(); ; changed(ref) {
		if err := c.ReceiveJSON(&ref); err != nil {
			return err
		}
	}
}

// Raw is not implemented.
func (*Engine) Raw(context.Context, string, string, []byte) ([]byte, error) {
	return nil, fmt.Errorf("%w: raw operations need a virt node", engine.ErrNotImplemented)
}

// Build is not implemented.
func (*Engine) Build(context.Context, engine.Build, io.Writer) error {
	return fmt.Errorf("%w: building a Dockerfile requires a docker node", engine.ErrNotImplemented)
}

var errNoNetworks = fmt.Errorf("%w: a process node has no networks to join", engine.ErrNotImplemented)

// ListNetworks is not implemented.
func (*Engine) ListNetworks(context.Context) ([]engine.Network, error) { return nil, errNoNetworks }

// Connect is not implemented.
func (*Engine) Connect(context.Context, string, string, netip.Addr) error { return errNoNetworks }

// Disconnect is not implemented.
func (*Engine) Disconnect(context.Context, string, string) error { return errNoNetworks }
