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
			s.changed("ports", "UDP answers only within the environment")
		} else if !s.options.Forwarded {
			s.changed("ports", "not published on this computer: --watch or open reach them, and --expose gives one an address")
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
			s.changed("networks", "it gets no fixed address: reach it by its name")
		}
		if network.InterfaceName != "" || len(network.DriverOpts) > 0 || network.Priority != 0 || network.GatewayPriority != 0 {
			s.changed("networks", "it has one interface, whose name, priority and options are the cluster's")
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
		s.changed("hostname", "others reach it by that name, but the container can call itself only by letters, digits and hyphens")
	}
}

const maxExtraHosts = 32

func (s *service) extraHosts() {
	for _, written := range slices.Sorted(maps.Keys(s.in.ExtraHosts)) {
		for _, ip := range s.in.ExtraHosts[written] {
			name := strings.ToLower(written)
			switch address, err := netip.ParseAddr(ip); {
			case ip == "host-gateway":
				s.changed("extra_hosts", "%s is left out: an environment cannot reach your computer", written)
			case err != nil, address.Zone() != "", len(validation.IsDNS1123Subdomain(name)) > 0:
				s.changed("extra_hosts", "%s is left out: it needs an IP address, and a name of letters, digits, hyphens and dots", written)
			case len(s.out.ExtraHosts) == maxExtraHosts:
				s.refuse("extra_hosts", "a service may have %d: remove some", maxExtraHosts)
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
		s.changed(key, "the name %s leads to %s alone", name, owner)
	case !hostName.MatchString(name), host == "localhost":
		s.changed(key, "%q cannot be its host name", name)
	case len(target.out.Aliases) == maxAliases:
		s.refuse(key, "%s may have %d further names: remove some", target.in.Name, maxAliases)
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
		s.refuse("network_mode", "the host's network is closed to environments: remove it, and reach the service by its name")
	case strings.HasPrefix(mode, types.ContainerPrefix):
		s.refuse("network_mode", "there is no other container here: write service:NAME")
	case strings.HasPrefix(mode, types.ServicePrefix):
		s.changed("network_mode", "it has a network of its own; the ports that the others list answer on its localhost")
	case mode != "":
		s.changed("network_mode", "it is on the environment's network all the same")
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
