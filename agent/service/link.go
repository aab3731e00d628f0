package service

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Hosts are the two hosts files of a pod.
type Hosts struct {
	// Kubelet is the one that the kubelet writes anew for each container, and Own has the aliases too.
	Kubelet, Own string
}

// Run keeps the aliases current and forwards the local ports, until the context ends.
func (l Link) Run(ctx context.Context, dns DNS, hosts Hosts) error {
	for host, ports := range l.Local {
		for _, port := range ports {
			number := strconv.Itoa(int(port))
			if err := forwardLocal(ctx, number, net.JoinHostPort(host+dns.Suffix, number)); err != nil {
				return fmt.Errorf("cannot offer port %d of service %s on localhost: %w", port, host, err)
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

// WriteHosts gives each alias the present addresses of its service. One whose service does not answer keeps those that it had.
func (l Link) WriteHosts(ctx context.Context, dns DNS, hosts Hosts) error {
	if len(l.Aliases) == 0 {
		return nil
	}
	base, err := os.ReadFile(hosts.Kubelet)
	if err != nil {
		return err
	}
	before, _ := os.ReadFile(hosts.Own) // There is none at first.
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
	// The file is mounted by itself, so it cannot be replaced. It never shrinks either, so that one write changes all of it.
	now := strings.Join(lines, "")
	if now += strings.Repeat("\n", max(0, len(before)-len(now))); now == string(before) {
		return nil
	}
	f, err := os.OpenFile(hosts.Own, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if len(before) == 0 {
		err = f.Chmod(0o666) // The containers have different users.
	}
	if err == nil {
		_, err = f.WriteString(now)
	}
	return errors.Join(err, f.Close())
}

// afterAddress is the rest of a host's line in the hosts file.
func (l Link) afterAddress(host string) string {
	return "\t" + strings.Join(l.Aliases[host], " ") + "\n"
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
			time.Sleep(askEvery) // Out of files, most likely.
			continue
		}
		go join(ctx, in, to)
	}
}

// join copies both ways, and passes on that one side has ended its half.
func join(ctx context.Context, in net.Conn, to string) {
	defer in.Close() //nolint:errcheck // Nobody could be told.
	out, err := (&net.Dialer{Timeout: 10 * time.Second}).DialContext(ctx, "tcp", to)
	if err != nil {
		return
	}
	defer out.Close() //nolint:errcheck // As above.
	done := make(chan struct{})
	go func() {
		defer close(done)
		pour(out, in)
	}()
	pour(in, out)
	<-done
}

func pour(to, from net.Conn) {
	_, err := io.Copy(to, from)
	if tcp, ok := to.(*net.TCPConn); ok && err == nil {
		_ = tcp.CloseWrite()
		return
	}
	_ = to.Close()
}
