package admission

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// OnMachine reports whether the applicant is placed on a machine, or requests one.
func (s *State) OnMachine(a Applicant) bool {
	if a.Placed() {
		return a.Granted.Grant.OnMachine()
	}
	return slices.ContainsFunc(s.Machines, func(c Context) bool { return c.Name == a.Request.Context })
}

// machineOf returns the machine that the applicant is placed on or requests, or the zero Context.
func (s *State) machineOf(a Applicant) Context {
	name := a.Request.Context
	if a.Placed() {
		name = a.Granted.Grant.Context
	}
	if i := slices.IndexFunc(s.Machines, func(c Context) bool { return c.Name == name }); i >= 0 {
		return s.Machines[i]
	}
	return Context{}
}

// withinMachine limits the CPU and memory of a size to those of the applicant's machine, if it has one. An environment may keep its current
// size, so that a smaller machine does not block its upgrades.
func (s *State) withinMachine(a Applicant, size steading.Resources) steading.Resources {
	machine := s.machineOf(a).Size
	if machine == nil {
		return size
	}
	most := machine.Max(capsOf(a))
	most.Storage = size.Storage
	return size.Min(most)
}

// machineSize rejects a size that is larger than the applicant's machine. The sum of several environments may exceed the machine.
func (d *decider) machineSize(a Applicant, want steading.Resources) *v1alpha1.Refusal {
	machine, fits := d.machineOf(a), d.withinMachine(a, want)
	for _, w := range want.Amounts() {
		if w.Quantity.Cmp(amountOf(fits, w.Name)) > 0 {
			return refuse(steading.ReasonOverMachineSize, "%s %s exceeds the %s that the machine of context %q has: lower spec.size.%[1]s, or choose a larger machine",
				w.Name, formatQuantity(w.Quantity), formatQuantity(amountOf(*machine.Size, w.Name)), machine.Name)
		}
	}
	return nil
}

// needsCluster rejects the settings that a machine does not support, and lists all of them.
func needsCluster(a Applicant, v *evaluation) *v1alpha1.Refusal {
	var fields []string
	if len(a.Request.Components) > 0 {
		fields = append(fields, "spec.components")
	}
	if a.Request.Docker {
		fields = append(fields, "spec.docker")
	}
	if fields = append(fields, a.Request.ClusterOnly...); len(fields) == 0 {
		return nil
	}
	return refuse(steading.ReasonNeedsCluster, "context %q is a machine without Kubernetes: remove %s, or create the environment on a cluster",
		v.grant.Context, strings.Join(fields, ", "))
}

// machineFloor returns the minimum resources of the applicant's container and home volume.
func (d *decider) machineFloor(a Applicant) steading.Resources {
	least := *steading.MustResources(leastCPU, leastMemory, "0")
	least.Storage = *cmp.Or(a.requestedWorkspace().Home, &least.Storage)
	if a.requestedWorkspace().Image == "" && d.MachineFloor != nil {
		return least.Max(*d.MachineFloor)
	}
	return least
}

// container is the admission rule that grants the image of an environment on a machine, and assigns the environment's whole size to its
// container.
func container(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if a.ImageProblem != "" {
		return refuse(steading.ReasonChartNotResolved, "%s", a.ImageProblem)
	}
	if v.undecided = a.Image == nil; v.undecided {
		return nil
	}
	v.grant.Version, v.grant.Image = a.Request.Version, a.Image.DeepCopy()
	v.grant.Workspace = &v1alpha1.GrantedWorkspace{Digest: a.requestedWorkspace().Digest, Share: *v.grant.Caps.DeepCopy()}
	v.step("start a container of %s on the machine", a.Image.Ref)
	return nil
}
