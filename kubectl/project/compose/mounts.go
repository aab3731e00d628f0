package compose

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

func (s *service) mounts() {
	for _, mount := range s.project.mountsOf(s.in) {
		switch mount.Type {
		case types.VolumeTypeBind:
		case types.VolumeTypeVolume:
			s.volume(mount)
		case types.VolumeTypeTmpfs:
			s.mount("volumes", steading.Mount{Path: mount.Target, Temporary: true})
			if mount.ReadOnly || mount.Tmpfs != nil {
				s.changed("volumes", "the options of %s have no effect", mount.Target)
			}
		default:
			s.refuse("volumes", "%s has the unsupported type %s: use volume, bind or tmpfs", mount.Target, mount.Type)
		}
	}
	for _, b := range s.project.binds[s.in.Name] {
		s.bind(b)
	}
	for _, text := range s.in.Tmpfs {
		target, options, _ := strings.Cut(text, ":")
		if s.mount("tmpfs", steading.Mount{Path: path.Clean(target), Temporary: true}); options != "" {
			s.changed("tmpfs", "the mount options have no effect")
		}
	}
	if slices.ContainsFunc(s.in.VolumesFrom, func(from string) bool { return strings.HasPrefix(from, types.ContainerPrefix) }) {
		s.refuse("volumes_from", "containers outside the project are not available: name a service")
	}
}

var mountPath = regexp.MustCompile(`^(/[^/:\x00-\x1f]+)+$`)

// free reports whether target is a valid path that no mount or file uses yet. The first mount or file at a path wins.
func (s *service) free(key, target string) bool {
	if !mountPath.MatchString(target) || !fits(target, 255) {
		s.refuse(key, "nothing can be mounted at %q: write an absolute path without a colon", target)
		return false
	}
	return !slices.ContainsFunc(s.out.Mounts, func(m steading.Mount) bool { return m.Path == target }) &&
		!slices.ContainsFunc(s.out.Files, func(f steading.File) bool { return f.Path == target })
}

func (s *service) mount(key string, m steading.Mount) {
	if !s.free(key, m.Path) {
		return
	}
	s.out.Mounts = append(s.out.Mounts, m)
	if m.Volume != "" && !slices.ContainsFunc(s.Spec.Volumes, func(v steading.Volume) bool { return v.Name == m.Volume }) {
		s.Spec.Volumes = append(s.Spec.Volumes, steading.Volume{Name: m.Volume})
	}
}

var volumeSize = regexp.MustCompile(`^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$`)

func (s *service) volume(mount types.ServiceVolumeConfig) {
	declared, named := s.project.Volumes[mount.Source]
	kind := declared.DriverOpts["type"]
	tree, onlyShowsImage := s.sourceTreeAround(mount)
	switch {
	case !named && onlyShowsImage && s.isOnMountsVolume(tree):
		s.keepImageFiles(mount, names.MountsVolume)
		return
	case !named && onlyShowsImage:
		s.changed("volumes", "%s contains the image's files, but data written there is not kept; use a named volume to keep the data", mount.Target)
		return
	case !named && s.withinFolder(mount):
		s.keepImageFiles(mount, names.ProjectVolume)
		return
	case !named && s.isWatchTarget(mount):
		return
	case kind == "tmpfs":
		s.mount("volumes", steading.Mount{Path: mount.Target, Temporary: true})
		s.changed("volumes", "%s is an in-memory directory that is not shared between services", mount.Source)
		return
	case cmp.Or(declared.Driver, "local") != "local", kind != "" && kind != "none" && kind != "bind":
		s.refuse("volumes", "%s needs a volume driver or a storage server, which is not supported: remove its keys \"driver\" and \"driver_opts\"", mount.Source)
	case bool(declared.External), len(declared.DriverOpts) > 0, named && declared.Name != s.project.Name+"_"+mount.Source:
		s.changed("volumes", "%s becomes a volume in the environment; its data on this computer is not copied", mount.Source)
	}
	options := cmp.Or(mount.Volume, &types.ServiceVolumeVolume{})
	if options.NoCopy {
		s.changed("volumes", "%s is populated from the image despite nocopy", mount.Target)
	}
	if len(declared.Labels)+len(options.Labels) > 0 {
		s.changed("volumes", "the labels of %s have no effect", mount.Source)
	}
	name := s.volumeName(mount.Source)
	s.mount("volumes", steading.Mount{Path: mount.Target, Volume: name, SubPath: options.Subpath, ReadOnly: mount.ReadOnly})

	var extension struct {
		Size string `json:"size"`
	}
	s.extension("", declared.Extensions, &extension, "{size: 10Gi} for volume "+mount.Source)
	switch i := slices.IndexFunc(s.Spec.Volumes, func(v steading.Volume) bool { return v.Name == name }); {
	case extension.Size == "", i < 0:
	case volumeSize.MatchString(extension.Size):
		s.Spec.Volumes[i].Size = steading.Bytes(extension.Size)
	default:
		s.Report.Add(Refused, "", extensionKey, "write the size of volume "+mount.Source+" with a unit such as Mi or Gi, as in {size: 10Gi}")
	}
}

// volumeName returns the name in the claim of the volume with the given key. A volume is named after its key, so that the name is the same
// in every checkout. If the volume's key "name" changes later, docker switches to another volume, so each further name gets its own volume.
func (s *service) volumeName(key string) string {
	first := names.ComposeVolume(key)
	declared, named := s.project.Volumes[key]
	if !named {
		return first
	}
	name, binding := strings.TrimPrefix(declared.Name, s.project.Name+"_"), s.project.binding
	further := names.ComposeVolume(key + ":" + name)
	firstName, recorded := binding.VolumeNames[key]
	if slices.Contains(binding.Volumes, further) || recorded && firstName != name && slices.Contains(binding.Volumes, first) {
		s.changed("volumes", "%s has had another name, so its data under the name %s is in a separate volume, %s", key, name, further)
		return further
	}
	s.VolumeNames[key] = name
	return first
}

// sourceTreeAround returns the mounted source tree that an anonymous volume only prevents from hiding the image's build output. Such a
// volume must not become an ordinary one, which would keep the first image's packages forever. Only volumes in a directory for build output qualify,
// because a volume at any other path may hold data.
func (s *service) sourceTreeAround(mount types.ServiceVolumeConfig) (_ bind, found bool) {
	if slices.Contains(s.project.binding.Volumes, names.ComposeVolume(mount.Source)) {
		return bind{}, false
	}
	for _, b := range s.project.binds[s.in.Name] {
		within := strings.Split(strings.TrimPrefix(mount.Target, b.Target), "/")
		isBuilt := slices.ContainsFunc(within, filesync.IsBuiltFolder)
		if b.kind == bindSource && below(mount.Target, b.Target) && isBuilt {
			return b, true
		}
	}
	return bind{}, false
}

func (s *service) bind(b bind) {
	source := s.project.displayPath(b.Source)
	switch b.kind {
	case bindClock:
		s.changed("volumes", "%s is not mounted; set TZ for the time zone", source)
	case bindRandom:
		s.changed("volumes", "%s is not mounted; the container has its own device", source)
	case bindShm:
		s.replaceHostShm("volumes")
	case bindGit:
		s.changed("volumes", "%s is not mounted, %s", source, syncdir.Git)
	case bindHost:
		s.refuse("volumes", "%s belongs to the host, which environments may not access: %s", source, s.insteadOfHost(b))
	case bindForeign:
		s.refuse("volumes", "%s is outside the repository, and is not sent: copy it into the repository, or list it under \"secrets\"", source)
	case bindData:
		s.mount("volumes", steading.Mount{Path: b.Target, Volume: names.ComposeVolume(source), ReadOnly: b.ReadOnly})
		s.changed("volumes", "%s is a new volume, because %s", source, b.why)
	case bindKept:
		s.mount("volumes", steading.Mount{Path: b.Target, Volume: names.ComposeVolume(source), ReadOnly: b.ReadOnly})
		s.changed("volumes", "%s keeps its existing volume, and does not receive this computer's files", source)
	case bindFolder:
		s.mountFolder(b)
	case bindEmpty:
		s.mountWritable(b)
		if s.project.isUnsynced(b) {
			s.changed("volumes", "%s keeps its existing data, and does not receive this computer's files", source)
		} else {
			s.changed("volumes", "%s starts as an empty directory, because %s", source, b.why)
		}
	case bindSource:
		s.mountFromImage(b)
	case bindSettings:
		s.mountFromSecret(b)
	}
}

// mountFromImage translates a bind mount whose files are added to the service's image.
func (s *service) mountFromImage(b bind) {
	if s.project.isWorkspace(s.in.Name, s.options.Runtime, b) {
		return
	}
	if s.isOnMountsVolume(b) {
		s.mountWritable(b)
	}
	s.changed("volumes", "%s has to be in the image, because %s; edits take effect with the next \"up\"", s.project.displayPath(b.Source), b.why)
	for _, name := range s.project.secretFiles(b.Source) {
		relative, _ := filepath.Rel(b.Source, name) // Rel cannot fail: name is inside b.Source.
		s.sendRepositoryFile(localFile{path: name}, path.Join(b.Target, filepath.ToSlash(relative)))
	}
}

// maxNamedFiles is the maximum number of files that a finding names.
const maxNamedFiles = 5

// mountFromSecret translates a bind mount whose files are stored in the Secret.
func (s *service) mountFromSecret(b bind) {
	source := s.project.displayPath(b.Source)
	if b.failure != nil {
		s.refuse("volumes", "%s is not sent: %v", source, b.failure)
	}
	if len(b.keys) > 0 {
		s.changed("volumes", "left out of %s: %s, %s", source, strings.Join(b.keys, ", "), syncdir.Key)
	}
	if len(b.ignored) > 0 {
		s.changed("volumes", "the files in %s that git ignores, such as %s, are not sent; to send a file, mount it with :ro", source,
			strings.Join(b.ignored[:min(len(b.ignored), maxNamedFiles)], ", "))
	}
	prefix := ""
	switch {
	case s.isOnMountsVolume(b):
		if !s.free("volumes", b.Target) {
			return
		}
		s.mountWritable(b)
		prefix = names.InitialFiles
	case b.folder: // Mount an empty directory to hide the image's files, as docker does.
		s.mount("volumes", steading.Mount{Path: b.Target, Temporary: true})
	}
	for _, file := range b.files {
		if target := path.Join(b.Target, file.below); !s.hiddenIn(b, target) {
			s.sendRepositoryFile(file, prefix+target)
		}
	}
}

// hiddenIn reports whether target, a path inside the bind mount b, is covered by another mount that is nested in b.
func (s *service) hiddenIn(b bind, target string) bool {
	return slices.ContainsFunc(s.project.mountsOf(s.in), func(m types.ServiceVolumeConfig) bool {
		return m.Target != b.Target && below(m.Target, b.Target) && below(target, m.Target)
	})
}

func (s *service) sendRepositoryFile(file localFile, target string) {
	file.path = s.project.linkTarget(file.path)
	if !s.project.holds(file.path) {
		s.refuse("volumes", "%s links outside the repository, and is not sent: copy the file into the repository", s.project.displayFilePath(file))
		return
	}
	s.sendFile("volumes", file, target)
}

// sendFile stores a local file in the Secret, and mounts it at target. It always uses the Secret, because any file may contain a password.
func (s *service) sendFile(key string, file localFile, target string) {
	source := s.project.displayFilePath(file)
	content, err := s.project.readFile(&file)
	if failure := new(*fs.PathError); errors.As(err, failure) {
		err = (*failure).Err
	}
	if syncdir.IsCRLFScript(content) {
		s.changed(key, "Linux cannot run %s, because its first line ends in CRLF. %s", source, syncdir.CRLFRemedy)
	}
	if err != nil {
		s.refuse(key, "cannot read %s: %v", source, err)
	} else if s.free(key, target) {
		s.addFile(steading.File{Path: target, From: s.storeInSecret(names.ComposeFileKey(source), content), Executable: s.isExecutable(key, file)})
	}
}

func (s *service) addFile(f steading.File) {
	s.out.Files = append(s.out.Files, f)
}

// readSmall reads at most one byte more than the Secret's size limit, so that the limit check rejects a larger file.
func readSmall(name string) ([]byte, error) {
	f, err := os.Open(name) //nolint:gosec // The user's own file.
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(io.LimitReader(f, steading.MostServiceBytes+1))
	return content, errors.Join(err, f.Close())
}

// secrets mounts the service's secrets and configs. It must run before the bind mounts are translated, so that a secret or config takes
// precedence over a bind-mounted file at the same path.
func (s *service) secrets() {
	for _, use := range s.in.Secrets {
		s.fileObject("secrets", "/run/secrets", types.FileReferenceConfig(use), types.FileObjectConfig(s.project.Secrets[use.Source]))
	}
	for _, use := range s.in.Configs {
		s.fileObject("configs", "/", types.FileReferenceConfig(use), types.FileObjectConfig(s.project.Configs[use.Source]))
	}
}

func (s *service) fileObject(key, folder string, use types.FileReferenceConfig, object types.FileObjectConfig) {
	target := path.Clean(cmp.Or(use.Target, use.Source))
	if !path.IsAbs(target) {
		target = path.Join(folder, target)
	}
	executable := use.Mode != nil && *use.Mode&0o111 != 0
	if use.UID+use.GID != "" || use.Mode != nil && *use.Mode&0o004 == 0 {
		s.changed(key, "every user of the container can read %s", target)
	}
	_, set := s.project.Environment[object.Environment]
	generated := isGenerated(object.Environment, object.Content)
	switch {
	case bool(object.External), object.Driver != "":
		s.refuse(key, "%s is stored outside the project: define it with a file or an environment variable", use.Source)
	case object.File != "":
		info, err := os.Stat(object.File)
		s.sendFile(key, localFile{path: object.File, executable: executable || err == nil && info.Mode()&0o100 != 0, declaredExecutable: executable}, target)
	case object.Environment != "" && object.Content == "" && !set && !generated:
		s.refuse(key, "%s uses the variable %s, which is not set: set it in .env or in the shell", use.Source, object.Environment)
	case !s.free(key, target):
	case generated:
		s.addFile(steading.File{Path: target, Content: generatedsecrets.Reference(object.Environment), Executable: executable})
	case key == "configs" && object.Environment == "" && !s.project.origins.isInterpolated(object.Content) && !s.project.origins.untracked[object.Content] &&
		!HasPassword(object.Content) && fits(object.Content, maxValue):
		s.addFile(steading.File{Path: target, Content: object.Content, Executable: executable})
	default:
		from := s.storeInSecret(names.ComposeFileKey(key+":"+use.Source), []byte(object.Content))
		s.addFile(steading.File{Path: target, From: from, Executable: executable})
	}
}
