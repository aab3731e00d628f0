// Package apt installs the Debian packages that a local platform needs. It imports no other module, so make up can install them
// while Go compiles.
package apt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/local/hostcheck"
	"github.com/steading-dev/steading/local/internal/flock"
	"github.com/steading-dev/steading/local/toolchain"
)

// CNIPlugins is where Debian installs the CNI plugins.
const CNIPlugins = "/usr/lib/cni"

// A Need is a binary and the Debian package that provides it.
type Need struct{ Program, Package string }

var (
	// Node lists the binaries that every real node needs.
	Node = []Need{
		{"/usr/bin/containerd", "containerd"},
		{"/usr/sbin/runc", "runc"},
		{CNIPlugins + "/ptp", "containernetworking-plugins"},
		{CNIPlugins + "/host-local", "containernetworking-plugins"},
		{"/usr/sbin/iptables", "iptables"},
		{"/usr/bin/mount", "mount"},
		{"/usr/bin/nsenter", "util-linux"},
		{"/usr/bin/unshare", "util-linux"},
		{"/usr/sbin/ip", "iproute2"},
	}
	// Uplink is the binary that connects a node to the machine's networks.
	Uplink = Need{"/usr/bin/slirp4netns", "slirp4netns"}
	// BusyBox is the shell of the images that a platform builds.
	BusyBox = Need{"/bin/busybox", "busybox"}
	// Examples lists the binaries that the node of make up needs.
	Examples = slices.Concat(Node, []Need{Uplink, BusyBox})
)

// movable lists the binaries that are looked up in PATH, and so may be installed in /usr/bin instead.
var movable = map[string]bool{"/usr/sbin/runc": true, "/usr/sbin/ip": true}

// met reports whether the machine has the binary. Some packages install it in /usr/bin instead, such as the runc of Docker's own packages.
func (n Need) met() bool {
	return exists(n.Program) || movable[n.Program] && exists("/usr/bin/"+filepath.Base(n.Program))
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Provide installs the missing packages. It takes a lock, because concurrent runs of apt-get fail.
func Provide(ctx context.Context, progress func(string), what string, needs ...Need) error {
	dir, err := toolchain.CacheDir("apt")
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
	command := "apt-get install --no-install-recommends " + strings.Join(missing, " ")
	if !hostcheck.HasPackages() {
		return fmt.Errorf("cannot run %s: the Debian packages %s are missing: install equivalent packages that provide the same binaries at the same paths", what, strings.Join(missing, ", "))
	}
	progress("Installing packages for " + what + " with apt-get: " + strings.Join(missing, ", "))
	if err := install(ctx, missing); err != nil {
		return fmt.Errorf("cannot run %s: %w: run `%s` manually", what, err, command)
	}
	return nil
}

func missingPackages(needs []Need) []string {
	var missing []string
	for _, n := range needs {
		if !n.met() && !slices.Contains(missing, n.Package) {
			missing = append(missing, n.Package)
		}
	}
	return missing
}

// install installs packages without starting their daemons, because the node runs its own containerd. It never removes packages, such as
// Docker's.
func install(ctx context.Context, packages []string) error {
	policy, err := keepStopped()
	if err != nil {
		return err
	}
	defer policy()
	return updateAndInstall(ctx, packages)
}

// updateAndInstall reports a failed update only if the installation fails too. The update fails if any source is expired or unsigned, even
// if the packages come from another source.
func updateAndInstall(ctx context.Context, packages []string) error {
	notUpdated := aptGet(ctx, "update")
	// Wait for dpkg's lock, which unattended-upgrades holds for a while after a boot.
	flags := []string{"install", "--yes", "--no-install-recommends", "--no-remove", "--option=DPkg::Lock::Timeout=300"}
	if err := aptGet(ctx, append(flags, packages...)...); err != nil {
		return errors.Join(notUpdated, err)
	}
	return nil
}

func aptGet(ctx context.Context, args ...string) error {
	cmd := hostcheck.AsRoot(ctx, "apt-get", args...)
	cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	if out, err := cmd.CombinedOutput(); err != nil {
		lines := strings.Split(strings.TrimSpace(string(out)), "\n")
		return fmt.Errorf("apt-get %s: %w: %s", args[0], err, strings.Join(lines[max(0, len(lines)-5):], "\n"))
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
		return nil, fmt.Errorf("cannot prevent apt-get from starting daemons: %w", err)
	}
	return func() { _ = os.Remove(path) }, nil
}
