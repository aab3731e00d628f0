package admission

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// place chooses the context. A placed environment stays on its context, regardless of the context's state.
func (d *decider) place(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if a.Placed() {
		return d.stay(a, v)
	}
	if a.Request.Context != "" {
		return d.placeAt(a.Request.Context, v)
	}
	return d.choose(a, v)
}

func (d *decider) stay(a Applicant, v *evaluation) *v1alpha1.Refusal {
	at := a.Granted.Grant.Context
	if want := a.Request.Context; want != "" && want != at {
		return placementRefusal(steading.ReasonContextImmutable,
			"the environment's volumes are on context %q: set spec.contextRef.name back to %[1]q. To move them through a backup, then run kubectl steading move %s/%s --on %s",
			at, d.Tenant, a.Environment, want)
	}
	v.grant.Context, v.grant.Reason = at, a.Granted.Grant.Reason
	v.step("stay on context %q (%s)", at, v.grant.Reason)
	return nil
}

// placeAt places the environment on the context that was requested by name.
func (d *decider) placeAt(name string, v *evaluation) *v1alpha1.Refusal {
	own, platform := d.contexts()
	if name == steading.PlatformContext {
		return d.placeOnPlatform(platform, len(own), steading.PlacementRequested, v)
	}
	own = append(own, d.Machines...)
	i := slices.IndexFunc(own, func(c Context) bool { return c.Name == name })
	switch {
	case i < 0 && len(own) == 0:
		return placementRefusal(steading.ReasonUnknownContext,
			"context %q not found: tenant %s has no contexts; apply a Context of that name, or omit spec.contextRef", name, d.Tenant)
	case i < 0:
		return placementRefusal(steading.ReasonUnknownContext,
			"context %q not found: tenant %s has the contexts %s; specify one of them in spec.contextRef.name, or apply a Context of that name", name, d.Tenant, namesOf(own))
	case own[i].Problem != "":
		return placementRefusal(steading.ReasonContextNotRunning,
			"context %q is not running (%s): see its conditions, or specify another context in spec.contextRef.name%s",
			name, own[i].Problem, d.platformAdvice())
	case own[i].Drain:
		return placementRefusal(steading.ReasonContextNotRunning,
			"context %q is draining and accepts no new environments: set its spec.drain to false, or specify another context in spec.contextRef.name%s",
			name, d.platformAdvice())
	case !d.room(own[i], v):
		return placementRefusal(steading.ReasonContextFull,
			"context %q is full: it has %d of at most %d environments; back up and delete one of them, raise its spec.maxEnvironments, or specify another context in spec.contextRef.name%s",
			name, d.places[name], *own[i].Max, d.platformAdvice())
	}
	d.put(own[i], steading.PlacementRequested, v)
	return nil
}

// choose places the environment on the first context, in name order, that has capacity and supports the class. It uses the platform's
// cluster only if the tenant has no context.
func (d *decider) choose(a Applicant, v *evaluation) *v1alpha1.Refusal {
	own, platform := d.contexts()
	if len(own) == 0 {
		return d.placeOnPlatform(platform, 0, steading.PlacementPlatformFallback, v)
	}
	running := 0
	var lacking []Context
	for _, c := range own {
		if !c.open() {
			continue
		}
		running++
		switch {
		case !d.room(c, v):
		case a.Offers[c.Name].Lacks != "":
			lacking = append(lacking, c)
		default:
			d.put(c, steading.PlacementFirstWithRoom, v)
			return nil
		}
	}
	if len(lacking) > 0 {
		return d.noneOffers(a, lacking)
	}
	if running == 0 {
		return placementRefusal(steading.ReasonNoContextRunning, "none of the tenant's %d contexts accepts environments: %s; see their conditions, or apply another Context%s",
			len(own), problemsOf(own), d.platformAdvice())
	}
	return placementRefusal(steading.ReasonAllContextsFull, "all %d running contexts of the tenant are full: %s; back up and delete an environment, raise a context's spec.maxEnvironments, or apply another Context%s",
		running, d.fillOf(own), d.platformAdvice())
}

// mayNamePlatform reports whether an environment may request the platform's cluster. With Fallback, it may while all the tenant's clusters
// are draining, so that a tenant can move its environments off its last cluster.
func (d *decider) mayNamePlatform() bool {
	own, _ := d.contexts()
	return d.Platform == steading.PlatformClusterAllowed ||
		d.Platform != steading.PlatformClusterDenied && !slices.ContainsFunc(own, func(c Context) bool { return !c.Drain })
}

// platformAdvice returns a sentence for the end of a refusal if the platform's cluster is an alternative, and otherwise "".
func (d *decider) platformAdvice() string {
	if _, platform := d.contexts(); platform == nil || !d.mayNamePlatform() {
		return ""
	}
	return ". To use the platform's own cluster, pass --on platform, or set spec.contextRef.name to platform"
}

// placeOnPlatform places the environment on the platform's cluster, if the tenant may use it.
func (d *decider) placeOnPlatform(platform *Context, own int, reason steading.PlacementReason, v *evaluation) *v1alpha1.Refusal {
	const raise = "ask the operator to set the Tenant's spec.platformCluster to Allowed"
	switch {
	case d.Platform == steading.PlatformClusterDenied && own == 0 && len(d.Machines) > 0:
		return placementRefusal(steading.ReasonPlatformDenied, "tenant %s has only machines (%s), which are never selected automatically: set spec.contextRef.name, or %s", d.Tenant, namesOf(d.Machines), raise)
	case d.Platform == steading.PlatformClusterDenied && own == 0:
		return placementRefusal(steading.ReasonPlatformDenied, "tenant %s has no context and may not use the platform's own cluster: apply a Context, or %s", d.Tenant, raise)
	case d.Platform == steading.PlatformClusterDenied:
		return placementRefusal(steading.ReasonPlatformDenied, "tenant %s may not use the platform's own cluster: specify another context in spec.contextRef.name, or %s", d.Tenant, raise)
	case !d.mayNamePlatform():
		return placementRefusal(steading.ReasonPlatformDenied,
			"tenant %s may use the platform's own cluster only while it has no cluster, or all its clusters are draining: omit spec.contextRef, set spec.drain of its Contexts, or %s",
			d.Tenant, raise)
	case platform == nil:
		return placementRefusal(steading.ReasonPlatformDenied, "the platform's own cluster does not accept environments: apply a Context")
	case !d.room(*platform, v):
		return placementRefusal(steading.ReasonContextFull,
			"the platform's own cluster is full for tenant %s: it has %d of at most %d environments; back up and delete one of them, apply a Context, or ask the operator to raise platformCluster.maxEnvironments",
			d.Tenant, d.places[platform.Name], *platform.Max)
	}
	d.put(*platform, reason, v)
	return nil
}

func (d *decider) put(c Context, reason steading.PlacementReason, v *evaluation) {
	v.grant.Context, v.grant.Reason = c.Name, reason
	if c.Max == nil {
		v.step("place on context %q (%s), as environment %d", c.Name, reason, d.places[c.Name]+1)
		return
	}
	v.step("place on context %q (%s), as environment %d of %d", c.Name, reason, d.places[c.Name]+1, *c.Max)
}

func (d *decider) room(c Context, v *evaluation) bool {
	return c.Max == nil || d.places[c.Name] < int(*c.Max) || v.grant.Builder != nil && *c.Max > 0
}

// contexts returns the tenant's own clusters, sorted by name, and the platform's cluster.
func (d *decider) contexts() (own []Context, platform *Context) {
	for i, c := range d.Contexts {
		if c.platform() {
			platform = &d.Contexts[i]
			continue
		}
		own = append(own, c)
	}
	slices.SortFunc(own, func(a, b Context) int { return cmp.Compare(a.Name, b.Name) })
	return own, platform
}

func placementRefusal(reason xpv2.ConditionReason, format string, args ...any) *v1alpha1.Refusal {
	return &v1alpha1.Refusal{Reason: string(reason), Message: fmt.Sprintf(format, args...), Placing: true}
}

func namesOf(cs []Context) string {
	return list(cs, func(c Context) string { return c.Name })
}

func problemsOf(cs []Context) string {
	return list(cs, func(c Context) string {
		if c.Problem == "" {
			return c.Name + " is draining"
		}
		return c.Name + " is not running (" + c.Problem + ")"
	})
}

func (d *decider) fillOf(cs []Context) string {
	return list(slices.DeleteFunc(slices.Clone(cs), func(c Context) bool { return !c.open() }), func(c Context) string {
		return fmt.Sprintf("%s has %d of %d", c.Name, d.places[c.Name], *c.Max)
	})
}

// list formats up to five contexts for a message.
func list(cs []Context, say func(Context) string) string {
	const most = 5
	var said []string
	for _, c := range cs[:min(most, len(cs))] {
		said = append(said, say(c))
	}
	if len(cs) > most {
		said = append(said, fmt.Sprintf("and %d more", len(cs)-most))
	}
	return strings.Join(said, ", ")
}
