package admission

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// defaultMemories are the possible default memory limits for containers that set none, largest first. 2Gi is enough for a Java heap of 1G.
var defaultMemories = []int64{2 << 30, 1 << 30, 512 << 20}

// defaultMemory grants default memory limits to the components whose containers set no limit, by dividing half of the environment's free
// memory among them. Changing a limit restarts the containers. A component therefore retains its granted limit as long as the limit fits,
// and gets a higher limit only when the component changes anyway.
func (d *decider) defaultMemory(a Applicant, v *evaluation) *v1alpha1.Refusal {
	free := d.freeMemory(a, v.grant)
	var changed []Candidate
	for _, c := range a.Components {
		if v.grant.Component(c.Request.Name) == nil || c.extra(v.grant, defaultMemories[0]) == 0 {
			continue
		}
		var granted *v1alpha1.GrantedComponent
		if a.Granted != nil {
			granted = a.Granted.Grant.Component(c.Request.Name)
		}
		if granted != nil && granted.DefaultMemory != nil {
			free -= c.raise(&v.grant, granted.DefaultMemory.Value(), free)
		}
		if granted == nil || !c.Request.GrantedBy(*granted) {
			changed = append(changed, c)
		}
	}
	for _, c := range changed {
		c.raise(&v.grant, defaultMemories[0], free/2/int64(len(changed)))
	}
	for _, c := range v.grant.Components {
		if c.DefaultMemory != nil {
			v.step("give containers of component %s a default memory limit of %s", c.Name, c.DefaultMemory)
		}
	}
	return nil
}

// freeMemory returns the bytes of memory that neither the runtime nor a component needs. If the runtime does not have to restart, its
// current share counts as needed.
func (d *decider) freeMemory(a Applicant, g v1alpha1.Grant) int64 {
	left := subtract(*g.Caps, d.sidecar(a).Add(a.servicesFloor()))
	for _, c := range a.Components {
		left = subtract(left, c.within(*g.Caps))
	}
	runtime := d.leastShare(a)
	if has := a.grantedWorkspace(); has != nil && a.sameRuntime(g) && has.Share.Memory.Cmp(left.Memory) <= 0 {
		runtime = runtime.Max(has.Share)
	}
	return left.Memory.Value() - runtime.Memory.Value()
}

// raise grants the component the largest limit in defaultMemories that does not exceed the parameter "most", and whose additional bytes
// fit into the parameter "room". It returns the additional bytes. It never lowers a limit.
func (c *Candidate) raise(g *v1alpha1.Grant, most, room int64) int64 {
	granted := g.Component(c.Request.Name)
	i := slices.IndexFunc(defaultMemories, func(limit int64) bool { return limit <= most && c.extra(*g, limit) <= room })
	if i < 0 || granted.DefaultMemory != nil && granted.DefaultMemory.Value() >= defaultMemories[i] {
		return 0
	}
	granted.DefaultMemory = resource.NewQuantity(defaultMemories[i], resource.BinarySI)
	return c.extra(*g, defaultMemories[i])
}

// extra returns how many more bytes of memory the component needs with the given default limit than with the namespace's default limit.
func (c *Candidate) extra(g v1alpha1.Grant, limit int64) int64 {
	if c.Needs == nil {
		return 0
	}
	more := subtract(c.Needs.WithDefaultMemory(*g.Caps, resource.NewQuantity(limit, resource.BinarySI)), c.within(*g.Caps))
	return more.Memory.Value()
}
