package edge

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// These are the maximum lengths of a DNS name and of a DNS label.
const (
	longestName  = 253
	longestLabel = 63
)

func suffixOf(p v1alpha1.EdgeParameters) string { return p.Exposure.HostSuffix(p.Identity) }

// domainOf returns the domain of the environment's wildcard certificate. Other tenants cannot use this domain even while the environment
// has flat hostnames.
func domainOf(p v1alpha1.EdgeParameters) string {
	return names.Domain(p.Identity.Tenant, p.Identity.Environment, p.Exposure.Zone)
}

// refuseHost returns the reason why a host cannot be exposed, or "".
func refuseHost(s v1alpha1.ExposedService, suffix string) string {
	if !strings.HasSuffix(s.Host, suffix) {
		return fmt.Sprintf("host %s of service %s does not end in %s, the required suffix for this environment", s.Host, s.Name, suffix)
	}
	if why := refuseName(s.Host, "host"); why != "" {
		return why
	}
	if len(s.Service) > longestLabel {
		return fmt.Sprintf("the Service name %s (for the exposed service %s) has %d characters and Kubernetes allows %d: choose a shorter name", s.Service, s.Name, len(s.Service), longestLabel)
	}
	return ""
}

// refuseName returns the reason why a name is not a valid DNS name, or "".
func refuseName(name, what string) string {
	if over := len(name) - longestName; over > 0 {
		return fmt.Sprintf("%s %s has %d characters and DNS allows %d: give the context a DNS zone that is shorter by %d characters", what, name, len(name), longestName, over)
	}
	for label := range strings.SplitSeq(strings.TrimPrefix(name, "*."), ".") {
		if len(label) > longestLabel {
			return fmt.Sprintf("label %s of %s %s has %d characters and DNS allows %d: choose a shorter name", label, what, name, len(label), longestLabel)
		}
		if problems := validation.IsDNS1123Label(label); len(problems) > 0 {
			return fmt.Sprintf("label %q of %s %s is not a valid DNS label: %s", label, what, name, problems[0])
		}
	}
	return ""
}

// covers reports whether a route's host matches host, exactly or by wildcard.
func covers(routed, host string) bool {
	routed, host = strings.ToLower(strings.TrimSuffix(routed, ".")), strings.ToLower(strings.TrimSuffix(host, "."))
	if tail, wild := strings.CutPrefix(routed, "*"); wild {
		return strings.HasPrefix(tail, ".") && len(host) > len(tail) && strings.HasSuffix(host, tail)
	}
	return routed == host
}
