package render

import (
	"os"
	"runtime/debug"
	"syscall"
	"time"
	_ "time/tzdata" // Embed the time zones: templates can use them, but the child process cannot open files.
)

// Limits holds the limits for rendering one chart. The zero value of a field selects its default.
type Limits struct {
	// Memory is the child process's memory limit, in bytes. Default: 192 MiB.
	Memory int64
	// CPU is the limit on CPU time, in whole seconds. Default: 10 s.
	CPU time.Duration
	// Wall is the limit on wall-clock time, including lookups. Default: 1 min.
	Wall time.Duration
	// Output is how many bytes of YAML the chart may render. Default: 4 MiB.
	Output int
	// Objects is the maximum number of rendered objects. Default: 2,000.
	Objects int
	// Lookups is the maximum number of calls to the template function "lookup". Each call sends two requests to the API server. Default:
	// 100.
	Lookups int
	// Together is the maximum number of concurrent renders. Default: 3.
	Together int
	// OfTenant is the maximum number of concurrent renders for one tenant. Default: 2.
	OfTenant int
}

func (l Limits) withDefaults() Limits {
	orDefault(&l.Memory, 192<<20)
	orDefault(&l.CPU, 10*time.Second)
	orDefault(&l.Wall, time.Minute)
	orDefault(&l.Output, 4<<20)
	orDefault(&l.Objects, 2000)
	orDefault(&l.Lookups, 100)
	orDefault(&l.Together, 3)
	orDefault(&l.OfTenant, 2)
	return l
}

func orDefault[T ~int | ~int64](v *T, or T) {
	if *v == 0 {
		*v = or
	}
}

// These limits are not configurable.
const (
	// maxDepth is the maximum nesting depth of a rendered object. Built-in kinds need less than half of it.
	maxDepth = 64
	// maxStack is the maximum stack size of a goroutine.
	maxStack = 64 << 20
)

// enforce applies the limits to this process. The kernel enforces them, so a chart cannot lift them.
func (l Limits) enforce() error {
	debug.SetMaxStack(maxStack)
	debug.SetMemoryLimit(l.Memory * 3 / 4)
	// Make the OOM killer choose the child over the provider.
	_ = os.WriteFile("/proc/self/oom_score_adj", []byte("1000"), 0)
	// Use a timer now, so that the Go runtime opens its poller. Opening the poller would fail once RLIMIT_NOFILE is zero.
	time.Sleep(time.Nanosecond)
	for resource, most := range map[int]uint64{
		syscall.RLIMIT_DATA:   uint64(l.Memory),            //nolint:gosec // The limit is positive.
		syscall.RLIMIT_CPU:    uint64(l.CPU / time.Second), //nolint:gosec // The limit is positive.
		syscall.RLIMIT_NOFILE: 0,                           // No files or sockets except the open pipes.
		syscall.RLIMIT_FSIZE:  0,
		syscall.RLIMIT_CORE:   0,
	} {
		if err := syscall.Setrlimit(resource, &syscall.Rlimit{Cur: most, Max: most}); err != nil {
			return err
		}
	}
	return nil
}
