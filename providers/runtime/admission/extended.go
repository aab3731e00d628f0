package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Extended returns the extended resources that the allocation counts against the tenant's quota. It returns nil if h is nil or has released
// its quota.
func (h *Allocation) Extended() map[string]int64 {
	if h == nil || h.Grant.GivenBack {
		return nil
	}
	return h.Grant.Class.GetExtendedResources()
}

// extendedBudget returns the tenant's quota for an extended resource.
func (s *State) extendedBudget(name string) int64 {
	return ptr.Deref(s.Quota.ExtendedResources, nil)[name]
}

// extendedResources checks the class's extended resources against the tenant's quota. It assigns to the runtime the extended resources that
// services and components do not use.
func (d *decider) extendedResources(a Applicant, v *evaluation) *v1alpha1.Refusal {
	c := v.grant.Class
	left := map[string]int64{}
	maps.Copy(left, c.GetExtendedResources())
	for _, s := range a.requestedServices().Services {
		if r := takeForService(s, left); r != nil {
			return r
		}
	}
	if c == nil {
		return nil
	}
	for _, component := range a.Components {
		if r := component.takeFrom(left, c); r != nil {
			return r
		}
	}
	c.RuntimeResources = nil
	for _, name := range slices.Sorted(maps.Keys(c.ExtendedResources)) {
		if r := d.extendedTotal(a, c, name); r != nil {
			return r
		}
		v.step("give the runtime %d of the class's %d %s", left[name], c.ExtendedResources[name], name)
	}
	if maps.DeleteFunc(left, func(_ string, amount int64) bool { return amount == 0 }); len(left) > 0 {
		c.RuntimeResources = left
	}
	return nil
}

// takeForService subtracts a service's extended resources from left, which holds the class's unassigned extended resources. It returns a
// refusal if an amount is below 1 or does not fit.
func takeForService(s v1alpha1.ServiceRequest, left map[string]int64) *v1alpha1.Refusal {
	needs := ptr.Deref(s.ExtendedResources, nil)
	for _, name := range slices.Sorted(maps.Keys(needs)) {
		switch {
		case needs[name] < 1:
			return refuse(steading.ReasonBelowFloor, "service %s requests %d %.100s: request at least 1, or remove the entry", s.Name, needs[name], name)
		case needs[name] > left[name]:
			return refuse(steading.ReasonBelowFloor, "service %s requests %d %.100s, but the environment's class has %d left: "+
				"choose another spec.class, or request less in the service's extendedResources", s.Name, needs[name], name, left[name])
		}
		left[name] -= needs[name]
	}
	return nil
}

// takeFrom subtracts a component's extended resources from left, which holds the class's unassigned extended resources. It returns a
// refusal if they do not fit.
func (c *Candidate) takeFrom(left map[string]int64, of *v1alpha1.GrantedClass) *v1alpha1.Refusal {
	if c.Needs == nil {
		return nil
	}
	needs := c.Needs.Extended()
	for _, name := range slices.Sorted(maps.Keys(needs)) {
		if needs[name] > left[name] {
			return refuse(steading.ReasonBelowFloor,
				"component %s needs %d %s, counting the extra pod of a rolling update, but class %s has %d left: "+
					"choose another spec.class. Alternatively, change the component's values to request less or to use the strategy Recreate",
				c.Request.Name, needs[name], name, of.Name, left[name])
		}
		left[name] -= needs[name]
	}
	return nil
}

// extendedTotal rejects an increase of an extended resource beyond the tenant's quota. For a stopped environment that has released its
// quota, the usage of other environments is checked only when it starts.
func (d *decider) extendedTotal(a Applicant, c *v1alpha1.GrantedClass, name string) *v1alpha1.Refusal {
	want, has, budget := c.ExtendedResources[name], a.Granted.Extended()[name], d.extendedBudget(name)
	others := d.extended[name] - has
	if want <= has || others+want <= budget || a.givenBack() && want <= budget {
		return nil
	}
	held := ""
	if others > 0 {
		held = fmt.Sprintf(", and %d are used by %s", others, d.holdersOf(name))
	}
	return refuse(steading.ReasonOverTenantTotal,
		"class %s requires %d %s, but the quota of tenant %s is %d%s: "+
			"choose another spec.class, or ask the operator to raise the Tenant's spec.quota.extendedResources",
		c.Name, want, name, d.Tenant, budget, held)
}

// noExtendedRoom returns a message if the tenant's quota of extended resources is too low to start the environment, and "" otherwise.
func (d *decider) noExtendedRoom(a Applicant) string {
	needs := a.grantedClass().GetExtendedResources()
	for _, name := range slices.Sorted(maps.Keys(needs)) {
		if used, budget := d.extended[name], d.extendedBudget(name); used+needs[name] > budget {
			return fmt.Sprintf("the environment needs %d %s, and %d of the tenant's %d are used by %s",
				needs[name], name, used, budget, d.holdersOf(name))
		}
	}
	return ""
}

// holdersOf names the first few environments that held an extended resource before this round of decisions.
func (d *decider) holdersOf(name string) string {
	return d.matchingNames(func(a Applicant) bool { return a.Granted.Extended()[name] > 0 })
}

// matchingNames formats the names of the first few matching environments, for a message.
func (d *decider) matchingNames(match func(Applicant) bool) string {
	const most = 5
	var all []string
	for _, a := range d.Applicants {
		if match(a) {
			all = append(all, a.Environment)
		}
	}
	slices.Sort(all)
	switch {
	case len(all) == 0:
		return "others"
	case len(all) > most:
		return strings.Join(all[:most], ", ") + " and " + count(len(all)-most, "other")
	}
	return strings.Join(all, ", ")
}
