package cli

import (
	"cmp"
	"net/netip"
	"os"
	"strings"

	"github.com/steading-dev/steading/local/internal/subnet"
)

// localDomain matches the hostnames of a local platform's environments. Go bypasses an HTTP proxy only for localhost itself.
const localDomain = ".localhost"

func usesProxy() bool {
	return cmp.Or(os.Getenv("HTTP_PROXY"), os.Getenv("http_proxy"), os.Getenv("HTTPS_PROXY"), os.Getenv("https_proxy")) != ""
}

// bypassProxy makes this process and the supervisor connect directly to a real node, which an HTTP proxy cannot reach. It must run before
// the first request, because Go reads the variables only once. The node's network is not known yet, so it lists all possible networks.
func bypassProxy() {
	if !usesProxy() {
		return
	}
	direct := cmp.Or(os.Getenv("NO_PROXY"), os.Getenv("no_proxy"))
	if direct == "*" {
		return
	}
	entries := []string{direct, localDomain}
	for _, network := range subnet.Possible() {
		entries = append(entries, network.String())
	}
	_ = os.Setenv("NO_PROXY", strings.TrimPrefix(strings.Join(entries, ","), ",")) // Setenv fails only for an invalid name.
}

// proxyExports returns the shell lines with which kubectl and curl connect directly to the platform whose registry is at the given host and
// port. Without a proxy, it returns nothing.
func proxyExports(registry string) []string {
	if !usesProxy() {
		return nil
	}
	direct := []string{"localhost", "127.0.0.1", localDomain} // Unlike Go, curl uses a proxy for loopback addresses too.
	if at, err := netip.ParseAddrPort(registry); err == nil {
		direct = append(direct, at.Addr().String()) // For programs that do not support networks in NO_PROXY.
		for _, network := range subnet.Possible() {
			if network.Contains(at.Addr()) {
				direct = append(direct, network.String())
			}
		}
	}
	return []string{`export NO_PROXY="` + strings.Join(direct, ",") + `,${NO_PROXY:-${no_proxy:-}}"`, `export no_proxy="$NO_PROXY"`}
}
