// Package urlaccess computes who may open an environment's URLs, and compares a copy's access with that of its source. It does no I/O.
package urlaccess

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// PolicyOf returns a Tenant's settings for URLs. The result is never nil.
func PolicyOf(tenant steading.TenantSpec) *steading.ExposePolicy {
	return cmp.Or(cmp.Or(tenant.Environments, &steading.EnvironmentPolicy{}).Expose, &steading.ExposePolicy{})
}

// Effective returns the access of the hosts that have no route with an access of its own. policy is the Tenant's, and may be nil.
func Effective(e *steading.Environment, policy *steading.ExposePolicy) steading.Access {
	access, asked := policy.AccessOf(e.Spec.Expose), e.Spec.Expose.Access
	if asked != "" && string(asked) != e.Annotations[names.AnnotationDefaultAccess] {
		return access
	}
	return access.AtMost(cmp.Or(e.Status.InheritedAccess, steading.AccessPublic))
}

// Rules are the effective access of an environment at one point in time.
type Rules struct {
	// Access applies to everything that Routes does not cover.
	Access steading.Access
	// Routes are the claim's routes that set an access.
	Routes []steading.Route
}

// RulesOf returns the rules of an environment with the given effective access and routes, with the Tenant's limit applied to the routes.
func RulesOf(access steading.Access, routes []steading.Route, policy *steading.ExposePolicy) Rules {
	rules := Rules{Access: access}
	for _, r := range routes {
		granted := policy.AccessOf(steading.Expose{Access: r.Access})
		r.Path = cmp.Or(r.Path, steading.RootPath)
		// A path that may not be public has the access of its host.
		if r.Access != "" && (r.Path == steading.RootPath || !granted.NeedsLogin()) {
			r.Access = granted
			rules.Routes = append(rules.Routes, r)
		}
	}
	return rules
}

// Current returns the rules of an existing environment.
func Current(e *steading.Environment, policy *steading.ExposePolicy) Rules {
	access := Effective(e, policy)
	if e.Spec.State == steading.StatePlanned { // The spec is not in effect, so the status may be narrower.
		access = access.AtMost(cmp.Or(e.Status.Access, steading.AccessPublic))
	}
	return RulesOf(access, e.Spec.Expose.Routes, policy)
}

// at returns the access of a path on a host.
func (rules Rules) at(host, path string) steading.Access {
	access, longest := rules.Access, 0
	for _, r := range rules.Routes {
		matches := r.Path == steading.RootPath || strings.HasPrefix(path+"/", r.Path+"/")
		if r.Host == host && matches && len(r.Path) > longest {
			access = r.Access
			longest = len(r.Path)
		}
	}
	return access
}

// A Source holds the rules that an environment had when it was backed up, and those that it has now.
type Source []Rules

// Limit returns the widest access that a copy with the given routes may have. A host that is more restricted than the rest of the source
// restricts the whole copy, unless the copy has a route of its own for that host. The copy might otherwise serve the same data under
// another name.
func (s Source) Limit(routes []steading.Route) steading.Access {
	limit := steading.AccessPublic
	for _, rules := range s {
		limit = limit.AtMost(rules.Access)
		for _, restricted := range rules.Routes {
			if !slices.ContainsFunc(routes, func(r steading.Route) bool {
				return r.Host == restricted.Host && cmp.Or(r.Path, steading.RootPath) == steading.RootPath && r.Access != ""
			}) {
				limit = limit.AtMost(restricted.Access)
			}
		}
	}
	return limit
}

// Allows reports whether a copy's route admits only users who could open the same host and path of the source.
func (s Source) Allows(r steading.Route) bool {
	return r.Access == "" || !slices.ContainsFunc(s, func(rules Rules) bool {
		return IsWider(r.Access, rules.at(r.Host, cmp.Or(r.Path, steading.RootPath)))
	})
}

// IsWider reports whether access admits more users than limit.
func IsWider(access, limit steading.Access) bool { return access.AtMost(limit) != access }

// Unstate removes the access settings of a claim that was copied from another environment, because the platform would treat them as the
// user's choice for the copy. It keeps Owners, which cannot be wider than any source.
func Unstate(x *steading.Expose) {
	if x.Access != steading.AccessOwners {
		x.Access = ""
	}
	x.Routes = WithoutAccess(x.Routes, func(r steading.Route) bool { return r.Access != steading.AccessOwners })
}

// WithoutAccess returns a copy of the routes in which the selected routes set no access. It omits the routes that then set nothing.
func WithoutAccess(routes []steading.Route, selected func(steading.Route) bool) (rest []steading.Route) {
	for _, r := range routes {
		if selected(r) {
			r.Access = ""
		}
		if r.Access != "" || r.Service != "" || r.Wake != nil {
			rest = append(rest, r)
		}
	}
	return rest
}
