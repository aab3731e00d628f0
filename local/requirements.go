package local

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"

	"github.com/steading-dev/steading/local/host"
	"github.com/steading-dev/steading/local/internal/flock"
)

// cniPlugins is where Debian installs the CNI plugins.
const cniPlugins = "/usr/lib/cni"

// A need is a program and the Debian package that provides it.
type need struct{ program, debian string }

// met reports whether the machine has the program. Some are in /usr/bin elsewhere, such as the runc of Docker's own packages.
func (n need) met() bool {
	return exists(n.program) || movable[n.program] && exists("/usr/bin/"+filepath.Base(n.program))
}

// movable are the programs that are called by name alone.
var movable = map[string]bool{"/usr/sbin/runc": true, "/usr/sbin/ip": true}

// nodeNeeds lists the programs that a real node gets from Debian packages.
var nodeNeeds = []need{
	{"/usr/bin/containerd", "containerd"},
	{"/usr/sbin/runc", "runc"},
	{cniPlugins + "/ptp", "containernetworking-plugins"},
	{cniPlugins + "/host-local", "containernetworking-plugins"},
	{"/usr/sbin/iptables", "iptables"},
	{"/usr/bin/mount", "mount"},
	{"/usr/bin/nsenter", "util-linux"},
	{"/usr/bin/unshare", "util-linux"},
	{"/usr/sbin/ip", "iproute2"},
}

// CanRunNode installs the packages that a real node needs. If this machine cannot run one, the error says why and what to do.
func CanRunNode(ctx context.Context, progress func(string)) error {
	if runtime.GOOS != "linux" {
		return errors.New("cannot run a real node: it needs Linux")
	}
	if !host.Privileged() {
		return errors.New("cannot run a real node: containers and networks need root: run this as root, or through make up, which uses sudo or docker")
	}
	return provide(ctx, progress, "a real node", nodeNeeds)
}

// CanRunExamples is [CanRunNode] for a node that also has an uplink and the image of BusyBox.
func CanRunExamples(ctx context.Context, progress func(string)) error {
	if err := CanRunNode(ctx, progress); err != nil {
		return err
	}
	return provide(ctx, progress, "a real node", []need{uplinkNeed, busyboxNeed})
}

// InstallPrograms installs Debian's package for each program that is missing. The keys are the programs' paths.
func InstallPrograms(ctx context.Context, progress func(string), what string, packages map[string]string) error {
	var needs []need
	for _, program := range slices.Sorted(maps.Keys(packages)) {
		needs = append(needs, need{program, packages[program]})
	}
	return provide(ctx, progress, what, needs)
}

// provide installs the missing packages. It takes a lock, because concurrent runs of apt-get fail.
func provide(ctx context.Context, progress func(string), what string, needs []need) error {
	dir, err := CacheDir("apt")
	if err != nil {
		return err
	}
	unlock, err := flock.Lock(ctx, filepath.Join(dir, "lock"), nil)
	if err != nil {
		return err
	}
	defer unlock()
	missing := missingPackages(needs)
	if len(missing) == 0 {
		return nil
	}
	install := "apt-get install --no-install-recommends " + strings.Join(missing, " ")
	if !host.HasPackages() {
		return fmt.Errorf("cannot run %s: this machine lacks %s, as Debian calls them: install what has the same programs in the same places", what, strings.Join(missing, ", "))
	}
	progress(what + " needs " + strings.Join(missing, ", ") + ": " + install)
	if err := aptInstall(ctx, missing); err != nil {
		return fmt.Errorf("cannot run %s: %w: run %s by hand", what, err, install)
	}
	return nil
}

func missingPackages(needs []need) []string {
	var missing []string
	for _, n := range needs {
		if !n.met() && !slices.Contains(missing, n.debian) {
			missing = append(missing, n.debian)
		}
	}
	return missing
}

// aptInstall installs packages without starting their daemons: the node runs its own containerd. It removes none, such as Docker's.
func aptInstall(ctx context.Context, packages []string) error {
	policy, err := keepStopped()
	if err != nil {
		return err
	}
	defer policy()
	for _, args := range [][]string{{"update"}, append([]string{"install", "--yes", "--no-install-recommends", "--no-remove"}, packages...)} {
		cmd := asRoot(ctx, "apt-get", args...)
		cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("apt-get %s: %w: %s", args[0], err, tail(string(bytes.TrimSpace(out)), 5))
		}
	}
	return nil
}

// asRoot returns a command that runs as root, also where this process only has root's capabilities.
func asRoot(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...) //nolint:gosec // Our own scripts, and packages that the source names.
	if host.Privileged() {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: host.Root()}
	}
	return cmd
}

// keepStopped keeps Debian from starting newly installed daemons until the returned function is called. It leaves an existing
// policy-rc.d alone.
func keepStopped() (func(), error) {
	const path = "/usr/sbin/policy-rc.d"
	if exists(path) {
		return func() {}, nil
	}
	if err := os.WriteFile(path, []byte("#!/bin/sh\nexit 101\n"), 0o755); err != nil { //nolint:gosec // Debian's tools have to execute it.
		return nil, fmt.Errorf("cannot keep daemons from being started: %w", err)
	}
	return func() { _ = os.Remove(path) }, nil
}
