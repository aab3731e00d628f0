package launch

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strconv"

	"github.com/steading-dev/steading/local/container"
)

const (
	gibibyte = 1 << 30
	// minMemory is the least memory, in bytes, that the platform needs. It leaves room for the operating system above the peak
	// in contributing/benchmarks.md. It is below 6 GiB because the kernel of a 6 GiB machine reports somewhat less.
	minMemory = 5.5 * gibibyte
	// memoryCheckVariable is the environment variable that disables checkMemory when it is "false".
	memoryCheckVariable = "STEADING_MEMORY_CHECK"
)

// checkMemory fails early, before Go compiles, on a machine where the compilers or the pods would later be OOM-killed.
func checkMemory(ctx context.Context, chosen runMode) error {
	if os.Getenv(memoryCheckVariable) == "false" {
		return nil
	}
	if chosen == inDocker {
		return enoughMemory(container.Memory(ctx), "docker's virtual machine",
			"Increase its memory, for example with `colima stop; colima start --memory 8`, or under Resources in the settings of Docker Desktop")
	}
	meminfo, _ := os.ReadFile("/proc/meminfo")
	return enoughMemory(totalMemory(string(meminfo)), "this machine", "Use a machine with more memory. Under WSL, raise the memory setting in .wslconfig")
}

// enoughMemory returns an error if total is below minMemory. A total of 0 means that the size is unknown, and is accepted.
func enoughMemory(total int64, machine, remedy string) error {
	if total == 0 || total >= minMemory {
		return nil
	}
	return fmt.Errorf("%s has %.1f GiB of memory, and the platform needs at least 6 GiB. %s. %s=false skips this check",
		machine, float64(total)/gibibyte, remedy, memoryCheckVariable)
}

var memTotal = regexp.MustCompile(`(?m)^MemTotal:\s*(\d+) kB$`)

// totalMemory returns the bytes that /proc/meminfo reports, or 0.
func totalMemory(meminfo string) int64 {
	found := memTotal.FindStringSubmatch(meminfo)
	if found == nil {
		return 0
	}
	kibibytes, _ := strconv.ParseInt(found[1], 10, 64)
	return kibibytes << 10
}
