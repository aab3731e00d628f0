package compose

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/agent/filesync"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// maxBytesOfBinds is the total size of the bind-mounted files that the Secret may contain. The rest of the Secret is for variables and
// secrets.
const maxBytesOfBinds = steading.MostServiceBytes * 3 / 4

// maxEntriesOfBind is the maximum number of entries to list in a mounted directory. A directory with more is far too large for the Secret.
const maxEntriesOfBind = 10 * steading.MostServiceFiles

// holdsDatabase is the reason why a database's directory gets a volume of its own.
const holdsDatabase = "it is a database's data directory"

// A bindKind classifies a bind mount by its purpose.
type bindKind int

const (
	// bindSettings is a file or a small directory, which is stored in the Secret.
	bindSettings bindKind = iota
	// bindData becomes an empty volume of its own.
	bindData
	// bindEmpty is a directory without files to send, which becomes an empty directory on the volume of the writable mounts.
	bindEmpty
	// bindSource is added as a layer to the service's image.
	bindSource
	// bindClock only sets the time zone.
	bindClock
	// bindRandom mounts /dev/random or /dev/urandom, which every container already has.
	bindRandom
	// bindShm mounts the host's /dev/shm at the same path, to get more shared memory.
	bindShm
	// bindGit is a .git directory or a path in one, which is never sent.
	bindGit
	// bindHost accesses the host's system files.
	bindHost
	// bindForeign is a file outside the repository.
	bindForeign
	// bindFolder is mounted from the copy of the project directory on the synced volume.
	bindFolder
	// bindKept was translated to a volume in an earlier deployment, and remains that volume.
	bindKept
)

// A bind is a bind mount with its kind.
type bind struct {
	types.ServiceVolumeConfig
	kind bindKind
	// why is the reason for bindData, bindEmpty or bindSource, worded to follow "because".
	why string
	// files are the files of a bindSettings mount. folder is true if the mount is a directory.
	files  []localFile
	folder bool
	// keys lists the private key files that are excluded from files. failure is the error from selecting the files.
	keys    []string
	failure error
	// ignored lists the files that are excluded from files because git ignores them.
	ignored []string
}

// A localFile is a local file that is stored in the Secret.
type localFile struct {
	// path is the local path. below is the slash-separated path relative to the mount, and is empty if the file itself is mounted.
	path, below string
	executable  bool
	// declaredExecutable is true if the compose file sets an executable mode.
	declaredExecutable bool
}

var (
	clockPaths = []string{"/etc/localtime", "/etc/timezone", "/etc/TZ", "/usr/share/zoneinfo"}
	// hostFolders are system directories of the kernel and the host, including everything below them.
	hostFolders = []string{
		"/proc", "/sys", "/dev", "/run", "/var/run", "/boot", "/lib/modules", "/usr/lib/modules", "/usr/src", "/var/lib/docker",
		"/var/log/journal", "/tmp/.X11-unix",
	}
	// hostPaths are system paths of the host. Only exact matches count, because users store their data below them.
	hostPaths = []string{"/", "/etc", "/var", "/var/log", "/usr", "/etc/passwd", "/etc/group", "/etc/machine-id", "/etc/os-release", "/etc/hostname"}
	// databaseFolders are container paths that hold data, regardless of the local directory's content.
	databaseFolders = []string{"/var/lib/postgresql", "/var/lib/mysql", "/data/db", "/usr/share/elasticsearch/data", "/var/lib/rabbitmq", "/var/opt/mssql"}
)

// classifyBinds classifies each bind mount. It reads nothing outside the repository, because an untrusted compose file could mount ~/.ssh.
func (p *Project) classifyBinds(ctx context.Context) {
	p.binds = map[string][]bind{}
	room, sent := int64(maxBytesOfBinds), map[string]bool{}
	for _, name := range p.ServiceNames() {
		s := p.Services[name]
		files := len(s.Secrets) + len(s.Configs)
		for _, mount := range p.mountsOf(s) {
			if mount.Type != types.VolumeTypeBind {
				continue
			}
			b := bind{ServiceVolumeConfig: mount}
			if p.holds(b.Source) {
				p.classifyInside(ctx, s, &b)
			} else {
				classifyOutside(&b)
			}
			if b.kind == bindSettings {
				size, small := b.selectFiles(ctx, p.git)
				if sent[b.Source] {
					size = 0
				}
				if small && size <= room && files+len(b.files) <= steading.MostServiceFiles {
					room, files, sent[b.Source] = room-size, files+len(b.files), true
				} else {
					b.kind, b.why = bindSource, "it is too large for the Secret, or contains symbolic links or unsupported file names"
				}
			}
			p.git.completeBind(&b)
			p.binds[name] = append(p.binds[name], b)
		}
	}
	p.separateDatabases()
}

// separateDatabases gives each directory that holds a database a volume of its own, because backups replace that volume with a dump. All
// services that mount the directory share the volume.
func (p *Project) separateDatabases() {
	own := map[string]bool{}
	for name, binds := range p.binds {
		for _, b := range binds {
			isDatabase := isDatabaseFolder(p.Services[name], b.Target) || declaresStores(p.Services[name])
			own[b.Source] = own[b.Source] || b.kind == bindData || b.kind == bindEmpty && isDatabase
		}
	}
	for _, binds := range p.binds {
		for i := range binds {
			if b := &binds[i]; b.kind == bindEmpty && own[b.Source] {
				b.kind, b.why = bindData, holdsDatabase
			}
		}
	}
}

// mountsOf returns a service's mounts, including those from volumes_from. For an anonymous volume, it sets Source to SERVICE:PATH.
func (p *Project) mountsOf(s types.ServiceConfig) []types.ServiceVolumeConfig {
	var all []types.ServiceVolumeConfig
	add := func(mount types.ServiceVolumeConfig) {
		if !slices.ContainsFunc(all, func(m types.ServiceVolumeConfig) bool { return m.Target == mount.Target }) {
			all = append(all, mount)
		}
	}
	for _, mount := range s.Volumes {
		mount.Target = path.Clean(mount.Target)
		if mount.Type == types.VolumeTypeVolume && mount.Source == "" {
			mount.Source = s.Name + ":" + mount.Target
		}
		add(p.asBind(mount))
	}
	for _, from := range s.VolumesFrom { // compose-go has rejected cycles, so the recursion terminates.
		name, mode, _ := strings.Cut(from, ":")
		for _, mount := range p.mountsOf(p.Services[name]) {
			mount.ReadOnly = mount.ReadOnly || mode == "ro"
			add(mount)
		}
	}
	return all
}

func classifyOutside(b *bind) {
	source := path.Clean(filepath.ToSlash(b.Source))
	info, err := os.Stat(b.Source)
	switch {
	case belowAny(source, clockPaths):
		b.kind = bindClock
	case source == "/dev/urandom", source == "/dev/random":
		b.kind = bindRandom
	case source == "/dev/shm" && b.Target == source:
		b.kind = bindShm
	case belowAny(source, hostFolders), slices.Contains(hostPaths, source), path.Ext(source) == ".sock":
		b.kind = bindHost
	case err == nil && !info.IsDir():
		b.kind = bindForeign
	default:
		b.kind, b.why = bindData, "it is outside the repository"
	}
}

func (p *Project) classifyInside(ctx context.Context, s types.ServiceConfig, b *bind) {
	info, err := os.Stat(b.Source)
	folder := err == nil && info.IsDir()
	switch {
	case errors.Is(err, fs.ErrNotExist):
		b.kind, b.why = bindEmpty, "it does not exist"
	case syncdir.InGitDir(resolved(p.root), resolved(b.Source)):
		b.kind = bindGit
	case err == nil && !folder && !info.Mode().IsRegular():
		b.kind = bindHost
	case folder && (belowAny(b.Target, databaseFolders) || !b.ReadOnly && isDatabaseFolder(s, b.Target)):
		b.kind, b.why = bindData, holdsDatabase
	case folder && isEmpty(b.Source):
		b.kind, b.why = bindEmpty, "it has no files"
	case folder && !b.ReadOnly && b.isIgnored(ctx):
		b.kind, b.why = bindEmpty, "git ignores it; mount it with :ro to send its files"
	case folder && s.Build != nil && (inside(s.Build.Context, b.Source) || inside(b.Source, s.Build.Context)), folder && inside(b.Source, p.WorkingDir):
		b.kind, b.why = bindSource, "it is the source tree"
	default:
		b.kind, b.folder = bindSettings, folder
	}
}

// selectFiles lists the files of a bindSettings mount, and reports whether they are within the limits for one mount. g may be nil.
func (b *bind) selectFiles(ctx context.Context, g *gitView) (size int64, small bool) {
	if !b.folder { // A directly mounted file is always sent.
		file := localFile{path: resolved(b.Source)}
		if info, err := os.Stat(b.Source); err == nil { // If Stat fails, sendFile rejects the file later.
			size = info.Size()
			file.executable = info.Mode()&0o100 != 0
		}
		b.files = []localFile{file}
		return size, size <= maxBytesOfBinds
	}
	selected, keys, err := syncdir.Selection{Local: b.Source, WithIgnored: b.ReadOnly, Max: maxEntriesOfBind}.List(ctx)
	if errors.Is(err, syncdir.ErrTooMany) {
		return 0, false
	}
	b.keys = keys
	b.failure = cmp.Or(b.failure, err)
	for _, s := range slices.Concat(selected, b.selectIgnored(ctx, g, selected)) {
		if s.Kind == filesync.Folder {
			continue
		}
		file := localFile{path: s.Local, below: s.Name, executable: s.Executable}
		info, err := os.Stat(s.Local)
		// The Secret cannot hold a link to a directory or a name with a colon, so report the mount as unsuitable. It is then added to the
		// image instead.
		if err == nil && !info.Mode().IsRegular() || !mountPath.MatchString(path.Join("/folder", s.Name)) {
			return 0, false
		}
		if err == nil {
			size += info.Size()
			file.executable = file.executable || s.Kind == filesync.Link && info.Mode()&0o100 != 0
		}
		b.files = append(b.files, file)
	}
	return size, len(b.files) <= steading.MostServiceFiles && size <= maxBytesOfBinds
}

// selectIgnored returns the files of a writable directory that are sent although git ignores them, and lists the others in b.ignored. An
// ignored file in such a directory may be local data, which must not replace the environment's. It is therefore sent only if the manifest
// already has it as an input. g may be nil.
func (b *bind) selectIgnored(ctx context.Context, g *gitView, selected []syncdir.Selected) (sent []syncdir.Selected) {
	if b.ReadOnly {
		return nil
	}
	all, _, _ := syncdir.Selection{Local: b.Source, WithIgnored: true, Max: maxEntriesOfBind}.List(ctx) // So many ignored files are data.
	for _, s := range all {
		switch {
		case s.Kind == filesync.Folder, slices.ContainsFunc(selected, func(other syncdir.Selected) bool { return other.Name == s.Name }):
		case g.isInput(s.Local):
			sent = append(sent, s)
		default:
			b.ignored = append(b.ignored, s.Name)
		}
	}
	return sent
}

// holds reports whether a path is in the repository, also after links are followed.
func (p *Project) holds(name string) bool {
	resolved, err := filepath.EvalSymlinks(name)
	root, failure := filepath.EvalSymlinks(p.root)
	if err != nil || failure != nil {
		return inside(p.root, name)
	}
	return inside(root, resolved)
}

// inside reports whether a local path is equal to folder or below it.
func inside(folder, name string) bool {
	relative, err := filepath.Rel(folder, name)
	return err == nil && filepath.IsLocal(relative)
}

// below reports whether the container path name is equal to folder or below it.
func below(name, folder string) bool {
	return name == folder || strings.HasPrefix(name, strings.TrimSuffix(folder, "/")+"/")
}

func belowAny(name string, folders []string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return below(name, folder) })
}

// isEmpty reports whether a directory contains nothing but placeholder files such as .gitkeep. An unreadable directory, such as one that
// only a container's user may read, also counts as empty.
func isEmpty(folder string) bool {
	entries, _ := os.ReadDir(folder)
	return !slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		return !slices.Contains([]string{".gitkeep", ".keep", ".gitignore", ".DS_Store"}, e.Name())
	})
}

// isIgnored reports whether git ignores a whole mounted directory. It records any error in b.failure.
func (b *bind) isIgnored(ctx context.Context) (ignored bool) {
	ignored, b.failure = syncdir.IgnoresAll(ctx, b.Source)
	return ignored
}

// displayPath returns a path as users write it in a compose file. The result must be the same in every checkout, because volume names are
// derived from it.
func (p *Project) displayPath(name string) string {
	relative, err := filepath.Rel(p.WorkingDir, name)
	upward := slices.ContainsFunc(p.origins.upward, func(written string) bool { return filepath.Clean(written) == relative })
	switch {
	case err != nil, !upward && !inside(p.root, name):
		if home, err := os.UserHomeDir(); err == nil && inside(home, name) {
			name = "~" + strings.TrimPrefix(name, home)
		}
		return filepath.ToSlash(name)
	case relative != "." && filepath.IsLocal(relative):
		return "./" + filepath.ToSlash(relative)
	default:
		return filepath.ToSlash(relative)
	}
}

// displayFilePath is like [Project.displayPath], for a file whose symbolic links were resolved. It compares the file with the resolved
// repository root, because the checkout's own path may contain a link, such as /tmp on macOS.
func (p *Project) displayFilePath(file localFile) string {
	if within, err := filepath.Rel(resolved(p.root), file.path); err == nil && filepath.IsLocal(within) {
		return p.displayPath(filepath.Join(p.root, within))
	}
	return p.displayPath(file.path)
}
