package placement

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// These are the minimum resources of any image.
const leastCPU, leastMemory = "50m", "64Mi"

// asked is the workspace that the applicant asks for, zero if it asks for none.
func (a Applicant) asked() v1alpha1.WorkspaceRequest {
	return *cmp.Or(a.Request.Workspace, &v1alpha1.WorkspaceRequest{})
}

// heldWorkspace is the workspace that the applicant was granted, or nil.
func (a Applicant) heldWorkspace() *v1alpha1.GrantedWorkspace {
	if a.Held == nil {
		return nil
	}
	return a.Held.Grant.Workspace
}

// needsWorkspace reports whether the runtime departs from its chart's defaults. Once granted, a workspace is permanent, because its
// home may have grown.
func (a Applicant) needsWorkspace() bool {
	return a.Request.Workspace != nil || a.heldWorkspace() != nil || a.Schedule != nil && a.Schedule.StopAfterIdle != ""
}

// workspacePending reports whether the needed workspace differs from the granted one.
func (a Applicant) workspacePending() bool {
	w := a.heldWorkspace()
	return a.needsWorkspace() && (w == nil || w.Digest != a.asked().Digest)
}

// workspace refuses a chart without workspace support, a disallowed image, and a smaller home.
func (t *tally) workspace(a Applicant, v *verdict) *v1alpha1.Refusal {
	if a.needsWorkspace() && t.PlainChart {
		return refuse(steading.ReasonChartNotResolved,
			"runtime chart %s does not know spec.runtime, spec.repository and stopAfterIdle: ask the operator to set runtimeChart.version of the ClusterProviderConfig to 0.2.0 or later", t.Chart.Version)
	}
	w := a.asked()
	if r := t.allowImage(a, v); r != nil {
		return r
	}
	if has := t.homeOf(a); w.Home != nil && has != nil && w.Home.Cmp(*has) < 0 {
		return refuse(steading.ReasonHomeCannotShrink, "the home has %s, and a volume cannot shrink to %s: set spec.runtime.home.size to %s or more", has, w.Home, has)
	}
	return nil
}

// allowImage refuses an image that the operator does not allow.
func (t *tally) allowImage(a Applicant, v *verdict) *v1alpha1.Refusal {
	if w := a.asked(); w.Image != "" {
		if !allowed(w.Image, t.AllowedImages) {
			return refuse(steading.ReasonImageDenied,
				"image %s is in none of the places that the operator allows (%s): choose another, or ask the operator to add it to allowedImages of the ClusterProviderConfig",
				repositoryOf(w.Image), cmp.Or(strings.Join(t.AllowedImages, ", "), "none"))
		}
		v.step("run image %s", w.Image)
	}
	return nil
}

// allowed reports whether an image is in one of these registries, paths or repositories.
func allowed(image string, places []string) bool {
	repository := repositoryOf(image) + "/"
	return slices.ContainsFunc(places, func(p string) bool { return strings.HasPrefix(repository, strings.TrimSuffix(p, "/")+"/") })
}

// repositoryOf returns an image's fully qualified repository, such as docker.io/library/node for node:22.
func repositoryOf(image string) string {
	const hub = "docker.io"
	image, _, _ = strings.Cut(image, "@")
	registry, path, found := strings.Cut(image, "/")
	if !found || !strings.ContainsAny(registry, ".:") && registry != "localhost" {
		registry, path = hub, image
	}
	path, _, _ = strings.Cut(path, ":")
	if registry == hub && !strings.Contains(path, "/") {
		path = "library/" + path
	}
	return registry + "/" + path
}

// homeOf returns the size of the applicant's home, or nil. The observed size takes precedence: if a volume failed to grow, the claim
// may return to its real size.
func (t *tally) homeOf(a Applicant) *resource.Quantity {
	switch w := a.heldWorkspace(); {
	case a.Seen.Home != nil:
		return a.Seen.Home
	case w != nil:
		return &w.Share.Storage
	case a.settled():
		return new(t.Floor(false).Storage)
	default:
		return nil
	}
}

// leastShare is the least that the runtime's own container and home need.
func (t *tally) leastShare(a Applicant) steading.Resources {
	least := t.Floor(false)
	if a.asked().Image != "" {
		least.CPU, least.Memory = resource.MustParse(leastCPU), resource.MustParse(leastMemory)
	}
	least.Storage = *cmp.Or(a.asked().Home, t.homeOf(a), &least.Storage)
	return least
}

// sidecar is what the applicant's docker sidecar needs.
func (t *tally) sidecar(a Applicant) steading.Resources {
	return less(t.Floor(a.Request.Docker), t.Floor(false))
}

// runtimeFloor is the least that the runtime needs with its sidecar.
func (t *tally) runtimeFloor(a Applicant) steading.Resources {
	if t.onMachine(a) {
		return t.machineFloor(a)
	}
	return t.leastShare(a).Add(t.sidecar(a))
}

// share grants the runtime its part of the caps, which are at least the floor.
func (t *tally) share(a Applicant, v *verdict) *v1alpha1.Refusal {
	if !a.needsWorkspace() {
		return nil
	}
	w := &v1alpha1.GrantedWorkspace{Digest: a.asked().Digest, Share: t.leastShare(a)}
	v.grant.Workspace = w
	if !a.asked().Sized {
		return nil
	}
	left := less(*v.grant.Caps, t.sidecar(a))
	for _, c := range a.Components {
		left = less(left, c.granted(v.grant))
	}
	w.Share = w.Share.Max(withoutReserve(left, a.Components))
	// New limits restart the runtime. A change of components alone does that only if they would not fit otherwise.
	if has := a.heldWorkspace(); has != nil && a.sameRuntime(v.grant) && left.Max(has.Share).Equal(left) && !has.Share.Equal(w.Share) {
		w.Share, w.NextShare = has.Share, w.Share.DeepCopy()
	}
	v.step("give the runtime %s", amounts(w.Share))
	return nil
}

// sameRuntime reports whether a new grant differs from the held one in components at most.
func (a Applicant) sameRuntime(g v1alpha1.Grant) bool {
	was := a.Held.Grant
	return !a.workspacePending() && was.Version == a.Request.Version && was.Docker == g.Docker && sameSize(was.Caps, g.Caps)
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
