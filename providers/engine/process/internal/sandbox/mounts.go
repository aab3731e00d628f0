package sandbox

import (
	"cmp"
	"errors"
	"fmt"
	"os"

	"github.com/steading-dev/steading/providers/engine"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine/process/internal/rootfs"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
)

const inert = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC

// Parts of /proc and /sys through which a workload could change or inspect the host. They are made read-only or hidden.
var (
	readOnly = []string{"/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger"}
	hidden   = []string{
		"/proc/acpi", "/proc/asound", "/proc/interrupts", "/proc/kcore", "/proc/keys", "/proc/latency_stats", "/proc/sched_debug",
		"/proc/scsi", "/proc/timer_list", "/sys/devices/virtual/powercap", "/sys/firmware",
	}
)

// mountAll sets up the mounts of a new mount namespace. It pivots away from the host's root first, so that no symlink in the workload can
// resolve to a host path.
func mountAll(w *store.Workload) error {
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return err
	}
	if w.Spec.Raw {
		return errors.Join(mount(w.Merged(), w.RawFolder(), unix.MS_BIND|unix.MS_REC, ""), mount("proc", "/proc", inert, ""))
	}
	cgroup, err := rootfs.Detached(w.Cgroup())
	if err != nil {
		return err
	}
	defer cgroup.Close() //nolint:errcheck // Nothing is written through this handle.
	if err := enterRoot(w); err != nil {
		return err
	}
	sys := uintptr(inert | unix.MS_RDONLY)
	if w.Spec.Privileged {
		sys = inert
	}
	err = errors.Join(mount("proc", "/proc", inert, ""), mount("sysfs", "/sys", sys, ""), mountDevices(w.Spec),
		rootfs.Attach(cgroup, "/sys/fs/cgroup", true))
	if err != nil || w.Spec.Privileged {
		return err
	}
	return protectKernel()
}

// enterRoot pivots to the workload's root, and mounts its network files there.
func enterRoot(w *store.Workload) (err error) {
	files := map[string]*os.File{}
	for target, source := range w.NetworkFiles() {
		if files[target], err = rootfs.Detached(source); err != nil {
			return err
		}
	}
	if err := pivot(w.Merged()); err != nil {
		return fmt.Errorf("cannot change the root directory: %w", err)
	}
	for target, file := range files {
		err = errors.Join(err, rootfs.Attach(file, target, false), file.Close())
	}
	return err
}

func pivot(root string) error {
	if err := os.Chdir(root); err != nil {
		return err
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return err
	}
	return errors.Join(unix.Unmount(".", unix.MNT_DETACH), os.Chdir("/"))
}

// mount mounts a file system type, or a directory with MS_BIND. It rejects a target that is a symlink, because the workload could later
// repoint it.
func mount(source, target string, flags uintptr, options string) error {
	if err := rootfs.MakeFolders(target); err != nil {
		return err
	}
	if info, err := os.Lstat(target); err != nil || !info.IsDir() {
		return fmt.Errorf("%s must be a directory", target)
	}
	if err := unix.Mount(source, target, source, flags, options); err != nil {
		return fmt.Errorf("cannot mount %s: %w", target, err)
	}
	return nil
}

func mountDevices(spec engine.Spec) (err error) {
	if spec.Privileged {
		err = mount("devtmpfs", "/dev", unix.MS_NOSUID, "")
	} else {
		err = makeDevices()
	}
	if err != nil {
		return err
	}
	return errors.Join(mount("devpts", "/dev/pts", unix.MS_NOSUID|unix.MS_NOEXEC, "newinstance,ptmxmode=0666,mode=0620,gid=5"),
		mount("tmpfs", "/dev/shm", inert, fmt.Sprintf("mode=1777,size=%d", cmp.Or(spec.ShmSize, 64<<20))))
}

func makeDevices() error {
	err := mount("tmpfs", "/dev", unix.MS_NOSUID, "mode=755,size=64m")
	if err != nil {
		return err
	}
	defer unix.Umask(unix.Umask(0))
	for name, number := range map[string]int{"null": 0x103, "zero": 0x105, "full": 0x107, "random": 0x108, "urandom": 0x109, "tty": 0x500} {
		err = errors.Join(err, unix.Mknod("/dev/"+name, unix.S_IFCHR|0o666, number))
	}
	for name, target := range map[string]string{"fd": "/proc/self/fd", "stdin": "fd/0", "stdout": "fd/1", "stderr": "fd/2", "ptmx": "pts/ptmx"} {
		err = errors.Join(err, os.Symlink(target, "/dev/"+name))
	}
	return err
}

func protectKernel() (err error) {
	for _, name := range readOnly {
		if store.Exists(name) {
			err = errors.Join(err, unix.Mount(name, name, "", unix.MS_BIND, ""), unix.Mount("", name, "", unix.MS_REMOUNT|unix.MS_BIND|unix.MS_RDONLY|inert, ""))
		}
	}
	for _, name := range hidden {
		switch info, missing := os.Stat(name); {
		case missing != nil:
		case info.IsDir():
			err = errors.Join(err, mount("tmpfs", name, unix.MS_RDONLY, ""))
		default:
			err = errors.Join(err, unix.Mount("/dev/null", name, "", unix.MS_BIND, ""))
		}
	}
	return err
}
