package main

import (
	"io/fs"
	"math"
	"strconv"
	"strings"
)

// limits are the resource limits of the process's cgroup. A nil field means unlimited or unreadable.
type limits struct {
	CPU         *float64 `json:"cpu,omitempty" jsonschema:"CPU in cores; omitted if there is no limit"`
	MemoryBytes *int64   `json:"memoryBytes,omitempty" jsonschema:"memory in bytes; omitted if there is no limit"`
}

// readLimits reads the CPU and memory limits from cgroup v2 files, and falls back to cgroup v1.
func readLimits(group fs.FS) limits {
	var l limits
	if quota, period, ok := strings.Cut(read(group, "cpu.max"), " "); ok {
		l.CPU = cores(quota, period)
	} else {
		l.CPU = cores(read(group, "cpu/cpu.cfs_quota_us"), read(group, "cpu/cpu.cfs_period_us"))
	}
	l.MemoryBytes = bytesOf(read(group, "memory.max"))
	if l.MemoryBytes == nil {
		l.MemoryBytes = bytesOf(read(group, "memory/memory.limit_in_bytes"))
	}
	return l
}

// readUsage reads the CPU time and memory usage from cgroup v2 files, and falls back to cgroup v1.
func readUsage(group fs.FS) (cpuSeconds *float64, memoryBytes *int64) {
	for line := range strings.Lines(read(group, "cpu.stat")) {
		if v, ok := strings.CutPrefix(line, "usage_usec "); ok {
			cpuSeconds = seconds(strings.TrimSpace(v), 1e6)
		}
	}
	if cpuSeconds == nil {
		cpuSeconds = seconds(read(group, "cpuacct/cpuacct.usage"), 1e9)
	}
	memoryBytes = bytesOf(read(group, "memory.current"))
	if memoryBytes == nil {
		memoryBytes = bytesOf(read(group, "memory/memory.usage_in_bytes"))
	}
	return cpuSeconds, memoryBytes
}

func read(group fs.FS, name string) string {
	b, err := fs.ReadFile(group, name)
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(b))
}

// cores divides a CPU quota by its period. It returns nil for no limit, which is -1 in cgroup v1 and max in v2.
func cores(quota, period string) *float64 {
	q, err := strconv.ParseFloat(quota, 64)
	if err != nil || q <= 0 {
		return nil
	}
	p, err := strconv.ParseFloat(period, 64)
	if err != nil || p <= 0 {
		return nil
	}
	c := q / p
	return &c
}

// unlimited is the threshold above which a value means "no limit". For that, cgroup v1 reports MaxInt64 rounded down to the page size.
const unlimited = math.MaxInt64 - 1<<20

func bytesOf(s string) *int64 {
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil || n < 0 || n > unlimited {
		return nil
	}
	return &n
}

func seconds(s string, unit float64) *float64 {
	n, err := strconv.ParseFloat(s, 64)
	if err != nil {
		return nil
	}
	n /= unit
	return &n
}
