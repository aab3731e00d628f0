package docker

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/moby/moby/api/types/blkiodev"
	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"
	"github.com/moby/moby/client/pkg/versions"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/providers/engine"
)

// cpuPeriod is the CFS period, in microseconds. CPU limits are set as a quota of this period, because Docker rejects NanoCPUs above the
// machine's CPU count.
const cpuPeriod = 100_000

const (
	// defaultShares is Docker's CPU shares value for the default CPU weight.
	defaultShares = 1024
	// noReservation is the smallest memory reservation that Docker accepts. It is used in place of "no reservation", because Docker cannot
	// unset a reservation.
	noReservation = 6 << 20
)

// openFiles is the limit on open files. The process engine uses the same value.
const openFiles = 65535

// ulimits returns the ulimits that raise the limit on open files, which Docker sets to 1,024 by default since version 29 (API 1.52). It
// returns nil for older daemons. They pass on their own limit, which is either higher or cannot be raised.
func (e *Engine) ulimits(ctx context.Context) ([]*container.Ulimit, error) {
	daemon, err := e.api.Ping(ctx, moby.PingOptions{})
	if err != nil || versions.LessThan(daemon.APIVersion, "1.52") {
		return nil, failure(ctx, err, "reach docker")
	}
	return []*container.Ulimit{{Name: "nofile", Soft: openFiles, Hard: openFiles}}, nil
}

// SetLimits updates a container's cgroup.
func (e *Engine) SetLimits(ctx context.Context, id string, limits engine.Limits) error {
	c, err := e.inspect(ctx, id)
	if err != nil {
		return err
	}
	if h := c.HostConfig; (limits.CPUSet == "" && h.CpusetCpus != "") || (limits.MemoryNodes == "" && h.CpusetMems != "") {
		return fmt.Errorf("%w: docker cannot unbind a container from CPUs or NUMA nodes: list all of the machine's CPUs or NUMA nodes instead", engine.ErrNotImplemented)
	}
	_, err = e.api.ContainerUpdate(ctx, id, moby.ContainerUpdateOptions{Resources: new(update(c.HostConfig.Resources, limits))})
	if err != nil || maps.Equal(ratesOf(c.HostConfig.Resources), limits.IO) {
		return failure(ctx, err, "change the container's limits")
	}
	// Read the IO limits back, because most daemons report success but ignore them: moby/moby#52650.
	if c, err = e.inspect(ctx, id); err == nil && !maps.Equal(ratesOf(c.HostConfig.Resources), limits.IO) {
		err = fmt.Errorf("%w: this docker version sets IO limits only on a new container: revert host.io, or change an environment variable so that the container is replaced",
			engine.ErrNotImplemented)
	}
	return err
}

// update returns the resources for a container update. Docker treats zero as "unchanged", so a value that has to be unset is replaced with
// its explicit default.
func update(have container.Resources, want engine.Limits) container.Resources {
	r := resourcesOf(want)
	if have.CPUShares != 0 {
		r.CPUShares = cmp.Or(r.CPUShares, defaultShares)
	}
	if have.MemoryReservation != 0 {
		r.MemoryReservation = cmp.Or(r.MemoryReservation, noReservation)
	}
	return r
}

func resourcesOf(l engine.Limits) container.Resources {
	r := container.Resources{
		CPUPeriod: cpuPeriod, CPUQuota: l.MilliCPU * cpuPeriod / 1000, Memory: l.Memory, MemorySwap: l.Memory, PidsLimit: &l.Tasks,
		CpusetCpus: l.CPUSet, CpusetMems: l.MemoryNodes,
		CPUShares: l.CPUWeight * defaultShares / engine.DefaultCPUWeight, MemoryReservation: l.MemoryReservation,
	}
	for _, device := range slices.Sorted(maps.Keys(l.IO)) {
		rates := l.IO[device]
		for list, rate := range throttles(&r, &rates) {
			if *rate > 0 {
				*list = append(*list, &blkiodev.ThrottleDevice{Path: device, Rate: uint64(*rate)})
			}
		}
	}
	return r
}

func limitsOf(r container.Resources) engine.Limits {
	l := engine.Limits{
		MilliCPU: r.CPUQuota * 1000 / cmp.Or(r.CPUPeriod, cpuPeriod), Memory: r.Memory, Tasks: ptr.Deref(r.PidsLimit, 0),
		CPUSet: r.CpusetCpus, MemoryNodes: r.CpusetMems, IO: ratesOf(r),
	}
	if r.CPUShares != defaultShares {
		l.CPUWeight = (r.CPUShares*engine.DefaultCPUWeight + defaultShares/2) / defaultShares
	}
	if r.MemoryReservation > noReservation {
		l.MemoryReservation = r.MemoryReservation
	}
	return l
}

func ratesOf(r container.Resources) map[string]engine.Rates {
	all := map[string]engine.Rates{}
	for _, d := range slices.Concat(r.BlkioDeviceReadIOps, r.BlkioDeviceWriteIOps, r.BlkioDeviceReadBps, r.BlkioDeviceWriteBps) {
		rates := all[d.Path]
		for list, rate := range throttles(&r, &rates) {
			if slices.Contains(*list, d) {
				*rate = int64(d.Rate) //nolint:gosec // The rate was originally set from an int64.
			}
		}
		all[d.Path] = rates
	}
	if len(all) == 0 {
		return nil
	}
	return all
}

// throttles maps each of Docker's lists of throttled devices in r to the corresponding field of rates.
func throttles(r *container.Resources, rates *engine.Rates) map[*[]*blkiodev.ThrottleDevice]*int64 {
	return map[*[]*blkiodev.ThrottleDevice]*int64{
		&r.BlkioDeviceReadIOps: &rates.ReadIOPS, &r.BlkioDeviceWriteIOps: &rates.WriteIOPS,
		&r.BlkioDeviceReadBps: &rates.ReadBytes, &r.BlkioDeviceWriteBps: &rates.WriteBytes,
	}
}
