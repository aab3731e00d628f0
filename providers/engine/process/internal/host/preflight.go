package host

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

// oldestSystemd is the first systemd version with AllowedCPUs.
const oldestSystemd = 244

// describe returns the machine's properties and capacity, or an error that lists all missing requirements.
func describe(ctx context.Context, root store.Root) (engine.Node, error) {
	version := 0
	if out, err := exec.CommandContext(ctx, "systemctl", "--version").Output(); err == nil && store.Exists("/run/systemd/system") { //nolint:gosec,nolintlint // The arguments are constants; gosec does not always see that.
		_, _ = fmt.Sscanf(string(out), "systemd %d", &version)
	}
	if missing := preflight(ctx, root, version); len(missing) > 0 {
		return engine.Node{}, fmt.Errorf("%w: it needs %s", engine.ErrUnsupported, strings.Join(missing, "; "))
	}
	memory, disk := unix.Sysinfo_t{}, unix.Statfs_t{}
	err := errors.Join(unix.Sysinfo(&memory), unix.Statfs(string(root), &disk))
	return engine.Node{
		ID: machineID(), Type: "process", Version: strconv.Itoa(version), CPUs: int64(runtime.NumCPU()), Architecture: runtime.GOARCH,
		Memory: int64(memory.Totalram) * int64(memory.Unit), Storage: int64(disk.Blocks) * int64(disk.Bsize), //nolint:gosec,unconvert // The types vary by architecture.
	}, err
}

// machineID returns a hash of /etc/machine-id, or "" if the machine has none. machine-id(5) asks applications not to reveal the ID itself.
func machineID() string {
	id, _ := os.ReadFile("/etc/machine-id") // An unreadable ID counts as missing.
	if len(id) == 0 {
		return ""
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(append([]byte("steading "), id...)))
}

func preflight(ctx context.Context, root store.Root, systemd int) (missing []string) {
	need := func(ok bool, format string, args ...any) {
		if !ok {
			missing = append(missing, fmt.Sprintf(format, args...))
		}
	}
	need(systemd >= oldestSystemd, "systemd %d or later as its init system", oldestSystemd)
	controllers, err := os.ReadFile("/sys/fs/cgroup/cgroup.controllers")
	need(err == nil, "cgroup v2 (boot with systemd.unified_cgroup_hierarchy=1)")
	for _, name := range []string{"cpu", "cpuset", "memory", "pids"} {
		need(err != nil || slices.Contains(strings.Fields(string(controllers)), name), "the cgroup controller %s", name)
	}
	_, err = exec.LookPath("slirp4netns")
	need(err == nil, "the package slirp4netns")
	need(store.Exists("/dev/net/tun"), "/dev/net/tun (modprobe tun)")
	enforcing, _ := os.ReadFile("/sys/fs/selinux/enforce")
	need(string(enforcing) != "1", "SELinux in permissive mode, since workloads' files have no SELinux labels")
	err = tryOverlay(ctx, root)
	need(err == nil, "Linux 5.2 or later, and a filesystem at %s that supports overlay mounts (%v)", root, err)
	return missing
}

// tryOverlay checks that the file system at root supports overlays, by mounting a test overlay. There is no list of supported file systems
// to check against.
func tryOverlay(ctx context.Context, root store.Root) (err error) {
	unlock, err := root.Lock(ctx, "trial")
	if err != nil {
		return err
	}
	defer unlock()
	dir := root.Path("trial")
	if err := errors.Join(rootfs.Unmount(dir), os.MkdirAll(dir+"/lower", 0o700)); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, rootfs.Unmount(dir), os.RemoveAll(dir)) }()
	if err := rootfs.Overlay(dir+"/lower", dir); err != nil {
		return err
	}
	return rootfs.Bind(dir+"/merged", engine.Bind{Source: dir + "/lower", Target: "/volume"})
}
