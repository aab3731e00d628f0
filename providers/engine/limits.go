package engine

import "reflect"

// DefaultCPUWeight is the CPU weight of a workload that specifies none.
const DefaultCPUWeight = 100

// Limits holds a workload's resource limits. Inspect returns them exactly as they were set.
type Limits struct {
	MilliCPU int64
	Memory   int64 // bytes, swap included
	Tasks    int64 // processes and threads
	// CPUSet and MemoryNodes bind the workload to CPUs and NUMA nodes, such as 0-2,5. An empty value allows all.
	CPUSet, MemoryNodes string
	// CPUWeight is the cgroup v2 CPU weight, from 1 to 10000. [DefaultCPUWeight] is represented as zero.
	CPUWeight int64 `json:",omitempty"`
	// MemoryReservation is the amount of memory, in bytes, that the kernel reclaims last.
	MemoryReservation int64 `json:",omitempty"`
	// IO maps the path of a disk to its rate limits. It is nil if there are none.
	IO map[string]Rates `json:",omitempty"`
}

// Rates are the limits on operations and bytes per second for one disk. Zero means no limit.
type Rates struct {
	ReadIOPS, WriteIOPS, ReadBytes, WriteBytes int64
}

// Equal reports whether the two sets of limits are the same.
func (l Limits) Equal(other Limits) bool { return reflect.DeepEqual(l, other) }
