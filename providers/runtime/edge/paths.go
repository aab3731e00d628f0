package edge

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
)

// targetOf returns the target service of a route. The result has no host.
func targetOf(p v1alpha1.EdgeParameters, r steading.Route) v1alpha1.ExposedService {
	name, port, _ := strings.Cut(r.Service, ":")
	return v1alpha1.ExposedService{Name: name, Service: names.ServiceOf(p.Identity.Tenant, name), Port: port}
}

// key returns a unique key for naming the backend's objects. For the backend of a path, the key includes the port, because a service may
// expose one port at its host and other ports at paths.
func (b backend) key() string {
	if b.Host != "" {
		return b.Name
	}
	return b.Name + "." + cmp.Or(b.Port, "0")
}

// withPaths returns the backends of a host: b itself for the path /, followed by the backends of its other paths.
func (b backend) withPaths() []backend { return append([]backend{b}, b.paths...) }

// prefix returns the backend's path prefix.
func (b backend) prefix() string { return cmp.Or(b.path, steading.RootPath) }

// everyBackend returns the backends of all hosts and paths, each once.
func everyBackend(hosts []backend) (all []backend) {
	for _, host := range hosts {
		for _, b := range host.withPaths() {
			if !slices.ContainsFunc(all, func(other backend) bool { return other.key() == b.key() }) {
				all = append(all, b)
			}
		}
	}
	return all
}

// hostAtGate returns the gate's configuration for a host. The parameter addresses maps the key of each backend to its IP addresses with
// port.
func hostAtGate(p v1alpha1.EdgeParameters, host backend, addresses map[string][]string) route.Host {
	h := route.Host{Name: strings.ToLower(host.Host), Backends: addresses[host.key()]}
	for _, r := range p.Routes {
		if r.Host != host.Name {
			continue
		}
		to := host
		for _, b := range host.paths {
			if route.Covers(b.path, r.Path) && len(b.path) > len(to.path) {
				to = b
			}
		}
		h.Paths = append(h.Paths, route.Path{Prefix: r.Path, Access: route.Access(r.Access), Wake: r.Wake != nil && *r.Wake, Backends: addresses[to.key()]})
	}
	return h
}
