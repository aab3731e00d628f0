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

	"github.com/steading-dev/steading/local/host"
	"github.com/steading-dev/steading/local/internal/flock"
)

// cniPlugins is where Debian installs the CNI plugins.
const cniPlugins = "/usr/lib/cni"

// A need is a program and the Debian package that provides it.
type need struct{ program, debian string }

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
	if os.Geteuid() != 0 {
		return errors.New("cannot run a real node: containers and networks need root: run this as root, or with NODE=kwok, which simulates pods")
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
	if !host.IsDebian12() {
		return fmt.Errorf("cannot run %s: this machine lacks %s, as Debian 12 calls them: install what has the same programs in the same places", what, strings.Join(missing, ", "))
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
		if !exists(n.program) && !slices.Contains(missing, n.debian) {
			missing = append(missing, n.debian)
		}
	}
	return missing
}

// aptInstall installs packages without starting their daemons: the node runs its own containerd.
func aptInstall(ctx context.Context, packages []string) error {
	policy, err := keepStopped()
	if err != nil {
		return err
	}
	defer policy()
	for _, args := range [][]string{{"update"}, append([]string{"install", "--yes", "--no-install-recommends"}, packages...)} {
		cmd := exec.CommandContext(ctx, "apt-get", args...) //nolint:gosec // The package names are fixed in the source.
		cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("apt-get %s: %w: %s", args[0], err, tail(string(bytes.TrimSpace(out)), 5))
		}
	}
	return nil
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
