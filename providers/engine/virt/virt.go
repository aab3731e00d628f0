// Package virt implements the engine for yavirt hosts. A workload there is a virtual machine that boots its image, so it has no command,
// variables or ports.
package virt

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
	"sync"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

// Options specify how to connect to yavirtd.
type Options struct {
	// Address is host:port.
	Address string
	Dialer  *net.Dialer
	// TLS verifies the daemon. If it is nil, the connection is unencrypted.
	TLS *tls.Config
	// Login holds the credentials for the daemon, if it requires them. It needs TLS.
	Login engine.Login
}

// An Engine runs guests on one host.
type Engine struct {
	conn *grpc.ClientConn
	api  yavirt.YavirtdRPCClient

	mu sync.Mutex
	// owners caches the owners of the guests that were seen, by ID. A guest that Steading did not create has the zero Ref.
	owners map[string]engine.Ref
	// unreachable is the error of the last failed connection attempt. It is stored here because gRPC passes on only the error's text.
	unreachable error
}

var _ engine.Engine = (*Engine)(nil)

// New returns an engine. It connects when a call needs it.
func New(o Options) (_ *Engine, err error) {
	e, transport := &Engine{owners: map[string]engine.Ref{}}, insecure.NewCredentials()
	if o.TLS != nil {
		transport = handshakes{credentials.NewTLS(o.TLS), e}
	}
	options := []grpc.DialOption{grpc.WithTransportCredentials(transport), grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
		conn, err := o.Dialer.DialContext(ctx, "tcp", address)
		return conn, e.connected(err)
	})}
	if o.Login.Username != "" {
		options = append(options, grpc.WithPerRPCCredentials(login(o.Login)))
	}
	if e.conn, err = grpc.NewClient("passthrough:///"+o.Address, options...); err != nil {
		return nil, err
	}
	e.api = yavirt.NewYavirtdRPCClient(e.conn)
	return e, nil
}

// Node describes the host.
func (e *Engine) Node(ctx context.Context) (engine.Node, error) {
	daemon, err := e.api.Ping(ctx, &yavirt.Nothing{})
	if err != nil {
		return engine.Node{}, e.failed(ctx, "reach yavirtd", err)
	}
	host, err := e.api.GetInfo(ctx, &yavirt.Nothing{})
	version, _, _ := strings.Cut(strings.TrimSpace(daemon.GetVersion()), "\n")
	n := engine.Node{Type: "virt", Version: version, CPUs: host.GetCpus(), Memory: host.GetMemory(), Storage: host.GetStorage(), Resources: map[string]string{}}
	for name, document := range host.GetResources() {
		n.Resources[name] = string(document)
	}
	return n, e.failed(ctx, "describe the host", err)
}

// Ping requests the daemon's version.
func (e *Engine) Ping(ctx context.Context) error {
	_, err := e.api.Ping(ctx, &yavirt.Nothing{})
	return e.failed(ctx, "reach yavirtd", err)
}

// Raw passes an operation, such as vm-get-vnc-port, to yavirtd.
func (e *Engine) Raw(ctx context.Context, id, operation string, params []byte) ([]byte, error) {
	answer, err := e.api.RawEngine(ctx, &yavirt.Operation{Id: id, Name: operation, Params: params})
	return answer.GetData(), e.failed(ctx, "run "+operation, err)
}

// Close closes the connection.
func (e *Engine) Close() error { return e.conn.Close() }

func (e *Engine) connected(err error) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.unreachable = err
	return err
}

// handshakes wraps transport credentials to report the result of each TLS handshake to the engine.
type handshakes struct {
	credentials.TransportCredentials

	engine *Engine
}

func (h handshakes) ClientHandshake(ctx context.Context, authority string, raw net.Conn) (net.Conn, credentials.AuthInfo, error) {
	conn, info, err := h.TransportCredentials.ClientHandshake(ctx, authority, raw)
	return conn, info, h.engine.connected(err)
}

// A login is sent as a header whose name is the username and whose value is the password.
type login engine.Login

func (l login) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return map[string]string{l.Username: l.Password}, nil
}

func (login) RequireTransportSecurity() bool { return true }
