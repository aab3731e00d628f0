package admission

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/class"
)

// leastCPU and leastMemory are the minimum resources of a container, whatever its image.
const leastCPU, leastMemory = "50m", "64Mi"

// leastDefaultCPU and leastDefaultMemory are the minimum resources of the default image when spec.runtime overrides the runtime chart's
// limits.
const leastDefaultCPU, leastDefaultMemory = "500m", "512Mi"

func lowerOf(q resource.Quantity, limit string) resource.Quantity {
	if l := resource.MustParse(limit); l.Cmp(q) < 0 {
		return l
	}
	return q
}

// requestedWorkspace returns the requested workspace, or the zero value if there is none.
func (a Applicant) requestedWorkspace() v1alpha1.WorkspaceRequest {
	return *cmp.Or(a.Request.Workspace, &v1alpha1.WorkspaceRequest{})
}

// grantedWorkspace is the workspace that the applicant was granted, or nil.
func (a Applicant) grantedWorkspace() *v1alpha1.GrantedWorkspace {
	if a.Granted == nil {
		return nil
	}
	return a.Granted.Grant.Workspace
}

// needsWorkspace reports whether the runtime needs settings that differ from the runtime chart's defaults, which a grant records as its
// workspace. Once a workspace is granted, the result is always true, because the home volume may have grown.
func (a Applicant) needsWorkspace() bool {
	return a.Request.Workspace != nil || a.grantedWorkspace() != nil || a.Schedule != nil && a.Schedule.StopAfterIdle != ""
}

// workspacePending reports whether the needed workspace differs from the granted one.
func (a Applicant) workspacePending() bool {
	w := a.grantedWorkspace()
	return a.needsWorkspace() && (w == nil || w.Digest != a.requestedWorkspace().Digest)
}

// workspace rejects a disallowed image and a request to shrink the home volume.
func (d *decider) workspace(a Applicant, v *evaluation) *v1alpha1.Refusal {
	w := a.requestedWorkspace()
	if r := d.allowImage(a, v); r != nil {
		return r
	}
	if has := d.homeVolume(a); w.Home != nil && has != nil && has.Cmp(a.volumeSize(*w.Home)) > 0 {
		return refuse(steading.ReasonHomeCannotShrink, "the home volume's size is %s, and a volume cannot shrink to %s: set spec.runtime.home.size to %s or more", has, w.Home, has)
	}
	return nil
}

// homeVolume returns the size of the applicant's home volume, or nil. The observed size takes precedence over the granted size, so that the
// user can set spec.runtime.home.size back to the real size if the volume failed to grow.
func (d *decider) homeVolume(a Applicant) *resource.Quantity {
	switch w := a.grantedWorkspace(); {
	case a.Seen.Home != nil:
		return a.Seen.Home
	case w != nil:
		return &w.Share.Storage
	case a.Placed():
		return new(d.Floor(false).Storage)
	default:
		return nil
	}
}

// leastShare returns the minimum resources of the runtime's own container and home volume.
func (d *decider) leastShare(a Applicant) steading.Resources {
	least := d.Floor(false)
	switch stack := a.requestedServices(); {
	case stack.Alone && !stack.Clones:
		least.CPU, least.Memory = resource.Quantity{}, resource.Quantity{}
	case stack.Alone, a.requestedWorkspace().Image != "":
		least.CPU, least.Memory = resource.MustParse(leastCPU), resource.MustParse(leastMemory)
	case a.requestedWorkspace().Sized:
		least.CPU, least.Memory = lowerOf(least.CPU, leastDefaultCPU), lowerOf(least.Memory, leastDefaultMemory)
	}
	least.Storage = a.volumeSize(*cmp.Or(a.requestedWorkspace().Home, d.homeVolume(a), &least.Storage))
	return least
}

// sidecar returns the resources that the runtime's pod needs in addition to its main container: the docker sidecar, and the overhead of its
// class.
func (d *decider) sidecar(a Applicant) steading.Resources {
	return subtract(d.Floor(a.Request.Docker), d.Floor(false)).Add(a.overhead)
}

// runtimeFloor returns the minimum resources of the runtime, including its sidecar.
func (d *decider) runtimeFloor(a Applicant) steading.Resources {
	if d.OnMachine(a) {
		return d.machineFloor(a)
	}
	return d.leastShare(a).Add(d.sidecar(a))
}

// share grants the runtime its part of the environment's size. An earlier rule has checked that the size covers the minimum.
func (d *decider) share(a Applicant, v *evaluation) *v1alpha1.Refusal {
	if !a.needsWorkspace() {
		return nil
	}
	w := &v1alpha1.GrantedWorkspace{Digest: a.requestedWorkspace().Digest, Share: d.leastShare(a)}
	v.grant.Workspace = w
	left := subtract(*v.grant.Caps, d.sidecar(a))
	for _, c := range a.Components {
		left = subtract(left, c.asGranted(v.grant))
	}
	if a.requestedWorkspace().Services != nil {
		d.split(a, v, left)
		return nil
	}
	if !a.requestedWorkspace().Sized {
		return nil
	}
	w.Share = w.Share.Max(withoutReserve(left, a.Components))
	// Changing the runtime's limits restarts it. If only components changed, retain the current limits as long as the components still fit,
	// and store the new limits in NextShare for the next stop.
	if has := a.grantedWorkspace(); has != nil && a.sameRuntime(v.grant) && left.Max(has.Share).Equal(left) && !has.Share.Equal(w.Share) {
		w.Share, w.NextShare = has.Share, w.Share.DeepCopy()
	}
	v.step("give the runtime %s", amounts(w.Share))
	return nil
}

// sameRuntime reports whether the new grant g equals the current grant, ignoring components.
func (a Applicant) sameRuntime(g v1alpha1.Grant) bool {
	was := a.Granted.Grant
	return !a.workspacePending() && was.Version == a.Request.Version && was.Docker == g.Docker && sameSize(was.Caps, g.Caps) &&
		class.Digest(was.Class) == class.Digest(g.Class)
}

// withoutReserve subtracts headroom for components from CPU and memory: a tenth, or a quarter if any component's needs are uncertain.
func withoutReserve(left steading.Resources, components []Candidate) steading.Resources {
	if len(components) == 0 {
		return steading.Resources{CPU: left.CPU, Memory: left.Memory}
	}
	part := int64(10)
	if slices.ContainsFunc(components, func(c Candidate) bool { return c.Needs == nil || c.Request.MoreValues }) {
		part = 4
	}
	cpu, mebibytes := left.CPU.MilliValue(), left.Memory.Value()>>20
	return steading.Resources{
		CPU:    *resource.NewMilliQuantity(cpu-cpu/part, resource.DecimalSI),
		Memory: *resource.NewQuantity((mebibytes-mebibytes/part)<<20, resource.BinarySI),
	}
}
