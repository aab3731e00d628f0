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
	"github.com/steading-dev/steading/providers/internal/repository"
)

// weights of the shares. A runtime with spec.runtime weighs as a large service.
var weights = map[steading.ServiceShare]int64{steading.ShareSmall: 1, steading.ShareMedium: 4, steading.ShareLarge: 8}

// receiverWish lets the pod that receives files work at the speed of its one thread. It mostly rests, so no service gives anything up for that.
var receiverWish = *steading.MustResources("1", "0", "0")

// A measure is CPU or memory, in the units in which it is split.
type measure struct {
	of func(steading.Resources) int64
	// step is what parts are rounded down to, and most is the largest part for each unit of weight. That bound leaves room in a large
	// size, so that a further service changes no other.
	step, most int64
}

var (
	cpu    = measure{func(r steading.Resources) int64 { return r.CPU.MilliValue() }, 10, 500}
	memory = measure{func(r steading.Resources) int64 { return r.Memory.Value() }, 16 << 20, 512 << 20}
)

// stack is what the applicant asks for its services, zero if it has none.
func (a Applicant) stack() v1alpha1.ServicesRequest {
	return *cmp.Or(a.asked().Services, &v1alpha1.ServicesRequest{})
}

// services refuses services that are written wrongly, and names all images that are not allowed at once.
func (d *decider) services(a Applicant, _ *verdict) *v1alpha1.Refusal {
	if problem := a.stack().Problem; problem != "" {
		return refuse(steading.ReasonServicesInvalid, "%s", problem)
	}
	var denied []string
	for _, s := range a.stack().Services {
		if s.Name != names.SyncService && !allowed(s.Image, d.AllowedImages) {
			name, _ := repository.Of(s.Image)
			denied = append(denied, fmt.Sprintf("%s of service %s", cmp.Or(name, s.Image), s.Name))
		}
	}
	if len(denied) == 0 {
		return nil
	}
	return refuse(steading.ReasonImageDenied,
		"image %s is in none of the places that the operator allows (%s): choose another, or ask the operator to add it to allowedImages of the ClusterProviderConfig",
		strings.Join(denied, ", "), cmp.Or(strings.Join(d.AllowedImages, ", "), "none"))
}

// leastOf is what a service gets in any case.
func leastOf(s v1alpha1.ServiceRequest) steading.Resources {
	none := &resource.Quantity{}
	return steading.MustResources(leastCPU, leastMemory, "0").Max(steading.Resources{CPU: *cmp.Or(s.CPU, none), Memory: *cmp.Or(s.Memory, none)})
}

// besideServices is what the services need beside their own containers: volumes, links, and the class's overhead.
func (a Applicant) besideServices() steading.Resources {
	stack := a.stack()
	all := steading.Resources{Storage: a.volumesStorage()}
	if stack.RuntimeLinked {
		all = all.Add(v1alpha1.LinkLimits())
	}
	for _, s := range stack.Services {
		if all = all.Add(a.overhead); s.Linked {
			all = all.Add(v1alpha1.LinkLimits())
		}
	}
	return all
}

// servicesFloor is the least that the services and their volumes need.
func (a Applicant) servicesFloor() steading.Resources {
	all := a.besideServices()
	for _, s := range a.stack().Services {
		all = all.Add(leastOf(s))
	}
	return all
}

// A taker is a service, or the runtime, in the split of one measure.
type taker struct {
	least, weight int64
	// greedy takes most of what the others leave.
	greedy bool
	// wish is what it is raised to, as far as the others leave room.
	wish int64
	// had is its granted part if it has asked for nothing else since, or zero.
	had int64
}

// split gives the services and the runtime their parts of what the components leave. Those that had a part keep it if possible, since a
// new limit is a restart.
func (d *decider) split(a Applicant, v *verdict, left steading.Resources) {
	w, stack := v.grant.Workspace, a.stack()
	left = less(left, a.besideServices())
	left = withoutReserve(left, a.Components).Max(less(a.servicesFloor(), a.besideServices()).Add(w.Share))
	had := a.grantedWorkspace()
	if had == nil || had.Services == nil || !sameSize(a.Granted.Grant.Caps, v.grant.Caps) {
		had = &v1alpha1.GrantedWorkspace{}
	}
	granted := make([]v1alpha1.GrantedService, len(stack.Services))
	for i, s := range stack.Services {
		granted[i] = v1alpha1.GrantedService{Name: s.Name, Asked: fmt.Sprintf("%s/%s/%s", s.Share, s.CPU, s.Memory)}
	}
	parts := func(m measure, fixed func(v1alpha1.ServiceRequest) bool) []int64 {
		var takers []taker
		for i, s := range stack.Services {
			t := taker{least: m.of(leastOf(s))}
			if !fixed(s) {
				t.weight = weights[s.Share]
			}
			if s.Name == names.SyncService {
				t.wish = m.of(receiverWish)
			}
			for _, g := range had.GetServices() {
				if g.Name == s.Name && g.Asked == granted[i].Asked {
					t.had = m.of(steading.Resources{CPU: g.CPU, Memory: g.Memory})
				}
			}
			takers = append(takers, t)
		}
		return m.split(m.of(left), append(takers, a.runtimeTaker(m.of(w.Share), m.of(had.Share))))
	}
	cpus := parts(cpu, func(s v1alpha1.ServiceRequest) bool { return s.CPU != nil })
	memories := parts(memory, func(s v1alpha1.ServiceRequest) bool { return s.Memory != nil })
	for i, s := range stack.Services {
		g := &granted[i]
		g.CPU, g.Memory = *resource.NewMilliQuantity(cpus[i], resource.DecimalSI), *resource.NewQuantity(memories[i], resource.BinarySI)
		if s.Name == names.SyncService {
			v.step("receive the project's files with %s CPU, %s memory", &g.CPU, &g.Memory)
			continue
		}
		v.step("run service %s from image %s with %s CPU, %s memory", s.Name, s.Image, &g.CPU, &g.Memory)
	}
	last := len(granted)
	w.Services, w.Share.CPU, w.Share.Memory = &granted, *resource.NewMilliQuantity(cpus[last], resource.DecimalSI), *resource.NewQuantity(memories[last], resource.BinarySI)
	if !stack.Alone {
		v.step("give the runtime %s", amounts(w.Share))
	}
}

// runtimeTaker stands for the runtime, for the pod that keeps the clone, or for nothing.
func (a Applicant) runtimeTaker(least, had int64) taker {
	switch stack := a.stack(); {
	case stack.Alone && stack.Clones:
		return taker{least: least, weight: weights[steading.ShareMedium], had: had}
	case stack.Alone, !a.asked().Sized:
		return taker{least: least}
	default:
		return taker{least: least, weight: weights[steading.ShareLarge], greedy: true, had: had}
	}
}

// split keeps the parts that were granted, unless a newcomer would then get less than half of its due.
func (m measure) split(room int64, takers []taker) []int64 {
	due, settled := m.byWeight(room, takers), slices.Clone(takers)
	for i, t := range takers {
		if t.had >= t.least && t.had > 0 && t.weight > 0 {
			settled[i] = taker{least: t.had}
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

func (m measure) byWeight(room int64, takers []taker) []int64 {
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
	if i := slices.IndexFunc(takers, func(t taker) bool { return t.greedy }); i >= 0 && room > 0 {
		parts[i] += room / 2 / m.step * m.step
	}
	return parts
}
