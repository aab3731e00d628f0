package suites

import (
	"strconv"
	"strings"
)

// A mode is what the flags of go test mean for records.
type mode struct {
	// forced runs a suite although it passed.
	forced bool
	// parallel is how many suites run at a time. Zero is the default.
	parallel int
	// verbose prints all that tests say, and json prints it as Go's events.
	verbose, json bool
	// special is a flag that may change what is tested. With one, suites run in the clone itself, where -update and -coverprofile
	// can write, and records are neither used nor made.
	special string
}

// modeOf flags. Only those known to be harmless leave a run whole.
func modeOf(flags []string) (m mode) {
	for i := 0; i < len(flags); i++ {
		flag := flags[i]
		name, value, hasValue := strings.Cut(strings.TrimLeft(flag, "-"), "=")
		if !hasValue && i+1 < len(flags) && (name == "count" || name == "timeout" || name == "p") {
			i++
			value = flags[i]
		}
		switch name {
		case "p":
			m.parallel, _ = strconv.Atoi(value) // The go command refuses what is no number.
			continue
		case "timeout", "failfast", "trimpath", "buildvcs", "mod", "modcacherw":
			continue
		case "v":
			m.verbose = value != "false"
			continue
		case "json":
			m.json = true
		case "bench", "list", "fuzz":
			m.verbose = true // Their output is what they are for.
		case "count":
			if value == "1" {
				m.forced = true
				continue
			}
		}
		if m.special == "" {
			m.special = flag
		}
	}
	return m
}
