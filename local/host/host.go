// Package host tells whether this machine can run real containers. It imports no other module, so make up can ask before Go has
// fetched any.
package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// probe tries the first steps of a node's start. It fails for root in an unprivileged container.
const probe = `set -e
test -c /dev/net/tun || { echo "there is no /dev/net/tun"; exit 1; }
test -w /sys/fs/cgroup/cgroup.procs || test -w /sys/fs/cgroup/memory/cgroup.procs || { echo "cgroups are read-only"; exit 1; }
cache=${XDG_CACHE_HOME:-$HOME/.cache}/steading
mkdir -p "$cache"
test "$(stat -f -c %T "$cache")" != overlayfs || { echo "$cache is on overlayfs, where containerd cannot keep images"; exit 1; }
unshare --mount --net --pid --fork --mount-proc true`

// CanRunContainers returns nil if make up defaults to real containers on this machine. Otherwise the error says why it does not.
func CanRunContainers(ctx context.Context) error {
	if os.Geteuid() != 0 {
		return errors.New("real containers need root on Debian 12")
	}
	if !IsDebian12() {
		return errors.New("this is not Debian 12; NODE=containerd tries real containers all the same")
	}
	if out, err := exec.CommandContext(ctx, "/bin/sh", "-c", probe).CombinedOutput(); err != nil {
		return fmt.Errorf("root cannot run containers here: %s", bytes.TrimSpace(out))
	}
	return nil
}

// IsDebian12 reports whether this machine runs Debian 12.
func IsDebian12() bool {
	release, err := os.ReadFile("/etc/os-release")
	return err == nil && isDebian12(string(release))
}

func isDebian12(release string) bool {
	lines := strings.Split(release, "\n")
	return slices.Contains(lines, "ID=debian") && slices.Contains(lines, `VERSION_ID="12"`)
}
