package host

import (
	"context"
	"fmt"
	"path"
	"strings"

	systemd "github.com/coreos/go-systemd/v22/dbus"
	"k8s.io/utils/cpuset"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

// limitsOf returns the systemd properties for all of a workload's limits. It includes the limits that are not set, because their empty
// values clear earlier values.
func limitsOf(w *store.Workload) []systemd.Property {
	l := w.Limits
	all := properties{
		"CPUQuotaPerSecUSec": orInfinity(l.MilliCPU * 1000), "MemoryMax": orInfinity(l.Memory), "MemorySwapMax": uint64(0),
		"TasksMax": orInfinity(l.Tasks), "AllowedCPUs": bitmask(l.CPUSet), "AllowedMemoryNodes": bitmask(l.MemoryNodes),
		"CPUWeight": orInfinity(l.CPUWeight), "MemoryLow": uint64(l.MemoryReservation), //nolint:gosec // checkLimits rejects negatives.
	}.list()
	// Device lists are additive, so clear them with an empty list first.
	all = append(all, throttlesOf(nil)...)
	if len(l.IO) > 0 {
		all = append(all, throttlesOf(l.IO)...)
	}
	return all
}

// A throttle is the rate limit of one device, in the format of systemd's IO properties.
type throttle struct {
	Device string
	Rate   uint64
}

func throttlesOf(io map[string]engine.Rates) []systemd.Property {
	list := func(of func(engine.Rates) int64) []throttle {
		all := []throttle{}
		for device, rates := range io {
			all = append(all, throttle{device, orInfinity(of(rates))})
		}
		return all
	}
	return properties{
		"IOReadIOPSMax":       list(func(r engine.Rates) int64 { return r.ReadIOPS }),
		"IOWriteIOPSMax":      list(func(r engine.Rates) int64 { return r.WriteIOPS }),
		"IOReadBandwidthMax":  list(func(r engine.Rates) int64 { return r.ReadBytes }),
		"IOWriteBandwidthMax": list(func(r engine.Rates) int64 { return r.WriteBytes }),
	}.list()
}

// reserveAbove sets the memory reservation of each slice above a workload to the sum of the reservations below that slice. This is needed
// because the kernel caps a cgroup's memory protection at its parent's.
func reserveAbove(ctx context.Context, conn *systemd.Conn, w *store.Workload) error {
	if w.Limits.MemoryReservation == 0 {
		return nil
	}
	all, err := w.Root.Workloads()
	if err != nil {
		return err
	}
	for dir := path.Dir(w.Cgroup()); path.Ext(dir) == ".slice"; dir = path.Dir(dir) {
		sum := w.Limits.MemoryReservation
		for _, other := range all {
			if other.ID != w.ID && other.Active() && strings.HasPrefix(other.Cgroup(), dir+"/") {
				sum += other.Limits.MemoryReservation
			}
		}
		if err := conn.SetUnitPropertiesContext(ctx, path.Base(dir), true, properties{"MemoryLow": orInfinity(sum)}.list()...); err != nil {
			return fmt.Errorf("cannot reserve memory in %s: %w", path.Base(dir), err)
		}
	}
	return nil
}

func orInfinity(limit int64) uint64 {
	if limit <= 0 {
		return infinity
	}
	return uint64(limit)
}

// bitmask encodes a list such as 0-2,5, which checkLimits has accepted.
func bitmask(list string) []byte {
	set, _ := cpuset.Parse(list)
	var mask []byte
	for _, n := range set.List() {
		for len(mask) <= n/8 {
			mask = append(mask, 0)
		}
		mask[n/8] |= 1 << (n % 8)
	}
	return mask
}
