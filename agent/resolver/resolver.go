// Package resolver implements the DNS server that replaces docker's resolver in a pod.
//
// The cluster's DNS resolves a service's short name only through the search list in /etc/resolv.conf, and does not have the aliases that
// contain an underscore or a dot. Servers such as nginx read neither that file nor /etc/hosts, and query docker's resolver for the exact
// name instead.
package resolver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/miekg/dns"
)

// Address is the IP address and port of docker's resolver.
const Address = "127.0.0.11:53"

const (
	// maxTTL is how many seconds a client may cache a service's IP address, which changes when the service's pod is replaced.
	maxTTL = 5
	// queryTimeout is the timeout of one query to one nameserver.
	queryTimeout = 2 * time.Second
)

// A Server answers for the names of services, and forwards all other queries.
type Server struct {
	// Nameservers are the pod's nameservers as HOST:PORT, in the order in which they are tried.
	Nameservers []string
	// Suffix turns a service's hostname into its absolute name in the cluster's DNS.
	Suffix string
	// Aliases maps a service's hostname to its aliases that the cluster's DNS does not have.
	Aliases map[string][]string
}

// NameserversIn returns the nameservers that a file in the format of /etc/resolv.conf lists.
func NameserversIn(file string) ([]string, error) {
	config, err := dns.ClientConfigFromFile(file)
	if err != nil {
		return nil, fmt.Errorf("cannot read the pod's nameservers: %w", err)
	}
	var all []string
	for _, host := range config.Servers {
		all = append(all, net.JoinHostPort(host, config.Port))
	}
	return all, nil
}

// Listen starts to serve UDP and TCP at address, until the context is canceled.
func (s Server) Listen(ctx context.Context, address string) error {
	udp, err := new(net.ListenConfig).ListenPacket(ctx, "udp", address)
	if err != nil {
		return err
	}
	tcp, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return errors.Join(err, udp.Close())
	}
	s.serve(ctx, udp, tcp)
	return nil
}

func (s Server) serve(ctx context.Context, udp net.PacketConn, tcp net.Listener) {
	handler := dns.HandlerFunc(func(w dns.ResponseWriter, query *dns.Msg) {
		_ = w.WriteMsg(s.answer(ctx, w.LocalAddr().Network(), query)) // On error, the client repeats its query.
	})
	for _, server := range []*dns.Server{{PacketConn: udp, Handler: handler}, {Listener: tcp, Handler: handler}} {
		go server.ActivateAndServe() //nolint:errcheck // It returns when its socket is closed.
	}
	context.AfterFunc(ctx, func() { _, _ = udp.Close(), tcp.Close() })
}

// answer returns the response to a query. It uses the client's network for its own queries, so that a truncated response makes the client
// retry over TCP.
func (s Server) answer(ctx context.Context, network string, query *dns.Msg) *dns.Msg {
	if len(query.Question) != 1 {
		return new(dns.Msg).SetRcode(query, dns.RcodeFormatError)
	}
	name := query.Question[0].Name
	host, isAlias := s.hostOf(name)
	if host == "" {
		return s.forward(ctx, network, query)
	}
	rewritten := query.Copy()
	rewritten.Question[0].Name = dns.Fqdn(host + s.Suffix)
	response := s.forward(ctx, network, rewritten)
	if response.Rcode == dns.RcodeNameError && !isAlias { // The name is not a service.
		return s.forward(ctx, network, query)
	}
	response.Question = query.Question
	response.Ns = nil // The cluster's zone has no authority over the name.
	for _, record := range response.Answer {
		if header := record.Header(); strings.EqualFold(header.Name, rewritten.Question[0].Name) {
			header.Name = name
			header.Ttl = min(header.Ttl, maxTTL)
		}
	}
	return response
}

// hostOf returns the hostname of the service that an absolute name may refer to, or "". Any name with a single label may be a service.
// Listing the services instead would restart the pod whenever a service is added.
func (s Server) hostOf(name string) (host string, isAlias bool) {
	short := strings.TrimSuffix(name, ".")
	for host, aliases := range s.Aliases {
		for _, alias := range aliases {
			if strings.EqualFold(strings.TrimSuffix(alias, "."), short) {
				return host, true
			}
		}
	}
	if dns.CountLabel(name) == 1 {
		return short, false
	}
	return "", false
}

// forward returns the response of the first nameserver that answers, or a server failure.
func (s Server) forward(ctx context.Context, network string, query *dns.Msg) *dns.Msg {
	client := dns.Client{Net: network, Timeout: queryTimeout}
	for _, nameserver := range s.Nameservers {
		if response, _, err := client.ExchangeContext(ctx, query, nameserver); err == nil {
			response.Compress = true // Without compression, the response could exceed the size that the client accepts.
			return response
		}
	}
	return new(dns.Msg).SetRcode(query, dns.RcodeServerFailure)
}
