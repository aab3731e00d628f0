// Package componenttotal adds up the resources that a component requires. It is separate from package minresources, so that admission does
// not depend on Helm.
package componenttotal

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Component holds the needs of a component's chart, as a ResourceQuota counts them.
type Component struct {
	// Pods holds the sets of pods that run at the same time.
	Pods []Pods
	// Hooks holds the pods of Helm hooks, which run in addition to Pods, one hook at a time.
	Hooks []Pods
	// Storage is the total storage that the component's PersistentVolumeClaims request.
	Storage resource.Quantity
}

// Pods describes a set of identical pods.
type Pods struct {
	Count int64
	// Job is true if the pods run to completion.
	Job bool
	// Containers that run at the same time.
	Containers []Container
	// Init containers, in start order.
	Init []Init
	// Whole is the pod-level limit, which replaces the sum of the containers' limits. Zero means that there is no pod-level limit.
	Whole steading.Resources
	// Overhead is the pod's spec.overhead.
	Overhead steading.Resources
	// Extended are the extended resources of one pod.
	Extended map[string]int64
}

// A Container holds a container's resources. A missing limit is derived from the request or the namespace's default.
type Container struct {
	Limits, Requests steading.Resources
}

// An Init is an init container, or a sidecar that keeps running.
type Init struct {
	Container
	Sidecar bool
}

// Within returns the total resources that the component needs in an environment of size caps. The size determines the namespace's default
// limits.
func (n *Component) Within(caps steading.Resources) steading.Resources {
	return n.WithDefaultMemory(caps, nil)
}

// WithDefaultMemory is like Within, but uses the given quantity, if it is not nil, as the default memory limit in Deployments and
// StatefulSets.
func (n *Component) WithDefaultMemory(caps steading.Resources, own *resource.Quantity) steading.Resources {
	sum := *steading.MustResources("0", "0", "0")
	sum.Storage = n.Storage.DeepCopy()
	cpu, memory := v1alpha1.DefaultLimits(caps)
	all := func(p Pods) steading.Resources {
		pod := p.limits(cpu, memory)
		if own != nil && !p.Job {
			pod = p.limits(cpu, *own)
		}
		pod.CPU.Mul(p.Count)
		pod.Memory.Mul(p.Count)
		return pod
	}
	for _, p := range n.Hooks {
		sum = sum.Max(all(p))
	}
	for _, p := range n.Pods {
		sum = sum.Add(all(p))
	}
	return sum
}

// WithOverhead returns a copy whose pods have the overhead of a RuntimeClass.
func (n *Component) WithOverhead(overhead steading.Resources) *Component {
	with := &Component{Pods: slices.Clone(n.Pods), Hooks: slices.Clone(n.Hooks), Storage: n.Storage}
	for _, all := range [][]Pods{with.Pods, with.Hooks} {
		for i := range all {
			all[i].Overhead = overhead
		}
	}
	return with
}

// Extended returns the total of each extended resource.
func (n *Component) Extended() map[string]int64 {
	// A chart may request any amount. This cap exceeds what any class offers, and prevents the sums from overflowing.
	const most = 1 << 40
	sum := map[string]int64{}
	all := func(p Pods, name string) int64 { return min(min(p.Extended[name], most)*min(p.Count, 1<<20), most) }
	for _, p := range n.Hooks {
		for name := range p.Extended {
			sum[name] = max(sum[name], all(p, name))
		}
	}
	for _, p := range n.Pods {
		for name := range p.Extended {
			sum[name] += all(p, name)
		}
	}
	return sum
}

// limits returns one pod's effective limits. Without pod-level limits, the result is the largest of these sums:
//
//   - all containers plus all sidecars
//   - each init container plus the sidecars started before it
func (p Pods) limits(cpu, memory resource.Quantity) steading.Resources {
	zero := *steading.MustResources("0", "0", "0")
	most, sidecars, together := zero, zero, zero
	for _, c := range p.Init {
		limits := c.limited(cpu, memory)
		if c.Sidecar {
			sidecars = sidecars.Add(limits)
			continue
		}
		most = most.Max(sidecars.Add(limits))
	}
	for _, c := range p.Containers {
		together = together.Add(c.limited(cpu, memory))
	}
	most = most.Max(sidecars.Add(together))
	return Container{Limits: p.Whole}.limited(most.CPU, most.Memory).Add(p.Overhead)
}

// limited returns the container's limits with defaults filled in.
func (c Container) limited(cpu, memory resource.Quantity) steading.Resources {
	limits := c.Limits
	for _, otherwise := range []steading.Resources{v1alpha1.LimitsOf(c.Requests), {CPU: cpu, Memory: memory}} {
		if limits.CPU.IsZero() {
			limits.CPU = otherwise.CPU.DeepCopy()
		}
		if c.Limits.Memory.IsZero() && otherwise.Memory.Cmp(limits.Memory) > 0 {
			limits.Memory = otherwise.Memory.DeepCopy()
		}
	}
	return limits
}
