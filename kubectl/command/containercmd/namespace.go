package containercmd

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"

	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/localport"
	"github.com/steading-dev/steading/internal/podport"
)

// A namespace gives access to the pods of an environment on a cluster.
type namespace struct{ *visit }

func (n *namespace) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	return containerexec.WhileAllowed(ctx, &n.Target, func(ctx context.Context) error { return n.execInPod(ctx, query, s) })
}

func (n *namespace) execInPod(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	if err := n.checkLongRunning(); err != nil {
		return err
	}
	p, err := n.chosenPod(ctx)
	if err != nil {
		return err
	}
	if !p.runs(n.containerOf(p)) {
		return n.Missing("running container " + cmp.Or(n.Container, n.Service, n.containerOf(p)))
	}
	if n.needsAgent && !p.remote().HasAgent(n.containerOf(p)) {
		return errNoSettings
	}
	if p.remote().HasAgent(n.containerOf(p)) {
		p.session = n.Client.Session(ctx)
		if err := p.execByAgent(ctx, n.containerOf(p), n.user, query["command"], s); !errors.Is(err, errNoSession) {
			return err
		}
	}
	query.Set("container", n.containerOf(p))
	return containerexec.Checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error { return p.exec(ctx, query, s) })
}

func (n *namespace) port(ctx context.Context, service, port string) (localport.Carrier, error) {
	_, _, err := n.backend(ctx, service, port)
	through := *n.visit
	through.Service, _, _ = serviceTarget(n.Env, service, port) // Ignore the error: n.backend above has returned it.
	tunnel := newTunnel(ctx, &namespace{&through})
	return func(ctx context.Context, conn io.ReadWriter) error {
		p, number, err := n.backend(ctx, service, port)
		if err != nil {
			return err
		}
		if n.byAgent || p.Spec.RuntimeClassName != nil {
			if err := tunnel.carry(ctx, p, number, conn); n.byAgent || !errors.As(err, new(noTunnelError)) {
				return err
			}
		}
		remote, err := p.dial()
		if err != nil {
			return err
		}
		context.AfterFunc(ctx, func() { _ = remote.Close() })
		return podport.Carry(remote, number, conn)
	}, err
}

func (p pod) dial() (httpstream.Connection, error) {
	cfg, at, err := p.via.Locate(p.remote().Path("portforward"), nil)
	if err != nil {
		return nil, err
	}
	return podport.Dial(cfg, at)
}
