package engine

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

const imageVolumePrefix = "image_"

// ImageVolume names the volume that keeps an image's VOLUME. Nodes store the name, so it must not change.
func ImageVolume(at string) string {
	return fmt.Sprintf("%s%.8x", imageVolumePrefix, sha256.Sum256([]byte(path.Clean(at))))
}

// IsImageVolume reports whether a name is one of [ImageVolume]. No declared volume has an underscore in its name.
func IsImageVolume(name string) bool { return strings.HasPrefix(name, imageVolumePrefix) }

// WithImageVolumes returns the spec's volumes, and one for each of the image's that nothing is mounted at. A workload without volumes
// keeps nothing.
func (s Spec) WithImageVolumes(declared []string) map[string]string {
	all := maps.Clone(s.Volumes)
	if len(all) == 0 {
		return all
	}
	mounted := slices.Collect(maps.Values(s.Volumes))
	for _, b := range s.Binds {
		mounted = append(mounted, b.Target)
	}
	for _, at := range declared {
		at = path.Join("/", at)
		if holdsFiles(at) && !slices.ContainsFunc(mounted, func(p string) bool { return path.Clean(p) == at }) {
			all[ImageVolume(at)] = at
		}
	}
	return all
}

// holdsFiles is false for the kernel's folders. Images with systemd declare /sys/fs/cgroup.
func holdsFiles(at string) bool {
	top, _, _ := strings.Cut(at[1:], "/")
	return !slices.Contains([]string{"", "dev", "proc", "sys"}, top)
}
