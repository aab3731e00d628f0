package kubectl

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/procfs"

	"github.com/steading-dev/steading/local/platform"
)

// edgeBehindFirewall returns an endpoint of the edge cluster that only provider-runtime can use. The endpoint stays open after the test,
// because the provider needs it to clean up.
func edgeBehindFirewall(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go passToEdge(conn)
		}
	}()
	return "https://" + l.Addr().String()
}

func passToEdge(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	if !fromProvider(conn) {
		return
	}
	edge, err := net.Dial("tcp", strings.TrimPrefix(suite.Edge.Config().Host, "https://"))
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(edge, conn)
		_ = edge.Close()
	}()
	_, _ = io.Copy(conn, edge)
}

// fromProvider reports whether the other end of a connection belongs to provider-runtime's process. It compares both ports, because Linux
// gives the same local port to connections with different destinations.
func fromProvider(conn net.Conn) bool {
	client, server := portOf(conn.RemoteAddr()), portOf(conn.LocalAddr())
	proc, _ := procfs.NewDefaultFS()
	provider, err := proc.Proc(suite.Plane.Supervisor.Pid(platform.Provider))
	if err != nil {
		return false
	}
	for range 5 { // Retry: the kernel's list may skip a socket while others change.
		files, _ := provider.FileDescriptorTargets()
		sockets, _ := proc.NetTCP() //nolint:staticcheck // Netlink would be faster, which does not matter here.
		for _, s := range sockets {
			if s.LocalPort == client && s.RemPort == server && slices.Contains(files, fmt.Sprintf("socket:[%d]", s.Inode)) {
				return true
			}
		}
	}
	return false
}

func portOf(a net.Addr) uint64 { return uint64(netip.MustParseAddrPort(a.String()).Port()) }
