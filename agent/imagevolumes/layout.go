package imagevolumes

import (
	"net/url"
	"path"
	"slices"
	"strings"
	"unicode"
)

// Folders and files of the volume.
const (
	homeFolder    = "image"
	ownFolder     = ".steading"
	volumesFolder = ownFolder + "/volumes"
	recordFile    = ownFolder + "/record"
	// unpreparedMarker is a marker file that exists until the volume has been fully prepared for the first time.
	unpreparedMarker = ownFolder + "/unserved"
	// partialFolder and partialFile are the temporary paths of a directory or file that is still being copied.
	partialFolder = ownFolder + "/partial-folder"
	partialFile   = ownFolder + "/partial-file"
)

// AgentFolder is the top-level directory of the volume that contains copies of the agent. It is not part of the environment's data.
const AgentFolder = ".steading-agent"

// DefaultHome is the home's mount path if spec.runtime.home.path is not set.
const DefaultHome = "/home/steading"

// UserHome is a placeholder, in the list of VOLUMEs to prepare, for the home directory of the container's user.
const UserHome = "~"

// MaxVolumes is the maximum number of VOLUMEs that an image may declare.
const MaxVolumes = 32

// unkept lists the paths that are never persisted, because they belong to the kernel or to the pod. Images with systemd declare
// /sys/fs/cgroup as a VOLUME.
var unkept = []string{"/proc", "/sys", "/dev", "/.steading", "/run/docker"}

// Clean returns the declared paths that can be persisted, as absolute paths, sorted and deduplicated.
func Clean(declared []string) []string {
	var all []string
	for _, p := range declared {
		p = path.Join("/", p)
		if p != "/" && !within(p, unkept...) && !strings.ContainsFunc(p, unicode.IsControl) {
			all = append(all, p)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Folder returns the directory on the volume that stores a VOLUME.
func Folder(home, volume string) string {
	if within(volume, home) {
		return homeFolder + strings.TrimPrefix(volume, home)
	}
	return asideFolder(volume)
}

func asideFolder(volume string) string { return volumesFolder + "/" + url.PathEscape(volume[1:]) }

// within reports whether a path is one of the folders, or below one.
func within(p string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(f string) bool { return p == f || strings.HasPrefix(p, f+"/") })
}

// Folders maps a path in the image to the directory of a service's volume that receives its files.
type Folders struct {
	// Volume is where the whole volume is mounted, and Folder is relative to that.
	Volume string `json:"volume"`
	Folder string `json:"folder"`
	// Path is the source path in the image. If it is empty, the directory is only created.
	Path string `json:"path,omitempty"`
}
