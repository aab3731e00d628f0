package local

import (
	"net"
	"path/filepath"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

func TestContainerdIsNotReadyWhileItRecovers(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "containerd.sock")
	short, done, err := shortPath(socket)
	if err != nil {
		t.Fatal(err)
	}
	defer done()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "unix", short)
	if err != nil {
		t.Fatal(err)
	}
	var recovered atomic.Bool
	server := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		if !recovered.Load() {
			return status.Error(codes.Unknown, "server is not initialized yet") // The error of containerd 1.6.
		}
		return stream.SendMsg(wrapperspb.String("0.1.0"))
	}))
	go func() { _ = server.Serve(listener) }()
	defer server.Stop()

	if servesCRI(t.Context(), socket) == nil {
		t.Error("containerd counts as ready during its recovery")
	}
	recovered.Store(true)
	if err := servesCRI(t.Context(), socket); err != nil {
		t.Errorf("after the recovery: %v", err)
	}
}
