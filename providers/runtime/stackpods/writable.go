package stackpods

import (
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// deliveries returns the steps that copy the project's files into a container's mounts of [names.MountsVolume]. The files come from the
// image, or from the container's files below [names.InitialFiles].
func deliveries(c steading.Container) (all []filesync.Delivery) {
	for _, m := range c.Mounts {
		if m.Volume != names.MountsVolume || m.SubPath == "" {
			continue
		}
		d := filesync.Delivery{
			Volume: wholeVolume(names.PodVolume(m.Volume)), SubPath: m.SubPath, From: names.InitialFiles + m.Path, Container: c.Name,
			Covered: nestedIn(c, m), ReadOnly: m.ReadOnly,
		}
		if m.FollowsImage {
			d.From = m.Path
		}
		all = append(all, d)
	}
	return all
}

// nestedIn returns the mounts and files of a container that are inside one of its mounts, relative to that mount.
func nestedIn(c steading.Container, outer steading.Mount) (all []filesync.MountPoint) {
	add := func(at string, isFile bool) {
		if inner, isNested := strings.CutPrefix(at, outer.Path+"/"); isNested {
			all = append(all, filesync.MountPoint{Path: inner, File: isFile})
		}
	}
	for _, m := range c.Mounts {
		add(m.Path, slices.ContainsFunc(c.Files, func(f steading.File) bool { return f.Path == names.InitialFiles+m.Path }))
	}
	for _, f := range c.Files {
		add(f.Path, true)
	}
	return all
}

// isInitial reports whether a file is copied to a volume by the init container, instead of being mounted in the main container.
func isInitial(f steading.File) bool { return strings.HasPrefix(f.Path, names.InitialFiles+"/") }
