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

// ImageVolume returns the name of the volume that stores an image's VOLUME at the given path. Nodes store the name, so it must not change.
func ImageVolume(at string) string {
	return fmt.Sprintf("%s%.8x", imageVolumePrefix, sha256.Sum256([]byte(path.Clean(at))))
}

// IsImageVolume reports whether a name was returned by [ImageVolume]. The prefix is unambiguous, because no declared volume has an
// underscore in its name.
func IsImageVolume(name string) bool { return strings.HasPrefix(name, imageVolumePrefix) }

// WithImageVolumes returns the spec's volumes, plus one for each of the image's declared VOLUMEs at which nothing else is mounted. It adds
// none if the spec has no volumes, because such a workload persists nothing.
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

// holdsFiles reports whether a VOLUME's path can store files. It is false for the root and for the kernel's virtual file systems, which
// matters because images with systemd declare /sys/fs/cgroup as a VOLUME.
func holdsFiles(at string) bool {
	top, _, _ := strings.Cut(at[1:], "/")
	return !slices.Contains([]string{"", "dev", "proc", "sys"}, top)
}
