package main

import (
	"cmp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// flags holds the user's go test flags that are relevant here.
type flags struct {
	run, skip string
	// cores is how many packages are tested at a time.
	cores int
	// verbose prints all test output, and json prints it as Go's test events.
	verbose, json bool
	// ownBuild is true if a flag changes how packages are compiled.
	ownBuild bool
	// rest holds all flags except -run and -skip.
	rest []string
}

func parseFlags(args []string) flags {
	f := flags{cores: runtime.GOMAXPROCS(0)}
	for i := 0; i < len(args); i++ {
		arg := args[i]
		name, value, hasValue := strings.Cut(strings.TrimPrefix(strings.TrimLeft(arg, "-"), "test."), "=")
		if !hasValue && i+1 < len(args) && slices.Contains([]string{"run", "skip", "p"}, name) {
			i++
			value = args[i]
			arg += "=" + value
		}
		switch name {
		case "run":
			f.run = value
			continue
		case "skip":
			f.skip = value
			continue
		case "p":
			n, _ := strconv.Atoi(value) // Ignore the error: the go command rejects an invalid number.
			f.cores = max(n, 1)
		case "v":
			f.verbose = value != "false"
		case "bench", "list", "fuzz":
			f.verbose = true // Users pass these flags to see their output.
		case "json":
			f.json = true
		case "race", "gcflags", "tags":
			f.ownBuild = true
		}
		f.rest = append(f.rest, arg)
	}
	return f
}

// arguments returns the go command's arguments for a suite. The user's flags come last, and so take precedence.
func (f flags) arguments(s suite) []string {
	args := []string{
		"test", "-json", "-trimpath", "-timeout=1h", "-tags=" + s.tags,
		"-vet=off",                      // The linters run vet.
		"-p=" + strconv.Itoa(f.cores+1), // One extra, because unit tests often wait.
		toolexec,
	}
	if !s.cached {
		args = append(args, "-count=1")
	}
	if s.short {
		args = append(args, "-short", "-timeout=15m") // The last value counts. A quick test that hangs must not cost an hour.
	}
	run, skip := f.run, f.skip
	if s.hasStories() {
		run, skip = withStories(run), withStories(skip)
	}
	if s.skip != "" {
		skip = strings.TrimSuffix(s.skip+"|"+skip, "|")
	}
	return slices.Concat(args, []string{"-run=" + cmp.Or(run, s.run), "-skip=" + skip}, s.packages(), s.flags, f.rest)
}

// toolexec is a go flag that makes the compiler and the linker collect garbage less often. It does not change their output, and tests do
// not inherit the settings.
const toolexec = "-toolexec=env GOGC=400 GOMEMLIMIT=2GiB"

// withStories extends a pattern for top-level tests to match end-to-end tests too, which are subtests.
func withStories(pattern string) string {
	if pattern == "" || strings.Contains(pattern, "/") {
		return pattern
	}
	return pattern + "|^" + storiesTest + "$/(" + pattern + ")"
}

func (s suite) packages() []string {
	packages := make([]string, 0, len(s.dirs))
	for _, dir := range s.dirs {
		packages = append(packages, "./"+dir)
	}
	return packages
}
