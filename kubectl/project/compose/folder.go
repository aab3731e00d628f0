package compose

import (
	"cmp"
	"encoding/json"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/patternmatcher"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// Top-level directories of the synced volume. They are separate so that a mount of the whole project does not expose the files in
// servicesFolder.
const (
	// projectFolder is the copy of the repository.
	projectFolder = filesync.ProjectFolder
	// servicesFolder holds the files that are merged with an image's files, by service and path.
	servicesFolder = "services"
)

// A Binding configures how bind mounts are translated.
type Binding struct {
	// Synced translates bind mounts to paths in one synced copy of the project directory. If it is false, the files of a bind mount are
	// stored in the Secret or added to the image, and a writable mount is a path on [names.MountsVolume].
	Synced bool
	// Volumes lists the environment's existing volumes. A bind mount that an earlier deployment translated to one of these volumes keeps
	// using that volume.
	Volumes []string
	// Unsynced lists the paths on [names.MountsVolume] that the environment mounts. A directory without files to send stays there.
	Unsynced []string
	// VolumeNames holds the [Stack.VolumeNames] of earlier deployments.
	VolumeNames map[string]string
}

// A Sync describes the files to send to the synced volume, and the actions that an edit triggers.
type Sync struct {
	syncdir.Plan
	// Size of the volume, if the compose file states one.
	Size steading.Bytes
	// ImageCopies is the number of directories that are filled from an image, such as node_modules. They take space on the volume too.
	ImageCopies int
	Triggers    []Trigger
}

// Bind reclassifies the bind mounts once the environment is known. Call it at most once.
func (p *Project) Bind(to Binding) {
	p.binding = to
	for name, binds := range p.binds {
		for i := range binds {
			switch b := &binds[i]; {
			case !slices.Contains([]bindKind{bindSettings, bindData, bindEmpty, bindSource, bindGit}, b.kind), !p.holds(b.Source):
			case slices.Contains(to.Volumes, names.ComposeVolume(p.displayPath(b.Source))):
				b.kind = bindKept
			case (b.kind == bindEmpty || b.kind == bindData) && p.isUnsynced(*b):
				// A volume of its own, as for a service that has declared a store since, would not have the directory's data.
				b.kind = bindEmpty
			case !to.Synced:
			case !isFile(b.Source) && isDatabaseFolder(p.Services[name], b.Target):
				// A database needs its own volume, because backups replace that volume with a dump.
				b.kind, b.why = bindData, holdsDatabase
			default:
				b.kind = bindFolder
			}
		}
	}
	p.bindVolumes()
}

// isUnsynced reports whether the environment already mounts a bind mount's path on [names.MountsVolume].
func (p *Project) isUnsynced(b bind) bool {
	return slices.Contains(p.binding.Unsynced, p.onMountsVolume(b.Source))
}

func isFile(name string) bool {
	info, err := os.Stat(name)
	return err == nil && !info.IsDir()
}

// resolved resolves the symbolic links in the longest existing prefix of a path.
func resolved(name string) string {
	if plain, err := filepath.EvalSymlinks(name); err == nil {
		return plain
	}
	if parent := filepath.Dir(name); parent != name {
		return filepath.Join(resolved(parent), filepath.Base(name))
	}
	return name
}

func (t *translation) sync() *Sync {
	if t.Sync == nil {
		t.Sync = &Sync{Plan: syncdir.Plan{Root: resolved(t.project.root), Dir: resolved(t.project.WorkingDir)}}
	}
	return t.Sync
}

// onVolume maps a local path to its path on the synced volume. It returns "" for a path outside the repository.
func (t *translation) onVolume(local string) string {
	relative, err := filepath.Rel(resolved(t.project.root), resolved(local))
	if err != nil || !filepath.IsLocal(relative) {
		return ""
	}
	return path.Join(projectFolder, filepath.ToSlash(relative))
}

func (s *service) mountSynced(key string, m steading.Mount) {
	s.mountShared(key, names.ProjectVolume, m)
}

// mountShared mounts a path of a volume that holds the bind mounts of all services.
func (s *service) mountShared(key, volume string, m steading.Mount) {
	if !fits(m.SubPath, 255) {
		s.refuse(key, "the path of %s is too long: mount a parent directory", m.Path)
	}
	m.Volume = volume
	s.mount(key, m)
	if volume == names.ProjectVolume {
		s.sync()
	}
}

func (s *service) mountFolder(b bind) {
	if b.Volume != nil && !b.Volume.NoCopy && isEmpty(b.Source) {
		s.changed("volumes", "%s is empty, and is not populated with the image's files from %s", s.project.displayPath(b.Source), b.Target)
	}
	if s.project.isUnsynced(b) {
		s.changed("volumes", "%s is now synced, and does not have what was written there without sync; to use that data, pass --no-sync", s.project.displayPath(b.Source))
	}
	if to := s.onVolume(b.Source); to != "" {
		s.mountSynced("volumes", steading.Mount{Path: b.Target, SubPath: to, ReadOnly: b.ReadOnly})
	} else {
		s.refuse("volumes", "%s links outside the repository, and is not sent: copy it into the repository", s.project.displayPath(b.Source))
	}
}

// withinFolder reports whether a new anonymous volume is nested in a synced bind mount. Such a volume only prevents the project directory
// from hiding the image's files, such as node_modules.
func (s *service) withinFolder(mount types.ServiceVolumeConfig) bool {
	return !slices.Contains(s.project.binding.Volumes, names.ComposeVolume(mount.Source)) &&
		slices.ContainsFunc(s.project.binds[s.in.Name], func(b bind) bool { return b.kind == bindFolder && below(mount.Target, b.Target) })
}

// keepImageFiles replaces an anonymous volume with a mount that is updated from the image when the image changes. This differs from docker,
// whose volume would keep the first image's packages forever.
func (s *service) keepImageFiles(mount types.ServiceVolumeConfig, volume string) {
	of, _, _ := strings.Cut(mount.Source, ":") // With volumes_from, the volume belongs to another service.
	s.mountShared("volumes", volume, steading.Mount{
		Path: mount.Target, SubPath: path.Join(servicesFolder, of, mount.Target), ReadOnly: mount.ReadOnly, FollowsImage: of == s.in.Name,
	})
}

// completeFolder adds the parts of the sync plan that depend on the mounts of all services.
func (t *translation) completeFolder(services []*service) {
	if t.Sync == nil {
		return
	}
	for _, s := range services {
		for _, m := range s.out.Mounts {
			if m.Volume == names.ProjectVolume {
				s.planMount(m)
			}
		}
	}
	t.planOwnFiles()
	t.Sync.Definitions = t.definitions()
	var extension struct {
		Size   string   `json:"size"`
		Ignore []string `json:"ignore"`
		// Backup is decoded by [translation.backup].
		Backup json.RawMessage `json:"backup"`
	}
	t.extension("", t.project.Extensions, &extension, "{size: 10Gi, ignore: [tmp, '**/*.log']}")
	t.Sync.Size = t.projectSize(extension.Size)
	t.Sync.Ignore = t.matcher("", extensionKey, extension.Ignore)
	if _, taken := t.project.Volumes[names.ProjectVolume]; taken {
		t.Report.Add(Refused, "", "volumes", names.ProjectVolume+" is reserved for the volume that holds the project directory: choose another name")
	}
	if i := slices.IndexFunc(t.Spec.Volumes, func(v steading.Volume) bool { return v.Name == names.ProjectVolume }); i >= 0 {
		t.Spec.Volumes[i] = steading.Volume{Name: names.ProjectVolume, Size: t.Sync.Size, Synced: true}
	}
}

// projectSize checks the size at the top level of x-steading, which may be empty.
func (t *translation) projectSize(size string) steading.Bytes {
	if size != "" && !volumeSize.MatchString(size) {
		t.Report.Add(Refused, "", extensionKey, "write the size of the project's volume with a unit, as in {size: 10Gi}")
	}
	return steading.Bytes(size)
}

// planMount adds a mount's files to the sync plan, and reserves the mount points of the mounts nested in it.
func (s *service) planMount(m steading.Mount) {
	plan := &s.Sync.Plan
	plan.AddPlace(filesync.MountPoint{Path: m.SubPath, File: s.isFileMount(m)})
	if m.FollowsImage {
		s.Sync.ImageCopies++
	}
	var hidden []string
	cover := func(target string, file bool) {
		if target != m.Path && below(target, m.Path) && !withinAnother(s.out.Mounts, m, target) {
			hidden = append(hidden, m.SubPath+target[len(m.Path):])
			plan.AddPlace(filesync.MountPoint{Path: m.SubPath + target[len(m.Path):], File: file})
		}
	}
	for _, inner := range s.out.Mounts {
		cover(inner.Path, s.isFileMount(inner))
	}
	for _, f := range s.out.Files {
		cover(f.Path, true)
	}
	if local := s.localOf(m); local != "" {
		plan.Add(syncdir.Source{Local: local, To: m.SubPath, ReadOnly: m.ReadOnly, Named: m.ReadOnly || isFile(local), Hidden: hidden})
	}
}

// withinAnother reports whether target is inside another mount that is nested in outer.
func withinAnother(all []steading.Mount, outer steading.Mount, target string) bool {
	return slices.ContainsFunc(all, func(m steading.Mount) bool {
		return m.Path != outer.Path && m.Path != target && below(m.Path, outer.Path) && below(target, m.Path)
	})
}

// localOf returns the local path that corresponds to a mount of the project's synced copy, or "".
func (s *service) localOf(m steading.Mount) string {
	if m.Volume != names.ProjectVolume || !filesync.Within(m.SubPath, projectFolder) {
		return ""
	}
	return filepath.Join(s.Sync.Root, filepath.FromSlash(m.SubPath[len(projectFolder):]))
}

func (s *service) isFileMount(m steading.Mount) bool {
	return isFile(s.localOf(m)) || m.Volume == names.ProjectVolume &&
		slices.ContainsFunc(s.Sync.Sources, func(source syncdir.Source) bool { return source.To == m.SubPath && isFile(source.Local) })
}

// planOwnFiles records in the sync plan the files that have a special role in the compose project.
func (t *translation) planOwnFiles() {
	p, plan := t.project, &t.Sync.Plan
	read := slices.Concat(p.ComposeFiles, p.secretFiles(p.root))
	for _, config := range p.Configs {
		read = append(read, config.File)
	}
	for name, s := range p.AllServices() {
		read = append(read, s.LabelFiles...)
		if s.Build != nil {
			read = append(read, filepath.Join(s.Build.Context, cmp.Or(s.Build.Dockerfile, "Dockerfile")), s.Build.Dockerfile)
		}
		for _, b := range p.binds[name] {
			switch b.kind {
			case bindData, bindEmpty, bindKept:
				plan.Databases = append(plan.Databases, resolved(b.Source))
			case bindFolder:
				for _, file := range p.secretFiles(b.Source) {
					plan.Settings = append(plan.Settings, resolved(file))
				}
			default:
			}
		}
	}
	for _, file := range read {
		if filepath.IsAbs(file) {
			plan.Read = append(plan.Read, resolved(file))
		}
	}
}

// matcher compiles patterns in .dockerignore syntax. It returns nil if there are none.
func (t *translation) matcher(service, key string, patterns []string) *patternmatcher.PatternMatcher {
	if len(patterns) == 0 {
		return nil
	}
	m, err := patternmatcher.New(patterns)
	if err != nil {
		t.Report.Add(Refused, service, key, "a pattern is invalid ("+err.Error()+"): write patterns as in .dockerignore")
		return nil
	}
	return m
}
