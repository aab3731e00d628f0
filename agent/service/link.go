package service

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/steading-dev/steading/internal/duplex"
)

// Hosts holds the paths of a pod's two hosts files.
type Hosts struct {
	// Kubelet is the file that the kubelet rewrites for each container. Own is a copy that also contains the aliases.
	Kubelet, Own string
}

// Run keeps the aliases current and forwards the local ports, until the context ends.
func (l Link) Run(ctx context.Context, dns DNS, hosts Hosts) error {
	for host, ports := range l.Local {
		for _, port := range ports {
			number := strconv.Itoa(int(port))
			if err := forwardLocal(ctx, number, net.JoinHostPort(host+dns.Suffix, number)); err != nil {
				return fmt.Errorf("cannot forward localhost port %d to service %s: %w", port, host, err)
			}
		}
	}
	for {
		if err := l.WriteHosts(ctx, dns, hosts); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
	}
}

// WriteHosts maps each alias to the current IP addresses of its service. If a service does not resolve, its aliases keep their previous
// addresses.
func (l Link) WriteHosts(ctx context.Context, dns DNS, hosts Hosts) error {
	if len(l.Aliases) == 0 {
		return nil
	}
	base, err := os.ReadFile(hosts.Kubelet)
	if err != nil {
		return err
	}
	before, _ := os.ReadFile(hosts.Own) // The file does not exist at first.
	lines := []string{strings.TrimSpace(string(base)) + "\n"}
	for _, host := range slices.Sorted(maps.Keys(l.Aliases)) {
		rest := l.afterAddress(host)
		addresses := dns.addresses(ctx, host)
		for _, address := range addresses {
			lines = append(lines, address+rest)
		}
		for line := range strings.Lines(string(before)) {
			if len(addresses) == 0 && strings.HasSuffix(line, rest) {
				lines = append(lines, line)
			}
		}
	}
	// The file is bind-mounted, so it cannot be replaced. It is padded to never shrink, so that a single write updates all of it.
	now := strings.Join(lines, "")
	if now += strings.Repeat("\n", max(0, len(before)-len(now))); now == string(before) {
		return nil
	}
	f, err := os.OpenFile(hosts.Own, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if len(before) == 0 {
		err = f.Chmod(0o666) // Writable by all: the containers run as different users.
	}
	if err == nil {
		_, err = f.WriteString(now)
	}
	return errors.Join(err, f.Close())
}

// afterAddress returns the part of a host's line in the hosts file that follows the IP address.
func (l Link) afterAddress(host string) string {
	return "\t" + strings.Join(l.Aliases[host], " ") + "\n"
}

// Forward forwards a local port to an address, until the context ends.
func Forward(ctx context.Context, port, to string) error {
	if err := forwardLocal(ctx, port, to); err != nil {
		return fmt.Errorf("cannot forward localhost port %s to %s: %w", port, to, err)
	}
	<-ctx.Done()
	return nil
}

func forwardLocal(ctx context.Context, port, to string) error {
	for _, local := range []string{"127.0.0.1", "::1"} {
		l, err := new(net.ListenConfig).Listen(ctx, "tcp", net.JoinHostPort(local, port))
		switch {
		case err == nil:
			go forward(ctx, l, to)
		case local != "::1": // A pod may have no IPv6.
			return err
		}
	}
	return nil
}

func forward(ctx context.Context, l net.Listener, to string) {
	defer context.AfterFunc(ctx, func() { _ = l.Close() })()
	for ctx.Err() == nil {
		in, err := l.Accept()
		if err != nil {
			time.Sleep(pollInterval) // Most likely out of file descriptors.
			continue
		}
		go proxy(ctx, in, to)
	}
}

// proxy proxies a connection in both directions, and propagates a half-close.
func proxy(ctx context.Context, in net.Conn, to string) {
	defer in.Close() //nolint:errcheck // There is no caller to report the error to.
	out, err := (&net.Dialer{Timeout: 10 * time.Second}).DialContext(ctx, "tcp", to)
	if err != nil {
		return
	}
	defer out.Close() //nolint:errcheck // As above.
	duplex.Join(in, out)
}
