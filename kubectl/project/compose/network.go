package compose

import (
	"cmp"
	"maps"
	"math"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"k8s.io/apimachinery/pkg/util/validation"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ports sets the list of ports that can be exposed, truncated to maxPorts. Truncating is harmless, because other services can also reach
// unlisted ports.
func (s *service) ports() {
	add := func(port uint64, protocol string) {
		if port > 0 && port <= math.MaxUint16 && cmp.Or(protocol, "tcp") == "tcp" && !slices.Contains(s.out.Ports, int32(port)) && len(s.out.Ports) < maxPorts {
			s.out.Ports = append(s.out.Ports, int32(port))
		}
	}
	for _, port := range s.in.Ports {
		add(uint64(port.Target), port.Protocol)
		if cmp.Or(port.Protocol, "tcp") != "tcp" {
			s.changed("ports", "UDP ports are reachable only within the environment")
		} else if !s.options.Forwarded {
			s.changed("ports", "not published on this computer: forward them with --watch or \"open\", or give a port a URL with --expose")
		}
	}
	for _, text := range s.in.Expose {
		numbers, protocol, _ := strings.Cut(text, "/")
		first, _, _ := strings.Cut(numbers, "-")
		port, _ := strconv.ParseUint(first, 10, 16)
		add(port, protocol)
	}
	if len(s.out.Ports) == 0 {
		add(uint64(s.product().Port), "")
	}
}

func (s *service) aliases() {
	if !strings.EqualFold(s.in.Name, s.out.Name) {
		s.out.Aliases = append(s.out.Aliases, s.in.Name)
	}
	s.alias(s, "container_name", s.in.ContainerName)
	for _, name := range slices.Sorted(maps.Keys(s.in.Networks)) {
		network := cmp.Or(s.in.Networks[name], &types.ServiceNetworkConfig{})
		for _, alias := range network.Aliases {
			s.alias(s, "networks", alias)
		}
		if network.Ipv4Address+network.Ipv6Address+network.MacAddress != "" || len(network.LinkLocalIPs) > 0 {
			s.changed("networks", "the service gets no static IP or MAC address: connect to it by name")
		}
		if network.InterfaceName != "" || len(network.DriverOpts) > 0 || network.Priority != 0 || network.GatewayPriority != 0 {
			s.changed("networks", "the service has one network interface, and the cluster sets its name, priority and options")
		}
	}
	s.hostname()
	s.extraHosts()
}

func (s *service) hostname() {
	switch name := strings.ToLower(s.in.Hostname); {
	case !s.alias(s, "hostname", s.in.Hostname), name == s.out.Name:
	case len(validation.IsDNS1123Label(name)) == 0:
		s.out.Hostname = name
	default:
		s.changed("hostname", "other services can use this name, but the container's own hostname may contain only letters, digits and hyphens")
	}
}

const maxExtraHosts = 32

func (s *service) extraHosts() {
	for _, written := range slices.Sorted(maps.Keys(s.in.ExtraHosts)) {
		for _, ip := range s.in.ExtraHosts[written] {
			name := strings.ToLower(written)
			switch address, err := netip.ParseAddr(ip); {
			case ip == "host-gateway":
				s.changed("extra_hosts", "%s is left out: an environment cannot reach your computer. If the name refers to a service, "+
					"as in the member list of a replica set, use the service's name instead", written)
			case err != nil, address.Zone() != "", len(validation.IsDNS1123Subdomain(name)) > 0:
				s.changed("extra_hosts", "%s is left out: an entry needs an IP address, and a hostname of letters, digits, hyphens and dots", written)
			case len(s.out.ExtraHosts) == maxExtraHosts:
				s.refuse("extra_hosts", "a service may have at most %d entries: remove some", maxExtraHosts)
				return
			default:
				s.out.ExtraHosts = append(s.out.ExtraHosts, steading.ExtraHost{Name: name, IP: address.Unmap().String()})
			}
		}
	}
}

var hostName = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$`)

// alias adds name as a hostname of the service target, and reports whether the name resolves to target. Problems are reported for key, the
// compose key of s that contains the name.
func (s *service) alias(target *service, key, name string) (answers bool) {
	host := strings.ToLower(name)
	switch owner := s.hosts[host]; {
	case name == "":
	case owner == target.in.Name:
		return true
	case owner != "":
		s.changed(key, "the name %s resolves only to %s", name, owner)
	case !hostName.MatchString(name), host == "localhost":
		s.changed(key, "%q cannot be used as a hostname", name)
	case len(target.out.Aliases) == maxAliases:
		s.refuse(key, "%s may have at most %d aliases: remove some", target.in.Name, maxAliases)
	default:
		s.hosts[host], target.out.Aliases = target.in.Name, append(target.out.Aliases, name)
		return true
	}
	return false
}

func (s *service) links(services []*service) {
	for _, link := range s.in.Links {
		name, alias, _ := strings.Cut(link, ":")
		if other := find(services, name); other != nil {
			s.alias(other, "links", alias)
		}
	}
}

// network lets services that share a network reach each other's ports on localhost.
func (s *service) network(services []*service) {
	switch mode := s.in.NetworkMode; {
	case mode == "host":
		s.refuse("network_mode", "environments may not use the host's network: remove this key, and connect to the service by name")
	case strings.HasPrefix(mode, types.ContainerPrefix):
		s.refuse("network_mode", "containers outside the project are not available: write service:NAME")
	case strings.HasPrefix(mode, types.ServicePrefix):
		s.changed("network_mode", "the network is not shared; only the ports that the other services list are reachable on this service's localhost")
	case mode == "none" && s.options.NoOutbound:
		s.changed("network_mode", "the service can still connect to the environment's other services")
	case mode != "" && mode != "none":
		s.changed("network_mode", "the service uses the environment's network regardless of this key")
	}
	taken := slices.Clone(s.out.Ports)
	for _, other := range services {
		clash := slices.ContainsFunc(other.out.Ports, func(port int32) bool { return slices.Contains(taken, port) })
		if other != s && other.networkOwner() == s.networkOwner() && len(other.out.Ports) > 0 && !clash {
			s.out.Localhost, taken = append(s.out.Localhost, other.out.Name), append(taken, other.out.Ports...)
		}
	}
}

func (s *service) networkOwner() string {
	name := s.in.Name
	for range s.project.Services { // Limits the iterations, in case network_mode forms a cycle.
		next, shared := strings.CutPrefix(s.project.Services[name].NetworkMode, types.ServicePrefix)
		if !shared {
			break
		}
		name = next
	}
	return name
}
