package allowlist

import (
	"cmp"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxAllowed is the maximum number of entries in [steading.Network.Allow].
const maxAllowed = 16

// defaultPorts maps the schemes of servers' URLs to their ports.
var defaultPorts = map[string]string{"http": "80", "https": "443", "ssh": "22"}

// ParseServer parses the URL of a server. It also accepts git's form USER@HOST:PATH. It returns an empty URL if the text is invalid.
func ParseServer(text string) *url.URL {
	if !strings.Contains(text, "://") {
		authority, _, _ := strings.Cut(text, ":")
		text = "ssh://" + authority
	}
	u, _ := url.Parse(text)
	return cmp.Or(u, &url.URL{})
}

// HostOf returns the allowlist's entry for a server. It returns false if a network's pods reach the server without their proxy, because it
// has an IP address as its name, or is a Service of the cluster.
func HostOf(server *url.URL, n *steading.Network) (steading.AllowedHost, bool) {
	name := strings.TrimSuffix(strings.ToLower(server.Hostname()), ".")
	labels := strings.Split(name, ".")
	isService := namespaceOf(server) != "" ||
		len(labels) == 2 && slices.ContainsFunc(n.Allow, func(d steading.Destination) bool { return d.Namespace == labels[1] })
	port := portOf(server)
	return steading.AllowedHost{Name: name, Ports: []int32{port}}, hostname.MatchString(name) && !isService && port != 0
}

// AllowTrusted allows a server of the platform, such as a tenant's registry, wherever it is. It returns the hosts to add to the allowlist.
// If the server has an IP address as its name, or is a Service of the cluster, AllowTrusted adds it to n.Allow instead.
func AllowTrusted(server *url.URL, n *steading.Network) []steading.AllowedHost {
	if h, proxied := HostOf(server, n); proxied {
		h.At = []string{"0.0.0.0/0", "::/0"}
		return []steading.AllowedHost{h}
	}
	to := steading.Destination{Namespace: namespaceOf(server)} // The port of the Service's pods is unknown.
	if address, err := netip.ParseAddr(server.Hostname()); err == nil && portOf(server) != 0 {
		to = steading.Destination{CIDR: netip.PrefixFrom(address, address.BitLen()).String(), Port: portOf(server)}
	}
	if to != (steading.Destination{}) && !slices.Contains(n.Allow, to) && len(n.Allow) < maxAllowed {
		n.Allow = append(n.Allow, to)
	}
	return nil
}

// namespaceOf returns the namespace in a server name of the form SERVICE.NAMESPACE.svc, with or without the cluster's domain, or else "".
func namespaceOf(server *url.URL) string {
	if labels := strings.Split(strings.ToLower(server.Hostname()), "."); len(labels) > 2 && labels[2] == "svc" {
		return labels[1]
	}
	return ""
}

// portOf returns a server's port, or 0 if it is invalid.
func portOf(server *url.URL) int32 {
	port, err := strconv.ParseUint(cmp.Or(server.Port(), defaultPorts[server.Scheme]), 10, 16)
	if err != nil {
		return 0
	}
	return int32(port)
}
