package mountpoint

import (
	"slices"
	"strings"

	"github.com/prometheus/procfs"
)

// volatile lists the types of file systems that have no disk.
var volatile = []string{"cgroup", "cgroup2", "devpts", "devtmpfs", "hugetlbfs", "mqueue", "nsfs", "proc", "ramfs", "sysfs", "tmpfs"}

// kubeletFiles lists the files that the kubelet mounts into each container.
var kubeletFiles = []string{"/dev/termination-log", "/etc/hostname", "/etc/hosts", "/etc/resolv.conf"}

// Writable returns the mount points of the volumes that a container can write to.
func Writable(mounts []*procfs.MountInfo) (points []string) {
	for _, m := range mounts {
		point := Decode(m.MountPoint)
		_, readOnly := m.Options["ro"]
		ofKernel := strings.HasPrefix(point, "/proc/") || strings.HasPrefix(point, "/sys/")
		if point != "/" && !readOnly && !ofKernel && !slices.Contains(volatile, m.FSType) && !slices.Contains(kubeletFiles, point) {
			points = append(points, point)
		}
	}
	return points
}

// Containing returns the visible mount that contains an absolute path without symbolic links, or nil.
func Containing(mounts []*procfs.MountInfo, path string) (found *procfs.MountInfo) {
	for _, m := range mounts {
		contains := strings.HasPrefix(path+"/", strings.TrimSuffix(Decode(m.MountPoint), "/")+"/")
		if contains && (found == nil || len(m.MountPoint) >= len(found.MountPoint)) {
			found = m
		}
	}
	return found
}
