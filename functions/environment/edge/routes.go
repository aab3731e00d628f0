package edge

import (
	"cmp"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// routesOf returns the routes of the given hosts, with the tenant's defaults and limits applied. The first route of each host is the route
// for /.
func routesOf(policy *steading.ExposePolicy, asked steading.Expose, hosts []string) (all []steading.Route) {
	if len(asked.Routes) == 0 {
		return nil
	}
	for _, host := range hosts {
		root := steading.Route{Host: host, Path: steading.RootPath, Access: policy.AccessOf(asked), Wake: new(policy.Wakes(asked))}
		var paths []steading.Route
		for _, r := range asked.Routes {
			switch {
			case r.Host != host:
			case cmp.Or(r.Path, steading.RootPath) == steading.RootPath:
				root.Access = policy.AccessOf(steading.Expose{Access: cmp.Or(r.Access, root.Access)})
				root.Wake = wakeOf(r, root.Access, root)
			default:
				paths = append(paths, r)
			}
		}
		all = append(all, root)
		for _, r := range paths {
			all = append(all, resolvePathRoute(root, r, policy))
		}
	}
	return all
}

// resolvePathRoute fills in the access and wake settings of a path's route. If the tenant's policy forbids a public path, the path gets the
// access of its host.
func resolvePathRoute(root, r steading.Route, policy *steading.ExposePolicy) steading.Route {
	access := root.Access
	if r.Access == steading.AccessPublic && !policy.AccessOf(steading.Expose{Access: r.Access}).NeedsLogin() {
		access = r.Access
	}
	r.Wake = wakeOf(r, access, root)
	r.Access = access
	return r
}

// wakeOf returns a route's effective wake setting. Anonymous requests to a public route do not start an environment, unless the route sets
// wake explicitly.
func wakeOf(r steading.Route, granted steading.Access, above steading.Route) *bool {
	if r.Wake == nil && r.Access == steading.AccessPublic && granted == r.Access {
		return new(false)
	}
	return cmp.Or(r.Wake, above.Wake)
}

// renamed returns a copy of the routes in which one host is renamed.
func renamed(routes []steading.Route, from, to string) []steading.Route {
	routes = slices.Clone(routes)
	for i := range routes {
		if routes[i].Host == from {
			routes[i].Host = to
		}
	}
	return routes
}
