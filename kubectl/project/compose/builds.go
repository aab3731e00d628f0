package compose

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// A Build is an image that must be built before a service can run.
type Build struct {
	Service string
	// Builder is the service that has the build key. It differs from Service if Service only refers to another service's image.
	Builder string
	// Config is the build key. If it is nil, the copies are added on top of Image.
	Config *types.BuildConfig
	Image  string
	Copies []Copy
	// Views holds the mounts of each service that runs the image, by service name.
	Views map[string]View
}

// Serves reports whether a service runs the image.
func (b Build) Serves(service string) bool {
	_, found := b.Views[service]
	return found || service == b.Service
}

// A View describes which paths of a service's image its mounts cover. The paths are container paths.
type View struct {
	// Synced are the mounts of the project directory, which hide the image's files. Others are the remaining mounts, which may be populated
	// with the image's files.
	Synced, Others []string
}

// Hides reports whether the service can never see a path of its image.
func (v View) Hides(name string) bool {
	innermost := func(mounts []string) (length int) {
		for _, m := range mounts {
			if below(name, m) {
				length = max(length, len(m))
			}
		}
		return length
	}
	return innermost(v.Synced) > innermost(v.Others)
}

// A Copy describes a bind mount of the working tree that is added to the image as a final layer.
type Copy struct {
	// From is a local directory or file, and To is its path in the container.
	From, To string
	// Without lists the paths to exclude from the image, relative to From and with forward slashes. They are secrets, and paths that other
	// mounts hide.
	Without []string
}

// Builds returns the images to build, sorted by service name. A service that runs another service's image unchanged has no build.
func (p *Project) Builds() []Build {
	var own []Build
	for _, s := range p.running() {
		builder, _ := p.builderOf(s)
		build := Build{Service: s.Name, Builder: builder.Name, Config: builder.Build, Image: s.Image, Views: map[string]View{s.Name: p.viewOf(s)}}
		for _, b := range p.binds[s.Name] {
			if b.kind == bindSource {
				build.Copies = append(build.Copies, Copy{From: b.Source, To: b.Target, Without: p.without(s, b)})
			}
		}
		if build.Config != nil || len(build.Copies) > 0 {
			own = append(own, build)
		}
	}
	return joined(own)
}

// joined removes duplicate builds. If a service's build would produce the same image as the build of its Builder service, only the
// Builder's build is kept, with the Views of both.
func joined(builds []Build) (all []Build) {
	repeats := func(b, of Build) bool {
		return b.Service != of.Service && b.Builder == of.Service && reflect.DeepEqual(b.Copies, of.Copies)
	}
	for _, b := range builds {
		for _, other := range builds {
			if repeats(other, b) {
				maps.Copy(b.Views, other.Views)
			}
		}
		if !slices.ContainsFunc(builds, func(other Build) bool { return repeats(b, other) }) {
			all = append(all, b)
		}
	}
	return all
}

func (p *Project) viewOf(s types.ServiceConfig) (v View) {
	for _, m := range p.mountsOf(s) {
		if slices.ContainsFunc(p.binds[s.Name], func(b bind) bool { return b.kind == bindFolder && b.Target == m.Target }) {
			v.Synced = append(v.Synced, m.Target)
		} else {
			v.Others = append(v.Others, m.Target)
		}
	}
	return v
}

// running returns the services that docker compose up would start, by name.
func (p *Project) running() []types.ServiceConfig {
	var all []types.ServiceConfig
	for _, name := range p.ServiceNames() {
		if s := p.Services[name]; s.GetScale() > 0 {
			all = append(all, s)
		}
	}
	return all
}

func (p *Project) without(s types.ServiceConfig, b bind) []string {
	local := p.secretFiles(b.Source)
	for _, binds := range p.binds {
		for _, other := range binds {
			if other.kind == bindData || other.kind == bindEmpty || other.kind == bindKept {
				local = append(local, other.Source)
			}
		}
	}
	paths := []string{".git"}
	for _, name := range local {
		if relative, err := filepath.Rel(b.Source, name); err == nil && relative != "." && filepath.IsLocal(relative) {
			paths = append(paths, filepath.ToSlash(relative))
		}
	}
	for _, mount := range p.mountsOf(s) {
		if mount.Target != b.Target && below(mount.Target, b.Target) {
			paths = append(paths, strings.TrimPrefix(mount.Target[len(b.Target):], "/"))
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// SecretFilesOf returns the env files and the files of secrets in a build's local contexts.
func (p *Project) SecretFilesOf(build *types.BuildConfig) []string {
	all := p.secretFiles(build.Context)
	for _, folder := range build.AdditionalContexts {
		all = append(all, p.secretFiles(folder)...)
	}
	return all
}

// secretFiles returns the files below a directory that must not be copied into an image: .env files, and the files named by env_file and
// secrets.
func (p *Project) secretFiles(folder string) []string {
	all := append([]string{filepath.Join(folder, ".env"), filepath.Join(folder, ".env.local"), filepath.Join(p.WorkingDir, ".env")}, p.envFiles...)
	for _, s := range p.AllServices() {
		for _, file := range s.EnvFiles {
			all = append(all, file.Path)
		}
	}
	for _, secret := range p.Secrets {
		all = append(all, secret.File)
	}
	slices.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(name string) bool {
		info, err := os.Stat(name)
		exists := err == nil && info.Mode().IsRegular() || p.git.isAbsent(name)
		return !exists || name == folder || !inside(folder, name)
	})
}
