package edge

import (
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// onLocalhost reports whether the Edge's hosts are under .localhost, which browsers trust without TLS.
func onLocalhost(p v1alpha1.EdgeParameters) bool { return strings.HasSuffix(domainOf(p), ".localhost") }

// link returns the URL of the first routed host, or "".
func link(p v1alpha1.EdgeParameters, hosts []string, certified bool) string {
	if len(hosts) == 0 {
		return ""
	}
	return p.Exposure.Link(hosts[0], certified, p.Gate.NeedsLogin())
}
