package conformance

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
)

// shares checks that the CPU weight, the memory reservation and a disk's rate limits are applied, by reading them from the workload's own
// cgroup.
func shares(ctx context.Context, t *trial) {
	limits := t.limits(1)
	limits.CPUWeight, limits.MemoryReservation = 50, 32<<20
	limits.IO = map[string]engine.Rates{t.Disk: {ReadIOPS: 1001, WriteIOPS: 1002, ReadBytes: 100 << 20, WriteBytes: 200 << 20}}
	w, err := t.tryWith(ctx, t.spec("sleep"), limits)
	t.must(err)
	t.must(t.Engine.Start(ctx, w.id))
	hold := func(when, want string) {
		// If the kernel ignores memory reservations, the guest prints "ignored". Accept that here, because only Inspect can then show that
		// the engine has set the reservation.
		equal(t, "the cgroup "+when, strings.Replace(t.run(ctx, w, "shares"), "ignored", strings.Fields(want)[1], 1), want)
		equal(t, "Inspect "+when, fmt.Sprint(t.inspect(ctx, w).Limits), fmt.Sprint(limits))
	}
	hold("at first", "50 33554432 1001 1002 104857600 209715200")

	limits.CPUWeight, limits.MemoryReservation = 300, 64<<20
	t.must(t.Engine.SetLimits(ctx, w.id, limits))
	hold("after a resize", "300 67108864 1001 1002 104857600 209715200")

	limits.CPUWeight, limits.MemoryReservation = 0, 0
	t.must(t.Engine.SetLimits(ctx, w.id, limits))
	hold("without shares", "100 0 1001 1002 104857600 209715200")

	limits.IO = map[string]engine.Rates{t.Disk: {WriteIOPS: 500}}
	if err := t.Engine.SetLimits(ctx, w.id, limits); !t.has(LiveRates) && errors.Is(err, engine.ErrNotImplemented) {
		return
	} else if err != nil {
		t.Fatal(err)
	}
	hold("with other rates", "100 0 max 500 max max")
	limits.IO = nil
	t.must(t.Engine.SetLimits(ctx, w.id, limits))
	hold("without rates", "100 0 max max max max")
}
