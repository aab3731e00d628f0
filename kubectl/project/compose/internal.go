package compose

import (
	"maps"
	"slices"
	"strings"
)

// internal rejects a service that docker would cut off from outside networks, unless the whole environment is. Network rules apply to all
// services of an environment together.
func (s *service) internal() {
	const remedy = "to block outbound traffic for all services, pass --allow-host none, without --allow; to let this service connect, "
	networks := slices.Sorted(maps.Keys(s.in.Networks))
	isInternal := len(networks) > 0 && !slices.ContainsFunc(networks, func(name string) bool { return !s.project.Networks[name].Internal })
	switch {
	case s.options.NoOutbound:
	case s.in.NetworkMode == "none":
		s.refuse("network_mode", "the service would not be cut off from the network: %sremove this key", remedy)
	case s.in.NetworkMode == "" && isInternal:
		s.refuse("networks", "%s would not be internal: %sremove the network's key \"internal\"", strings.Join(networks, " and "), remedy)
	}
}
