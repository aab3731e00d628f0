package docker

import (
	"cmp"
	"context"
	"fmt"

	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"
	"github.com/moby/moby/client/pkg/versions"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/providers/engine"
)

// cpuPeriod is in microseconds. Limits are a quota of it, because docker refuses NanoCPUs above the machine's count.
const cpuPeriod = 100_000

// openFiles is what bare machines allow too.
const openFiles = 65535

// ulimits raise the 1,024 open files that Docker gives since version 29, whose API is 1.52. Older daemons pass on their own limit,
// which is higher or cannot be raised.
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
		return fmt.Errorf("%w: docker cannot unbind a container from CPUs or NUMA nodes: list all of them", engine.ErrNotImplemented)
	}
	_, err = e.api.ContainerUpdate(ctx, id, moby.ContainerUpdateOptions{Resources: new(resourcesOf(limits))})
	return failure(ctx, err, "change the container's limits")
}

func resourcesOf(l engine.Limits) container.Resources {
	return container.Resources{
		CPUPeriod: cpuPeriod, CPUQuota: l.MilliCPU * cpuPeriod / 1000, Memory: l.Memory, MemorySwap: l.Memory, PidsLimit: &l.Tasks,
		CpusetCpus: l.CPUSet, CpusetMems: l.MemoryNodes,
	}
}

func limitsOf(r container.Resources) engine.Limits {
	return engine.Limits{
		MilliCPU: r.CPUQuota * 1000 / cmp.Or(r.CPUPeriod, cpuPeriod), Memory: r.Memory, Tasks: ptr.Deref(r.PidsLimit, 0),
		CPUSet: r.CpusetCpus, MemoryNodes: r.CpusetMems,
	}
}
