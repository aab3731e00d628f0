// Package yavirtd is a fake server for yavirtd's protocol, with the states, errors and quirks taken from yavirtd's source. The real server
// needs libvirt with KVM, etcd and an image hub. The fake's guests run nothing.
package yavirtd

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"slices"
	"sync"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/tap"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

// Options configures the fake daemon. The zero value serves without TLS and without authentication.
type Options struct {
	Certificate *tls.Certificate
	Login       engine.Login
	// IgnoreShutdown makes guests stop only when they are forced to.
	IgnoreShutdown bool
}

type server struct {
	yavirt.UnimplementedYavirtdRPCServer

	options  Options
	mu       sync.Mutex
	created  int
	guests   map[string]*machine
	images   map[string]bool
	watchers []chan string
}

// Start serves on this machine until the test ends, and returns host:port.
func Start(t testing.TB, o Options) string {
	t.Helper()
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	options := []grpc.ServerOption{grpc.InTapHandle(func(ctx context.Context, call *tap.Info) (context.Context, error) {
		if o.Login.Username != "" && !slices.Contains(call.Header.Get(o.Login.Username), o.Login.Password) {
			return nil, errors.New("invalid password")
		}
		return ctx, nil
	})}
	if o.Certificate != nil {
		options = append(options, grpc.Creds(credentials.NewServerTLSFromCert(o.Certificate)))
	}
	s := grpc.NewServer(options...)
	yavirt.RegisterYavirtdRPCServer(s, &server{options: o, guests: map[string]*machine{}, images: map[string]bool{}})
	go func() { _ = s.Serve(l) }()
	t.Cleanup(s.Stop)
	return l.Addr().String()
}

func (*server) Ping(context.Context, *yavirt.Nothing) (*yavirt.Daemon, error) {
	return &yavirt.Daemon{Version: "fake"}, nil
}

func (*server) GetInfo(context.Context, *yavirt.Nothing) (*yavirt.Host, error) {
	return &yavirt.Host{Cpus: 16, Memory: 64 << 30, Storage: 1 << 40, Resources: map[string][]byte{"cpumem": []byte(`{"cpu":16,"memory":68719476736}`)}}, nil
}

func (s *server) Events(_ *yavirt.Nothing, stream grpc.ServerStreamingServer[yavirt.GuestID]) (err error) {
	events := make(chan string, 64)
	s.mu.Lock()
	s.watchers = append(s.watchers, events)
	s.mu.Unlock()
	for err == nil {
		select {
		case <-stream.Context().Done():
			return nil
		case id := <-events:
			err = stream.Send(&yavirt.GuestID{Id: id})
		}
	}
	return err
}

func (s *server) announce(id string) {
	for _, events := range s.watchers {
		select {
		case events <- id:
		default:
		}
	}
}

func (s *server) PullImage(_ context.Context, image *yavirt.Image) (*yavirt.Nothing, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.images[image.GetName()] = true
	return &yavirt.Nothing{}, nil
}

func (s *server) RemoveImage(_ context.Context, image *yavirt.Image) (*yavirt.Nothing, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.images, image.GetName())
	return &yavirt.Nothing{}, nil
}

func (s *server) ListImage(context.Context, *yavirt.Nothing) (*yavirt.Images, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	list := &yavirt.Images{}
	for name := range s.images {
		list.Images = append(list.Images, &yavirt.Image{Name: name})
	}
	return list, nil
}
