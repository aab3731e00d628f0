package host

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"

	"k8s.io/utils/cpuset"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/sandbox"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

var (
	volumeName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]*$`)
	hugeNumber = regexp.MustCompile(`\d{5}`)
	// reservedPath matches the mount targets that are not allowed, because the sandbox's own mounts would hide them.
	reservedPath = regexp.MustCompile(`^/($|(dev|proc|sys)($|/))`)
)

func invalid(format string, args ...any) error {
	return fmt.Errorf("%w: %s", engine.ErrInvalid, fmt.Sprintf(format, args...))
}

// check validates that a new workload can run, and fills in its image.
func check(w *store.Workload, files ...engine.File) error {
	for _, f := range files {
		if err := checkFile(w, f); err != nil {
			return err
		}
	}
	if err := errors.Join(checkSpec(w), checkLimits(w.Limits)); err != nil {
		return err
	}
	image, err := w.Root.Image(w.Spec.Image)
	if err != nil {
		return err
	}
	if w.Image = *image; len(w.Main().Args) == 0 {
		return invalid("the image names no command: specify a command")
	}
	return nil
}

// checkRoot returns an error if a workload already exists on the machine under another root directory. Otherwise it would be created again
// under the current root, with empty volumes.
func checkRoot(w *store.Workload) error {
	if !store.Exists(w.Path("")) && (w.Active() || store.Exists(w.MetaCopy())) {
		return fmt.Errorf("%w: the workload was created under a root directory other than %s: revert spec.process.root of the provider config", engine.ErrConflict, w.Root)
	}
	return nil
}

func checkSpec(w *store.Workload) error {
	spec := w.Spec
	switch {
	case !w.OwnNetwork() && len(spec.Publish) > 0:
		return invalid(`a workload that is raw or uses the host network listens directly on the host's ports: remove the field "publish"`)
	case spec.Raw && spec.ShmSize != 0:
		return invalid("a raw workload uses the host's /dev/shm: remove shmSize")
	case spec.Log != nil:
		return fmt.Errorf(`%w: log drivers need a docker node: remove the field "log"`, engine.ErrNotImplemented)
	case spec.Raw && len(spec.DNS) > 0:
		return invalid(`a raw workload uses the host's resolvers: remove the field "dns"`)
	}
	for port, at := range spec.Publish {
		if !at.IsValid() || at.Port() == 0 {
			return invalid("port %d needs an IP address and a port on the node", port)
		}
	}
	for name, value := range spec.Env {
		if name == "" || strings.ContainsAny(name, "=\x00") || strings.Contains(value, "\x00") {
			return invalid("variable %q must have a name without = and must not contain a NUL byte", name)
		}
	}
	for name := range spec.Volumes {
		if !volumeName.MatchString(name) {
			return invalid("%q is not a valid volume name", name)
		}
	}
	for _, b := range binds(w) {
		if !path.IsAbs(b.Source) || !path.IsAbs(b.Target) || reservedPath.MatchString(path.Clean(b.Target)) {
			return invalid("cannot mount at %q: use absolute paths, and a target outside /dev, /proc and /sys", b.Target)
		}
	}
	_, err := sandbox.Capabilities(spec)
	return err
}

func checkFile(w *store.Workload, f engine.File) error {
	if _, ok := w.NetworkFiles()[path.Join("/", f.Path)]; ok {
		return invalid("the file %s is managed by the node: choose another path", f.Path)
	}
	return nil
}

func checkLimits(l engine.Limits) error {
	if l.MilliCPU < 0 || l.Memory < 0 || l.Tasks < 0 || l.CPUWeight < 0 || l.MemoryReservation < 0 {
		return invalid("resource limits must not be negative")
	}
	if !isNumberList(l.CPUSet) || !isNumberList(l.MemoryNodes) {
		return invalid("CPUs and memory nodes must be lists such as 0-2,5")
	}
	for device := range l.IO { // Check here, because systemd would only log a missing device.
		if file, err := os.Stat(device); err != nil || file.Mode().Type() != fs.ModeDevice {
			return invalid("the machine has no disk %s: list its disks with lsblk --nodeps --paths", device)
		}
	}
	return nil
}

func isNumberList(list string) bool {
	if hugeNumber.MatchString(list) { // Reject huge numbers, because the parser expands ranges.
		return false
	}
	_, err := cpuset.Parse(list)
	return err == nil
}
