package toolchain

import "os"

// flagsVariable overrides quickFlags. An empty value selects Go's default flags.
const flagsVariable = "STEADING_GCFLAGS"

// quickFlags turn off debug information and inlining, which shortens compilation. The Makefile has the same default, so that
// make up and make test share Go's build cache.
const quickFlags = "-dwarf=false -l"

// BuildFlags returns the flags of the go command for every binary that a local platform runs. The standard library is compiled with Go's
// default flags, because its speed affects every binary.
func BuildFlags() []string {
	return []string{"-gcflags=all=" + compilerFlags(), "-gcflags=std="} // The last pattern that matches wins.
}

func compilerFlags() string {
	if flags, ok := os.LookupEnv(flagsVariable); ok {
		return flags
	}
	return quickFlags
}
