package volumeusage

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/prometheus/procfs"

	"github.com/steading-dev/steading/agent/mountpoint"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
)

// failureOptions are the superblock options of a file system that rejects writes. After an error, ext4 sets "ro" or "emergency_ro",
// depending on the kernel.
var failureOptions = []string{"ro", "emergency_ro", "shutdown"}

// Measure returns the usage of the file systems at the given paths.
func Measure(paths []string) Report {
	mounts, _ := procfs.GetMounts() // On error, read-only file systems are not detected.
	report := Report{}
	for _, path := range paths {
		if u, err := measure(mounts, path); err == nil {
			report[path] = u
		}
	}
	return report
}

func measure(mounts []*procfs.MountInfo, path string) (diskspace.Usage, error) {
	u, err := statfs.Measure(path)
	if err != nil {
		return u, err
	}
	// Replace the flag of statfs, which is also set for a read-only mount of a healthy file system. XFS has no option for its shutdown.
	_, err = os.Stat(path)
	u.ReadOnly = errors.Is(err, syscall.EIO) || hasFailed(mountpoint.Containing(mounts, resolved(path)))
	return u, nil
}

func hasFailed(m *procfs.MountInfo) bool {
	return m != nil && slices.ContainsFunc(failureOptions, func(option string) bool {
		_, isSet := m.SuperOptions[option]
		return isSet
	})
}

func resolved(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

// OnVolume reports whether a directory is on a writable volume of the container.
func OnVolume(dir string) bool {
	mounts, _ := procfs.GetMounts() // On error, there is no volume.
	m := mountpoint.Containing(mounts, resolved(dir))
	return m != nil && len(mountpoint.Writable([]*procfs.MountInfo{m})) > 0
}

// Failed returns the first writable volume of the container on which writes are likely to fail.
func Failed() (termination.FailedVolume, bool) {
	mounts, _ := procfs.GetMounts() // On error, there is no volume.
	for _, path := range mountpoint.Writable(mounts) {
		if u, err := measure(mounts, path); err == nil && StateOf(u) != "" {
			return termination.FailedVolume{Path: path, State: StateOf(u), Mebibytes: u.Bytes >> 20}, true
		}
	}
	return termination.FailedVolume{}, false
}
