// Package allowlist computes the hosts that a restricted network may reach. It expands presets, applies a Tenant's default and limit, and
// parses the entries that users pass to --allow-host. It does no I/O.
package allowlist

import (
	"cmp"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// webPorts are the ports of a host that lists none.
var webPorts = []int32{80, 443}

// Ports returns a host's ports, with the default applied.
func Ports(h steading.AllowedHost) []int32 {
	if len(h.Ports) == 0 {
		return slices.Clone(webPorts)
	}
	return h.Ports
}

// Inspected reports whether the proxy terminates TLS for a host.
func Inspected(h steading.AllowedHost) bool { return h.Inspect || h.Credential != nil }

// Hosts returns the hosts of an allowlist and of its presets, together with additional hosts, sorted by name. Entries with the same name
// are merged.
func Hosts(e steading.Egress, additional ...steading.AllowedHost) []steading.AllowedHost {
	var all []steading.AllowedHost
	for _, h := range slices.Concat(e.Hosts, hostsOf(e.Presets...), additional) {
		all = merge(all, h)
	}
	slices.SortFunc(all, func(a, b steading.AllowedHost) int { return cmp.Compare(a.Name, b.Name) })
	return all
}

// merge adds a host to a list, or extends the list's entry of the same name.
func merge(all []steading.AllowedHost, h steading.AllowedHost) []steading.AllowedHost {
	i := slices.IndexFunc(all, func(other steading.AllowedHost) bool { return other.Name == h.Name })
	if i < 0 {
		return append(all, h)
	}
	have := &all[i]
	have.Ports = union(Ports(*have), Ports(h))
	if slices.Equal(have.Ports, webPorts) {
		have.Ports = nil
	}
	have.At = union(have.At, h.At)
	have.Inspect = have.Inspect || h.Inspect
	have.Credential = cmp.Or(have.Credential, h.Credential)
	return all
}

func union[T cmp.Ordered](a, b []T) []T {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// Lists reports whether one of the hosts covers a name and a port. Port 0 stands for any port.
func Lists(hosts []steading.AllowedHost, name string, port int32) bool {
	return slices.ContainsFunc(hosts, func(h steading.AllowedHost) bool {
		return names.HostMatches(h.Name, name) && (port == 0 || slices.Contains(Ports(h), port))
	})
}
