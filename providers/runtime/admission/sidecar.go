package admission

import (
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// The link sidecar of a service gets a twentieth of its pod's CPU, but at least leastLinkCPU millicores and at most v1alpha1.LinkLimits.
// leastLinkCPU is the lowest limit that the kernel can enforce.
//
// The sidecar is mostly idle, but the namespace's quota counts its limit. The limit grows with the pod, because it also applies while the
// container is created, which takes about 30 ms of CPU time: two seconds at 10m, and a third of a second at 100m.
const linkDivisor, leastLinkCPU = 20, 10

// sharesWithLink reports whether a service's link sidecar takes a part of the service's share of the CPU. A sidecar that forwards local
// ports has v1alpha1.LinkLimits instead, because a lower limit would slow down the service's connections.
func sharesWithLink(s v1alpha1.ServiceRequest) bool { return s.Linked && !s.Forwards }

// linkCPU returns the millicores of a service's link sidecar, if the pod has the given millicores. It returns zero if the pod's CPU is not
// shared with a sidecar.
func linkCPU(s v1alpha1.ServiceRequest, pod int64) int64 {
	if !sharesWithLink(s) {
		return 0
	}
	return min(max(pod/linkDivisor/cpu.step*cpu.step, leastLinkCPU), cpu.of(v1alpha1.LinkLimits()))
}

// leastLink returns the minimum share of a service's pod that its link sidecar takes.
func leastLink(s v1alpha1.ServiceRequest) steading.Resources {
	return steading.Resources{CPU: millicores(linkCPU(s, cpu.of(leastOf(s))))}
}

// linkOverhead returns the resources of a service's link sidecar that do not depend on the service's share.
func linkOverhead(s v1alpha1.ServiceRequest) steading.Resources {
	switch {
	case sharesWithLink(s):
		return steading.Resources{Memory: v1alpha1.LinkLimits().Memory}
	case s.Linked:
		return v1alpha1.LinkLimits()
	default:
		return steading.Resources{}
	}
}

// grantedPod returns the part of an earlier grant that a service retains, including the CPU of its sidecar. A service whose sidecar has no
// share yet retains no CPU: its pod restarts anyway, and its earlier limit may have been lowered to make room for a fixed sidecar.
func grantedPod(s v1alpha1.ServiceRequest, g v1alpha1.GrantedService) steading.Resources {
	pod := steading.Resources{CPU: g.CPU, Memory: g.Memory}
	switch {
	case g.LinkCPU != nil:
		return pod.Add(steading.Resources{CPU: *g.LinkCPU})
	case sharesWithLink(s):
		return steading.Resources{Memory: g.Memory}
	default:
		return pod
	}
}

// leastLinks returns the minimum resources of all the services' sidecars.
func (a Applicant) leastLinks() (all steading.Resources) {
	for _, s := range a.requestedServices().Services {
		all = all.Add(linkOverhead(s)).Add(leastLink(s))
	}
	return all
}

// stepForLinks adds the total resources of the services' sidecars to the plan, if there are any.
func (a Applicant) stepForLinks(v *evaluation, granted []v1alpha1.GrantedService) {
	var all steading.Resources
	pods := 0
	for i, s := range a.requestedServices().Services {
		if s.Linked {
			pods++
		}
		all = all.Add(linkOverhead(s))
		if own := granted[i].LinkCPU; own != nil {
			all.CPU.Add(*own)
		}
	}
	if pods > 0 {
		v.step("run the sidecar for aliases, localhost and docker's resolver in %s, with %s CPU, %s memory in total", count(pods, "pod"), &all.CPU, &all.Memory)
	}
}

func millicores(n int64) resource.Quantity { return *resource.NewMilliQuantity(n, resource.DecimalSI) }
