package enter

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"net/url"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/httpstream"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/transport/spdy"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/client"
)

// A namespace holds the pods of an environment on a cluster.
type namespace struct {
	*visit
	login func(context.Context) (*client.Client, error)
}

func (n *namespace) logs(ctx context.Context, query url.Values, out io.Writer) error {
	if n.hook {
		return n.keptLog(ctx, names.HookLog, "a hook that has failed", query, out)
	}
	if n.rolledBack {
		return n.rolledBackLog(ctx, query, out)
	}
	if n.service+n.component == "" && n.env.Spec.ServicesAlone() && len(n.env.Spec.Services) > 1 {
		return n.allLogs(ctx, serviceNames(n.env), query, out)
	}
	p, err := n.chosenPod(ctx)
	if err != nil {
		return err
	}
	api, err := p.via.REST()
	if err != nil {
		return err
	}
	container := n.containerOf(p)
	if first := p.holdingUp(container); n.container == "" && first != container {
		n.say("Container %s has not started. This is the log of %s, which runs before it.", container, first)
		container = first
	}
	request := api.Get().AbsPath(p.path("log")).Param("container", container)
	if p.rests(container) && !query.Has("previous") { // The output is that of the run before.
		request.Param("previous", "true")
	}
	for key := range query {
		request.Param(key, query.Get(key))
	}
	log, err := request.Stream(ctx)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, log)
	return errors.Join(err, log.Close())
}

func (n *namespace) exec(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	return n.whileAllowed(ctx, recheck, func(ctx context.Context) error { return n.execInPod(ctx, query, s) })
}

func (n *namespace) execInPod(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
	if err := n.checkLasting(); err != nil {
		return err
	}
	p, err := n.chosenPod(ctx)
	if err != nil {
		return err
	}
	if !p.runs(n.containerOf(p)) {
		return n.lacks("running container " + cmp.Or(n.container, n.service, n.containerOf(p)))
	}
	if n.needsAgent && !p.takesSettings(n.containerOf(p)) {
		return errNoSettings
	}
	if p.hasAgent(n.containerOf(p)) {
		p.session = n.platform.Session(ctx)
		if err := p.execByAgent(ctx, n.containerOf(p), n.user, query["command"], s); !errors.Is(err, errNoSession) {
			return err
		}
	}
	query.Set("container", n.containerOf(p))
	return checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error { return p.exec(ctx, query, s) })
}

func (n *namespace) port(ctx context.Context, service, port string) (carrier, error) {
	_, _, err := n.backend(ctx, service, port)
	through := *n.visit
	through.service, _, _ = serviceTarget(n.env, service, port) // The backend reports a bad target.
	tunnel := newTunnel(ctx, &namespace{visit: &through, login: n.login})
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
		return carryToPod(remote, number, conn)
	}, err
}

func (p pod) dial() (httpstream.Connection, error) {
	cfg, at, err := locate(p.via, p.path("portforward"), nil)
	if err != nil {
		return nil, err
	}
	first, err := portforward.NewSPDYOverWebsocketDialer(at, cfg)
	if err != nil {
		return nil, err
	}
	transport, upgrader, err := spdy.RoundTripperFor(cfg)
	if err != nil {
		return nil, err
	}
	second := spdy.NewDialer(upgrader, &http.Client{Transport: transport}, http.MethodPost, at)
	remote, _, err := portforward.NewFallbackDialer(first, second, needsSPDY).Dial(portforward.PortForwardProtocolV1Name)
	return remote, err
}

// carryToPod opens the two streams that the kubelet expects for a connection.
func carryToPod(remote httpstream.Connection, port string, conn io.ReadWriter) error {
	open := func(kind string) (httpstream.Stream, error) {
		h := http.Header{}
		h.Set(corev1.StreamType, kind)
		h.Set(corev1.PortHeader, port)
		h.Set(corev1.PortForwardRequestIDHeader, "0")
		return remote.CreateStream(h)
	}
	failure, err := open(corev1.StreamTypeError)
	if err != nil {
		return err
	}
	data, err := open(corev1.StreamTypeData)
	if err != nil {
		return err
	}
	message := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(failure)
		message <- text
	}()
	go func() {
		_, _ = io.Copy(data, conn)
		_ = data.Close()
	}()
	_, err = io.Copy(conn, data)
	_ = data.Reset() // Input that nobody reads would hold up the other stream.
	if text := <-message; len(text) > 0 {
		return errors.New(string(text))
	}
	return err
}
