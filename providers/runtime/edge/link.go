package edge

import (
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// onLocalhost reports whether the Edge's hosts are the visitor's own machine. Browsers trust those without TLS.
func onLocalhost(p v1alpha1.EdgeParameters) bool { return strings.HasSuffix(domainOf(p), ".localhost") }

// link returns the URL of the first routed host, or "". A login needs TLS, so its links assume it even where a load balancer has the
// certificate.
func link(p v1alpha1.EdgeParameters, hosts []string, certified bool) string {
	if len(hosts) == 0 {
		return ""
	}
	u, usual := url.URL{Scheme: "http", Host: hosts[0]}, int32(80)
	port := p.Exposure.Ingress.Port
	if certified || port == 443 || p.Gate.NeedsLogin() && !onLocalhost(p) {
		u.Scheme, usual = "https", 443
	}
	if port != 0 && port != usual {
		u.Host = net.JoinHostPort(u.Host, strconv.Itoa(int(port)))
	}
	return u.String()
}
