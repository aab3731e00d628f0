package host

import (
	"os"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

// usage returns a workload's resource usage. Like the limits, it includes the supervisor and slirp4netns. It is zero if the cgroup does not
// exist.
func usage(w *store.Workload) engine.Usage {
	current, _ := os.ReadFile(w.Cgroup() + "/memory.current")
	memory, _ := strconv.ParseUint(strings.TrimSpace(string(current)), 10, 64)
	inactive, _ := strconv.ParseUint(w.Event("memory.stat", "inactive_file"), 10, 64)
	microseconds, _ := strconv.ParseFloat(w.Event("cpu.stat", "usage_usec"), 64)
	return engine.Usage{CPUSeconds: microseconds / 1e6, Memory: memory - min(memory, inactive)}
}
