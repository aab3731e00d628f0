//go:build linux

package process

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/prometheus/procfs"

	"github.com/steading-dev/steading/agent/service"
)

// This file handles commands that depend on being the container's first process, although their command lines do not show that.

// maxScript is the number of bytes of an entrypoint that are searched.
const maxScript = 256 << 10

var (
	// execLine matches a line of a shell script that execs a command.
	execLine = regexp.MustCompile(`(?m)^[^#\n]*\bexec[ \t]+([^#\n]+)`)
	// initSystems are the process names of programs that fail unless they are PID 1. The kernel cuts names to 15 bytes.
	initSystems = []string{"s6-overlay-suex", "s6-linux-init", "systemd", "init", "runit", "runit-init", "openrc-init"}
)

// Start runs a container's command with [Init]. If the command is a script that execs an init system, the command replaces the caller
// instead, so that the init system becomes PID 1.
func Start(ctx context.Context, command []string, timeout time.Duration) (Exit, error) {
	if execsInit(scriptOf(command)) {
		return Exit{}, service.Become(command)
	}
	return Init(ctx, command, timeout, os.Stdout, os.Stderr)
}

// scriptOf returns the text of the script that a command line runs, or "".
func scriptOf(command []string) string {
	name, _ := exec.LookPath(command[0]) // Init reports a missing command.
	viaShell := isShell(command) && len(command) > 1
	if viaShell {
		name = command[1]
	}
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() { //nolint:gosec,nolintlint // The container's own command.
		return ""
	}
	file, err := os.Open(name) //nolint:gosec // The container's own command.
	if err != nil {
		return ""
	}
	defer func() { _ = file.Close() }()
	text, _ := io.ReadAll(io.LimitReader(file, maxScript)) // On error, search the part that was read.
	if !viaShell && !strings.HasPrefix(string(text), "#!") {
		return ""
	}
	return string(text)
}

func execsInit(script string) bool {
	return slices.ContainsFunc(execLine.FindAllStringSubmatch(script, -1), func(match []string) bool { return IsInit(strings.Fields(match[1])) })
}

// A program holds the name and the user that a process has after all its execs.
type program struct {
	name string
	user uint64
}

// programOf also works for a process that has exited, until it is reaped.
func programOf(pid int) program {
	p, err := procfs.NewProc(pid)
	if err != nil {
		return program{}
	}
	status, _ := p.NewStatus() // On error, the empty name leads to no advice.
	return program{name: status.Name, user: status.UIDs[1]}
}

// advice returns how to avoid a failure that the init process may have caused, or "".
func (p program) advice(code int, stdout *os.File) string {
	switch killed := code > 128; {
	case code == 0, killed, p.name == "":
		return ""
	case slices.Contains(initSystems, p.name):
		return fmt.Sprintf(`%q has to be the container's first process: set "init: false"`, p.name)
	case p.tookOver(stdout):
		return fmt.Sprintf(`%q runs as another user than the init process, so it cannot open /proc/1/fd: if it logs there, set "init: false"`, p.name)
	default:
		return ""
	}
}

// tookOver reports whether an entrypoint has switched to another user, and has given that user the container's output. Such a program could
// open /proc/1/fd/1 only if it were PID 1 itself.
func (p program) tookOver(stdout *os.File) bool {
	var stat syscall.Stat_t
	if p.user == uint64(os.Geteuid()) || syscall.Fstat(int(stdout.Fd()), &stat) != nil { //nolint:gosec // A user ID and a descriptor are not negative.
		return false
	}
	return uint64(stat.Uid) == p.user || stat.Mode&syscall.S_IWOTH != 0
}
