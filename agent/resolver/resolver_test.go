package resolver

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/miekg/dns"
)

// sockets returns a UDP socket and a TCP listener on the same free port.
func sockets(t *testing.T) (net.PacketConn, net.Listener) {
	t.Helper()
	for {
		tcp, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = tcp.Close() })
		if udp, err := new(net.ListenConfig).ListenPacket(t.Context(), "udp", tcp.Addr().String()); err == nil {
			t.Cleanup(func() { _ = udp.Close() })
			return udp, tcp
		}
	}
}

// nameserver starts a DNS server that has one A record for each name in zone, and returns its address.
func nameserver(t *testing.T, zone map[string]string) string {
	t.Helper()
	handler := dns.HandlerFunc(func(w dns.ResponseWriter, query *dns.Msg) {
		question, response := query.Question[0], new(dns.Msg).SetReply(query)
		switch ip, exists := zone[strings.ToLower(question.Name)]; {
		case !exists:
			response.Rcode = dns.RcodeNameError
		case question.Qtype == dns.TypeA:
			response.Answer = []dns.RR{&dns.A{Hdr: dns.RR_Header{Name: question.Name, Rrtype: dns.TypeA, Class: dns.ClassINET, Ttl: 30}, A: net.ParseIP(ip)}}
		}
		_ = w.WriteMsg(response)
	})
	udp, tcp := sockets(t)
	for _, server := range []*dns.Server{{PacketConn: udp, Handler: handler}, {Listener: tcp, Handler: handler}} {
		go server.ActivateAndServe() //nolint:errcheck // It returns when its socket is closed.
	}
	return tcp.Addr().String()
}

func resolve(t *testing.T, s Server, network, name string, kind uint16) string {
	t.Helper()
	udp, tcp := sockets(t)
	s.serve(t.Context(), udp, tcp)
	client := dns.Client{Net: network, Timeout: 30 * queryTimeout}
	response, _, err := client.ExchangeContext(t.Context(), new(dns.Msg).SetQuestion(name, kind), tcp.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	if response.Question[0].Name != name {
		t.Errorf("the response is for %s, want %s", response.Question[0].Name, name)
	}
	return strings.Join(strings.Fields(fmt.Sprint(dns.RcodeToString[response.Rcode], " ", response.Answer)), " ")
}

// As reported in nginx/nginx-s3-gateway#2, nginx configurations name docker's resolver.
func TestExactNamesResolveAndOtherQueriesAreForwarded(t *testing.T) {
	s := Server{
		Suffix: ".acme-shop.svc.cluster.local.", Aliases: map[string][]string{"api": {"shop_api", "API.shop"}, "stopped": {"example.org"}},
		Nameservers: []string{nameserver(t, map[string]string{
			"api.acme-shop.svc.cluster.local.": "10.0.0.7", "example.com.": "192.0.2.1", "example.org.": "192.0.2.2", "intranet.": "192.0.2.3",
		})},
	}
	for _, tc := range []struct {
		name string
		kind uint16
		want string
	}{
		{"api.", dns.TypeA, "NOERROR [api. 5 IN A 10.0.0.7]"},
		{"Api.", dns.TypeA, "NOERROR [Api. 5 IN A 10.0.0.7]"},
		{"api.", dns.TypeAAAA, "NOERROR []"},
		{"shop_api.", dns.TypeA, "NOERROR [shop_api. 5 IN A 10.0.0.7]"},
		{"api.shop.", dns.TypeA, "NOERROR [api.shop. 5 IN A 10.0.0.7]"},
		{"example.com.", dns.TypeA, "NOERROR [example.com. 30 IN A 192.0.2.1]"},
		{"intranet.", dns.TypeA, "NOERROR [intranet. 30 IN A 192.0.2.3]"},
		{"example.org.", dns.TypeA, "NXDOMAIN []"}, // The alias of a stopped service must not resolve to a host on the internet.
		{"missing.", dns.TypeA, "NXDOMAIN []"},
		{".", dns.TypeNS, "NXDOMAIN []"},
	} {
		for _, network := range []string{"udp", "tcp"} {
			if got := resolve(t, s, network, tc.name, tc.kind); got != tc.want {
				t.Errorf("%s over %s: %s, want %s", tc.name, network, got, tc.want)
			}
		}
	}
}

func TestANameserverThatDoesNotAnswerIsSkipped(t *testing.T) {
	_, silent := sockets(t)
	s := Server{Nameservers: []string{silent.Addr().String()}}
	if got := resolve(t, s, "udp", "example.com.", dns.TypeA); got != "SERVFAIL []" {
		t.Errorf("without a working nameserver: %s", got)
	}
	s.Nameservers = append(s.Nameservers, nameserver(t, map[string]string{"example.com.": "192.0.2.1"}))
	if got := resolve(t, s, "udp", "example.com.", dns.TypeA); !strings.Contains(got, "192.0.2.1") {
		t.Errorf("with a second nameserver: %s", got)
	}
}

func TestNameserversComeFromResolvConf(t *testing.T) {
	file := filepath.Join(t.TempDir(), "resolv.conf")
	if err := os.WriteFile(file, []byte("search a.svc.cluster.local\nnameserver 10.96.0.10\nnameserver fd00::a\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := NameserversIn(file); err != nil || !slices.Equal(got, []string{"10.96.0.10:53", "[fd00::a]:53"}) {
		t.Errorf("got %v, %v", got, err)
	}
}
