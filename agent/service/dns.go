package service

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A DNS server remembers for five seconds or more that a name was absent, which would delay each step of the start order by as much.
// So a healthy host has HealthPorts named ports, and each question is for the SRV record of the next. Together they outlast that memory.
const (
	HealthPorts = 24
	askEvery    = 250 * time.Millisecond
	// askFor is how long a question may stay unanswered.
	askFor = 2 * time.Second
)

// HealthPort names one of the ports of a healthy host.
func HealthPort(i int) string { return "p" + strconv.Itoa(i) }

// A Resolver is the part of [net.Resolver] that is used.
type Resolver interface {
	LookupHost(ctx context.Context, host string) ([]string, error)
	LookupSRV(ctx context.Context, service, proto, name string) (string, []*net.SRV, error)
}

// DNS finds the services of one namespace.
type DNS struct {
	Resolver Resolver
	// Suffix makes a host's name absolute, so that no other search domain answers for a service that is absent.
	Suffix string
}

// OwnDNS returns the pod's DNS.
func OwnDNS() DNS {
	settings, _ := os.ReadFile("/etc/resolv.conf") // Without it, names are asked for as they are.
	return DNS{Resolver: net.DefaultResolver, Suffix: suffixIn(string(settings))}
}

func suffixIn(resolvConf string) string {
	for line := range strings.Lines(resolvConf) {
		if f := strings.Fields(line); len(f) > 1 && f[0] == "search" && strings.Contains(f[1], ".svc.") {
			return "." + strings.TrimSuffix(f[1], ".") + "."
		}
	}
	return ""
}

// addresses returns a host's addresses, sorted, or none.
func (d DNS) addresses(ctx context.Context, host string) []string {
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	found, _ := d.Resolver.LookupHost(ctx, host+d.Suffix) // Every caller asks again.
	slices.Sort(found)
	return found
}

// pods returns the records of the pods that a healthy host leads to.
func (d DNS) pods(ctx context.Context, host string) []*net.SRV {
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	// All pods take turns by the clock, or they would spoil each other's questions.
	turn := int(time.Now().UnixMilli() / askEvery.Milliseconds() % HealthPorts)
	_, found, _ := d.Resolver.LookupSRV(ctx, HealthPort(turn), "tcp", host+d.Suffix)
	return found
}

// holds reports whether a wait is over.
func (d DNS) holds(ctx context.Context, w Wait) bool {
	var pods []*net.SRV
	if w.Healthy != "" {
		if pods = d.pods(ctx, w.Healthy); len(pods) == 0 {
			return false
		}
	}
	addresses := d.addresses(ctx, w.Host)
	if len(addresses) == 0 || !w.Current || len(pods) == 0 {
		return len(addresses) > 0
	}
	// Each pod has a name of its own, which is absolute.
	current := DNS{Resolver: d.Resolver}.addresses(ctx, pods[0].Target)
	return len(current) == 0 || slices.Contains(addresses, current[0])
}

// Await returns when each service has been seen as it is asked for.
func (d DNS) Await(ctx context.Context, all []Wait, log io.Writer) error {
	for _, w := range all {
		if d.holds(ctx, w) {
			continue
		}
		_, _ = fmt.Fprintln(log, "waiting for service", w.Host)
		if err := until(ctx, func() bool { return d.holds(ctx, w) }); err != nil {
			return err
		}
	}
	return nil
}

func until(ctx context.Context, holds func() bool) error {
	for !holds() {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(askEvery):
		}
	}
	return nil
}
