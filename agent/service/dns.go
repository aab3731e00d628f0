package service

import (
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"
)

// A DNS server caches a negative response for up to 30 seconds, which would delay each step of the services' start order by that long.
// To avoid the cache, the hostname that reports a service as healthy has HealthPorts named ports, and each query requests an SRV record under
// another name. A full cycle through the ports and their [srvFormats] takes longer than a negative response is cached.
const (
	HealthPorts  = 24
	pollInterval = 250 * time.Millisecond
	// queryTimeout is the timeout of one DNS query.
	queryTimeout = 2 * time.Second
)

// srvFormats lists the names under which CoreDNS serves a port's SRV record, and which it caches separately. Only the first is standard. More
// ports would also provide more names, but each port slows down the creation of the Service and of its endpoints.
var srvFormats = [...]string{"_%s._tcp.%s", "%s._tcp.%s", "_%s.tcp.%s", "_%s._.%s", "%s.tcp.%s", "%s._.%s"}

// HealthPort returns the name of the ith of the [HealthPorts] ports.
func HealthPort(i int) string { return "p" + strconv.Itoa(i) }

// A Resolver is the subset of [net.Resolver] that [DNS] uses.
type Resolver interface {
	LookupHost(ctx context.Context, host string) ([]string, error)
	LookupSRV(ctx context.Context, service, proto, name string) (string, []*net.SRV, error)
}

// DNS finds the services of one namespace.
type DNS struct {
	Resolver Resolver
	// Suffix makes a hostname absolute, so that a missing service is not resolved in another search domain.
	Suffix string
	// AwaitPolicies, if set, is called with the IP address of each dependency. It waits until the network lets the pod connect to it.
	AwaitPolicies func(ctx context.Context, address string)
}

func suffixIn(resolvConf string) string {
	for line := range strings.Lines(resolvConf) {
		if f := strings.Fields(line); len(f) > 1 && f[0] == "search" && strings.Contains(f[1], ".svc.") {
			return "." + strings.TrimSuffix(f[1], ".") + "."
		}
	}
	return ""
}

// addresses returns a host's sorted IP addresses, or nil if the lookup fails.
func (d DNS) addresses(ctx context.Context, host string) []string {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	found, _ := d.Resolver.LookupHost(ctx, host+d.Suffix) // Ignore the error: every caller retries.
	slices.Sort(found)
	return found
}

// pods returns the SRV records of the pods behind a hostname given as [Wait.Healthy].
func (d DNS) pods(ctx context.Context, host string) []*net.SRV {
	// Derive the name from the clock, so that all pods query the same name at the same time. Otherwise one pod could get a negative
	// response that was cached for another pod's earlier query.
	turn := int(time.Now().UnixMilli() / pollInterval.Milliseconds() % int64(HealthPorts*len(srvFormats)))
	port, format := HealthPort(turn/len(srvFormats)), srvFormats[turn%len(srvFormats)]
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	for _, f := range slices.Compact([]string{srvFormats[0], format}) { // Other DNS servers serve only the standard name.
		if _, found, _ := d.Resolver.LookupSRV(ctx, "", "", fmt.Sprintf(f, port, host+d.Suffix)); len(found) > 0 {
			return found
		}
	}
	return nil
}

// resolve returns the IP address of the awaited pod, or "" if the condition of the Wait is not met.
func (d DNS) resolve(ctx context.Context, w Wait) string {
	var current []string
	if w.Healthy != "" {
		pods := d.pods(ctx, w.Healthy)
		if len(pods) == 0 {
			return ""
		}
		// Resolve without a suffix: the SRV target is the pod's absolute DNS name.
		current = DNS{Resolver: d.Resolver}.addresses(ctx, pods[0].Target)
	}
	for _, address := range d.addresses(ctx, w.Host) {
		if len(current) == 0 || slices.Contains(current, address) {
			return address
		}
	}
	return ""
}

// WaitingMessage begins the line that is logged for each service that has to be awaited.
const WaitingMessage = "waiting for service"

// Await returns once the condition of each Wait has been met.
func (d DNS) Await(ctx context.Context, all []Wait, log io.Writer) error {
	for _, w := range all {
		var address string
		resolves := func() bool {
			address = d.resolve(ctx, w)
			return address != ""
		}
		if !resolves() {
			_, _ = fmt.Fprintln(log, WaitingMessage, w.Host)
			if err := until(ctx, resolves); err != nil {
				return err
			}
		}
		if d.AwaitPolicies != nil {
			d.AwaitPolicies(ctx, address)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return nil
}

func until(ctx context.Context, holds func() bool) error {
	for !holds() {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
	return nil
}
