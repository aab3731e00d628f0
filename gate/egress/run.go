package egress

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/miekg/dns"

	"github.com/steading-dev/steading/gate/egressproto"
)

// checkEvery is the interval at which the configuration file is read, and the minimum interval between two reports.
const checkEvery = 500 * time.Millisecond

// A Network holds the proxy's access to the network.
type Network struct {
	// Listen opens a TCP port of the proxy's pod.
	Listen func(ctx context.Context, port int32) (net.Listener, error)
	// Queries receives DNS queries over UDP.
	Queries net.PacketConn
	// ClusterDNS is the host and port of the cluster's name server, and Domain is the cluster's domain.
	ClusterDNS, Domain string
	// Lookup resolves a name. It uses the search list unless the name ends with a dot.
	Lookup func(ctx context.Context, host string) ([]netip.Addr, error)
	// Dial opens a TCP connection.
	Dial func(ctx context.Context, to netip.AddrPort) (net.Conn, error)
	// Own lists the IP addresses of the proxy's pod.
	Own []netip.Addr
}

// PodNetwork returns the network of the pod that the process runs in.
func PodNetwork(ctx context.Context) (Network, error) {
	n := Network{
		Listen: func(ctx context.Context, port int32) (net.Listener, error) {
			return new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint(":", port))
		},
		Lookup: func(ctx context.Context, host string) ([]netip.Addr, error) {
			return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
		},
		Dial: func(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", to.String())
		},
	}
	resolver, err := dns.ClientConfigFromFile("/etc/resolv.conf")
	if err != nil || len(resolver.Servers) == 0 {
		return n, errors.Join(errors.New("cannot find the cluster's name server in /etc/resolv.conf"), err)
	}
	n.ClusterDNS, n.Domain = net.JoinHostPort(resolver.Servers[0], resolver.Port), domainIn(resolver.Search)
	own, err := net.InterfaceAddrs()
	if err != nil {
		return n, fmt.Errorf("cannot list the pod's IP addresses: %w", err)
	}
	for _, address := range own {
		if prefix, err := netip.ParsePrefix(address.String()); err == nil {
			n.Own = append(n.Own, prefix.Addr())
		}
	}
	n.Queries, err = new(net.ListenConfig).ListenPacket(ctx, "udp", ":"+strconv.Itoa(egressproto.DNSPort))
	return n, err
}

// domainIn returns the cluster's domain from a pod's search list.
func domainIn(search []string) string {
	for _, suffix := range search {
		if domain, found := strings.CutPrefix(suffix, "svc."); found {
			return strings.TrimSuffix(domain, ".")
		}
	}
	return egressproto.Domain
}

// Run serves the configuration in a file until ctx is done. It reloads the file when it changes, and prints a report to log after each
// change of its state. It returns an error if the file cannot be loaded, because the previous allowlist must not stay in effect.
func Run(ctx context.Context, n Network, file string, log io.Writer) error {
	p := newProxy(n)
	defer p.close()
	var loaded, printed []byte
	for tick := time.Tick(checkEvery); ; {
		content, err := os.ReadFile(file) //nolint:gosec // The path is not from a client.
		if err == nil && !bytes.Equal(content, loaded) {
			err = p.load(ctx, content)
		}
		if err != nil {
			return fmt.Errorf("cannot load the configuration: %w", err)
		}
		loaded = content
		report, err := json.Marshal(p.report())
		if err == nil && !bytes.Equal(report, printed) {
			_, err = fmt.Fprintf(log, "%s\n", report)
		}
		if err != nil {
			return fmt.Errorf("cannot print the report: %w", err)
		}
		printed = report
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-p.failed:
			return err
		case <-tick:
		}
	}
}
