package compose

import (
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// isOnMountsVolume reports whether a bind mount is translated to a path on [names.MountsVolume]. That applies to a mount that is not
// synced, and that is writable or shows what another mount writes.
func (s *service) isOnMountsVolume(b bind) bool {
	switch {
	case b.kind == bindEmpty:
		return true
	case b.kind != bindSettings && b.kind != bindSource, s.project.isWorkspace(s.in.Name, s.options.Runtime, b):
		return false
	case !b.ReadOnly:
		return true
	}
	for name, binds := range s.project.binds {
		shown := func(other bind) bool {
			return !s.project.isWorkspace(name, s.options.Runtime, other) && s.showsWritesOf(b, other)
		}
		if slices.ContainsFunc(binds, shown) {
			return true
		}
	}
	return false
}

// isWorkspace reports whether a service's bind mount is the runtime's source tree, which the caller of [Translate] provides.
func (p *Project) isWorkspace(service, runtime string, b bind) bool {
	return service == runtime && b.kind == bindSource && inside(b.Source, p.WorkingDir)
}

// showsWritesOf reports whether the read-only mount b contains files that are written through the other mount.
func (s *service) showsWritesOf(b, other bind) bool {
	if other.ReadOnly || !slices.Contains([]bindKind{bindSettings, bindSource, bindEmpty}, other.kind) {
		return false
	}
	if within, err := filepath.Rel(b.Source, other.Source); err == nil && filepath.IsLocal(within) {
		return !s.hiddenIn(b, path.Join(b.Target, filepath.ToSlash(within)))
	}
	// A single file stays out of a writable parent directory, because the file may be a secret that only this service gets.
	return inside(other.Source, b.Source) && (b.folder || b.kind == bindSource && !isFile(b.Source))
}

// onMountsVolume maps a local path to its path on [names.MountsVolume]. The result is relative to the project directory, so that the data
// is still found after that directory has moved within the repository.
func (p *Project) onMountsVolume(local string) string {
	relative, _ := filepath.Rel(resolved(p.WorkingDir), resolved(local)) // Rel cannot fail: both paths are in the repository.
	parts := strings.Split(filepath.ToSlash(relative), "/")
	top := projectFolder
	for level := 1; len(parts) > 0 && parts[0] == ".."; level++ {
		top, parts = fmt.Sprint("parent-", level), parts[1:]
	}
	return path.Join(top, path.Join(parts...))
}

// mountWritable mounts the path on [names.MountsVolume] that holds a bind mount.
func (s *service) mountWritable(b bind) {
	s.mountShared("volumes", names.MountsVolume, steading.Mount{
		Path: b.Target, SubPath: s.project.onMountsVolume(b.Source), ReadOnly: b.ReadOnly, FollowsImage: b.kind == bindSource,
	})
}

// completeMountsVolume sets the size of [names.MountsVolume]. Like [translation.backup], it does not check the other keys of x-steading.
func (t *translation) completeMountsVolume() {
	i := slices.IndexFunc(t.Spec.Volumes, func(v steading.Volume) bool { return v.Name == names.MountsVolume })
	if i < 0 {
		return
	}
	if _, taken := t.project.Volumes[names.MountsVolume]; taken {
		t.Report.Add(Refused, "", "volumes", names.MountsVolume+" is reserved for the volume that holds the writable bind mounts: choose another name")
	}
	all, _ := t.project.Extensions[extensionKey].(map[string]any)
	var size string
	t.extension("", types.Extensions{extensionKey: all["size"]}, &size, "{size: 10Gi}")
	t.Spec.Volumes[i].Size = t.projectSize(size)
}

// declaresStores reports whether a service lists stores under x-steading.
func declaresStores(s types.ServiceConfig) bool {
	all, _ := s.Extensions[extensionKey].(map[string]any)
	return all["stores"] != nil
}

// keepMountsOutOfStores prevents the dump of a declared store from replacing [names.MountsVolume], which holds other data too.
func (s *service) keepMountsOutOfStores() {
	own := slices.DeleteFunc(s.out.MountedVolumes(), func(name string) bool { return name == names.MountsVolume })
	if len(own) == len(s.out.MountedVolumes()) {
		return
	}
	for i, store := range s.out.Stores {
		switch {
		case store.External():
		case len(own) == 0, slices.Contains(store.Volumes, names.MountsVolume):
			s.refuse(extensionKey, "store %s needs a volume of its own: replace the bind mount of its data with a named volume", store.Name)
		case len(own) == 1 && len(store.Volumes) == 0:
			s.out.Stores[i].Volumes = own
		}
	}
}
