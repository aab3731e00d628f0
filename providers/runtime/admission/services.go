package admission

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/imagerepo"
)

// weights maps each value of a service's share field to its weight in the division of CPU and memory. A runtime with spec.runtime has the
// weight of a large service.
var weights = map[steading.ServiceShare]int64{steading.ShareSmall: 1, steading.ShareMedium: 4, steading.ShareLarge: 8}

// receiverPreferredSize is the preferred size of the pod that receives the project's files: one CPU for its single thread. The pod is
// mostly idle, so it gets this size only from resources that no service uses.
var receiverPreferredSize = *steading.MustResources("1", "0", "0")

// A measure holds the parameters for dividing one resource, CPU or memory, among the services and the runtime. Amounts are in millicores or
// bytes.
type measure struct {
	of func(steading.Resources) int64
	// Each participant's amount is rounded down to a multiple of step. most is the maximum amount per unit of weight. This maximum leaves
	// spare capacity in a large environment, so that adding a service does not change the other services' limits.
	step, most int64
}

var (
	cpu    = measure{func(r steading.Resources) int64 { return r.CPU.MilliValue() }, 10, 500}
	memory = measure{func(r steading.Resources) int64 { return r.Memory.Value() }, 16 << 20, 512 << 20}
)

// requestedServices returns the applicant's request for services, or the zero value if it has none.
func (a Applicant) requestedServices() v1alpha1.ServicesRequest {
	return *cmp.Or(a.requestedWorkspace().Services, &v1alpha1.ServicesRequest{})
}

// services rejects invalid services and disallowed images. It lists all disallowed images in one message.
func (d *decider) services(a Applicant, _ *evaluation) *v1alpha1.Refusal {
	if problem := a.requestedServices().Problem; problem != "" {
		return refuse(steading.ReasonServicesInvalid, "%s", problem)
	}
	var denied []string
	for _, s := range a.requestedServices().Services {
		if s.Name != names.SyncService && !allowed(s.Image, d.AllowedImages) {
			name, _ := imagerepo.Of(s.Image)
			denied = append(denied, fmt.Sprintf("%s of service %s", cmp.Or(name, s.Image), s.Name))
		}
	}
	if len(denied) == 0 {
		return nil
	}
	return refuse(steading.ReasonImageDenied,
		"image %s is not from an allowed registry or repository (%s): choose another image, or ask the operator to add this image to allowedImages in the ClusterProviderConfig",
		strings.Join(denied, ", "), cmp.Or(strings.Join(d.AllowedImages, ", "), "none"))
}

// leastOf returns the minimum resources of a service.
func leastOf(s v1alpha1.ServiceRequest) steading.Resources {
	none := &resource.Quantity{}
	return steading.MustResources(leastCPU, leastMemory, "0").Max(steading.Resources{CPU: *cmp.Or(s.CPU, none), Memory: *cmp.Or(s.Memory, none)})
}

// servicesOverhead returns the resources that the services need in addition to their own containers: the storage of volumes, the fixed
// part of each link sidecar, and the class's per-pod overhead.
func (a Applicant) servicesOverhead() steading.Resources {
	stack := a.requestedServices()
	all := steading.Resources{Storage: a.volumesStorage()}
	if stack.RuntimeLinked {
		all = all.Add(v1alpha1.LinkLimits())
	}
	for _, s := range stack.Services {
		all = all.Add(a.overhead).Add(linkOverhead(s))
	}
	return all
}

// servicesFloor returns the minimum resources of the services and their volumes.
func (a Applicant) servicesFloor() steading.Resources {
	all := a.servicesOverhead()
	for _, s := range a.requestedServices().Services {
		all = all.Add(leastOf(s)).Add(leastLink(s))
	}
	return all
}

// A participant holds the inputs of one service, or of the runtime, for the division of CPU or memory.
type participant struct {
	least, weight int64
	// greedy is true for the participant that also gets half of what remains after the division.
	greedy bool
	// wish is the preferred amount. The participant's amount is raised towards it from what remains after the division by weight.
	wish int64
	// had is the previously granted amount if the request has not changed since that grant, and zero otherwise.
	had int64
}

// split divides the resources that the components do not use among the services and the runtime. Previously granted parts are retained if
// possible, since changing a limit restarts the pod.
func (d *decider) split(a Applicant, v *evaluation, left steading.Resources) {
	w, stack := v.grant.Workspace, a.requestedServices()
	left = subtract(left, a.servicesOverhead())
	left = withoutReserve(left, a.Components).Max(subtract(a.servicesFloor(), a.servicesOverhead()).Add(w.Share))
	had := a.grantedWorkspace()
	if had == nil || had.Services == nil || !sameSize(a.Granted.Grant.Caps, v.grant.Caps) {
		had = &v1alpha1.GrantedWorkspace{}
	}
	granted := make([]v1alpha1.GrantedService, len(stack.Services))
	for i, s := range stack.Services {
		granted[i] = v1alpha1.GrantedService{Name: s.Name, Asked: fmt.Sprintf("%s/%s/%s", s.Share, s.CPU, s.Memory)}
	}
	parts := func(m measure, fixed func(v1alpha1.ServiceRequest) bool) []int64 {
		var takers []participant
		for i, s := range stack.Services {
			t := participant{least: m.of(leastOf(s).Add(leastLink(s)))}
			if !fixed(s) {
				t.weight = weights[s.Share]
			}
			if s.Name == names.SyncService {
				t.wish = m.of(receiverPreferredSize)
			}
			for _, g := range had.GetServices() {
				if g.Name == s.Name && g.Asked == granted[i].Asked {
					t.had = m.of(grantedPod(s, g))
				}
			}
			takers = append(takers, t)
		}
		return m.split(m.of(left), append(takers, a.runtimeParticipant(m.of(w.Share), m.of(had.Share))))
	}
	cpus := parts(cpu, func(s v1alpha1.ServiceRequest) bool { return s.CPU != nil })
	memories := parts(memory, func(s v1alpha1.ServiceRequest) bool { return s.Memory != nil })
	for i, s := range stack.Services {
		g := &granted[i]
		link := min(linkCPU(s, cpus[i]), cpus[i]-cpu.of(leastOf(s)))
		if link > 0 {
			g.LinkCPU = new(millicores(link))
		}
		g.CPU, g.Memory = millicores(cpus[i]-link), *resource.NewQuantity(memories[i], resource.BinarySI)
		if s.Name == names.SyncService {
			v.step("receive the project's files with %s CPU, %s memory", &g.CPU, &g.Memory)
			continue
		}
		v.step("run service %s from image %s with %s CPU, %s memory", s.Name, s.Image, &g.CPU, &g.Memory)
	}
	a.stepForLinks(v, granted)
	last := len(granted)
	w.Services, w.Share.CPU, w.Share.Memory = &granted, *resource.NewMilliQuantity(cpus[last], resource.DecimalSI), *resource.NewQuantity(memories[last], resource.BinarySI)
	if !stack.Alone {
		v.step("give the runtime %s", amounts(w.Share))
	}
}

// runtimeParticipant returns the participant for the runtime. If the environment has no runtime, the participant represents the pod that
// maintains the git clone. If there is no such pod either, the participant is a placeholder without weight.
func (a Applicant) runtimeParticipant(least, had int64) participant {
	switch stack := a.requestedServices(); {
	case stack.Alone && stack.Clones:
		return participant{least: least, weight: weights[steading.ShareMedium], had: had}
	case stack.Alone, !a.requestedWorkspace().Sized:
		return participant{least: least}
	default:
		return participant{least: least, weight: weights[steading.ShareLarge], greedy: true, had: had}
	}
}

// split divides the available amount among the participants, and returns the amount of each. It retains previously granted amounts, unless
// a new participant would then get less than half of its weighted share.
func (m measure) split(room int64, takers []participant) []int64 {
	due, settled := m.byWeight(room, takers), slices.Clone(takers)
	for i, t := range takers {
		if t.had >= t.least && t.had > 0 && t.weight > 0 {
			settled[i] = participant{least: t.had}
		}
	}
	kept, sum := m.byWeight(room, settled), int64(0)
	for i, part := range kept {
		if sum += part; sum > room || part < due[i]/2 && (settled[i].weight > 0 || takers[i].greedy) {
			return due
		}
	}
	return kept
}

func (m measure) byWeight(room int64, takers []participant) []int64 {
	free, total := room, int64(0)
	for _, t := range takers {
		free, total = free-t.least, total+t.weight
	}
	unit := max(free, 0) / max(total, 1)
	parts := make([]int64, len(takers))
	for i, t := range takers {
		parts[i] = max(t.least, min(t.least+unit*t.weight, m.most*t.weight)/m.step*m.step)
		room -= parts[i]
	}
	for i, t := range takers {
		more := max(0, min(t.wish-parts[i], room)) / m.step * m.step
		parts[i] += more
		room -= more
	}
	if i := slices.IndexFunc(takers, func(t participant) bool { return t.greedy }); i >= 0 && room > 0 {
		parts[i] += room / 2 / m.step * m.step
	}
	return parts
}
