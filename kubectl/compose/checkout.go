package compose

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/compose-spec/compose-go/v2/types"
)

// A Checkout describes a fresh checkout in a CI job, which does not have the files that git ignores. [Source.EnvFiles] replace each
// missing env_file.
type Checkout struct {
	// Root is the absolute path of the working tree, without symbolic links.
	Root string
	// Variables take precedence over all others.
	Variables map[string]string
	// Confined compose files get no variable of the process, no SSH agent, and no file outside Root. The caller has to remove the
	// symbolic links that lead out of Root.
	Confined bool
}

// longIncludes are the values of an include that is a mapping. The library reads its env_file and project_directory without a hook.
var longIncludes = []tree.Path{"include.*.*", "include.*.*.*"}

var errLongInclude = errors.New("in a pull request's compose file, write each entry of include as a plain path")

// environment provides the variables for interpolation, apart from those of env files. The Checkout may be nil.
func (c *Checkout) environment(o *cli.ProjectOptions) error {
	if c != nil {
		maps.Copy(o.Environment, c.Variables)
	}
	if c != nil && c.Confined {
		return nil
	}
	return cli.WithOsEnv(o)
}

// watch returns a loader option that records the files of include and extends, and rejects those that a confined project may not read.
func (c *Checkout) watch(refs *references) func(*loader.Options) {
	return func(options *loader.Options) {
		if c == nil {
			return
		}
		options.ResourceLoaders = append(options.ResourceLoaders, refs)
		options.SkipResolveLabels = true // Until their files are checked.
		if !c.Confined || options.Interpolate == nil {
			return
		}
		casts := maps.Clone(options.Interpolate.TypeCastMapping)
		for _, path := range longIncludes {
			casts[path] = func(string) (any, error) { return nil, errLongInclude }
		}
		options.Interpolate.TypeCastMapping = casts
	}
}

// allows reports whether the compose files may name a file. The path need not exist.
func (c *Checkout) allows(name string) bool {
	if !c.Confined {
		return true
	}
	target, err := filepath.EvalSymlinks(name)
	return inside(c.Root, name) && (err != nil || inside(c.Root, target))
}

func outsideError(name string) error {
	return fmt.Errorf("%s is outside the repository: a pull request's compose file can use only the repository's files", name)
}

// references is a resource loader that observes each path of include and extends, and loads none.
//
// The library does not pass the directory that a path is relative to. It is always that of a file which was read before, so each of
// those directories is checked.
type references struct {
	checkout *Checkout
	// files are the compose files that were given, and those that a path may have referred to.
	files []string
}

// Accept returns true only for the paths that are not allowed, so that Load rejects them.
func (r *references) Accept(name string) bool {
	for _, from := range slices.Clone(r.files) {
		candidate := name
		if !filepath.IsAbs(name) {
			candidate = filepath.Join(filepath.Dir(from), name)
		}
		_, err := os.Lstat(candidate)
		switch {
		case errors.Is(err, fs.ErrNotExist) && !filepath.IsAbs(name):
		case !r.checkout.allows(candidate):
			return true
		case !slices.Contains(r.files, candidate):
			r.files = append(r.files, candidate)
		}
	}
	return false
}

func (*references) Load(_ context.Context, name string) (string, error) {
	return "", outsideError(name)
}

func (*references) Dir(name string) string { return filepath.Dir(name) }

// complete checks the paths of a project whose env_file and label_file were not read yet, and replaces the missing env files.
func (c *Checkout) complete(p *types.Project, envFiles []string) (*types.Project, error) {
	if c == nil {
		return p, nil
	}
	for _, name := range slices.Concat(containerFiles(p), buildPaths(p), namedFiles(p)) {
		if !c.allows(name) {
			return nil, outsideError(name)
		}
	}
	for _, s := range p.AllServices() { // A service behind a profile is built if it is another one's base.
		if c.Confined && s.Build != nil {
			s.Build.SSH = nil
		}
	}
	for _, name := range p.ServiceNames() {
		s := p.Services[name]
		for _, container := range containersOf(&s) {
			var err error
			container.EnvFiles, err = replaceMissing(container.EnvFiles, envFiles, filepath.Join(p.WorkingDir, ".env"))
			if err != nil {
				return nil, fmt.Errorf("service %s: %w", name, err)
			}
		}
		p.Services[name] = s
	}
	return p.WithServicesLabelsResolved(false)
}

// replaceMissing puts the job's files in place of each file that does not exist. An optional file is replaced only if it is dotEnv.
func replaceMissing(files []types.EnvFile, ofJob []string, dotEnv string) (all []types.EnvFile, _ error) {
	for _, file := range files {
		_, err := os.Stat(file.Path)
		required := bool(file.Required)
		switch {
		case !errors.Is(err, fs.ErrNotExist), !required && file.Path != dotEnv:
			all = append(all, file)
		case required && len(ofJob) == 0:
			return nil, fmt.Errorf("its env_file %s is not in git: write the variables to a file in the job, and pass that file with --env-file", file.Path)
		default:
			for _, name := range ofJob {
				all = append(all, types.EnvFile{Path: name, Required: true})
			}
		}
	}
	return all, nil
}

// containersOf returns a service's container and those of its pre_start hooks, into which the library copies the service's keys.
func containersOf(s *types.ServiceConfig) []*types.ContainerSpec {
	all := []*types.ContainerSpec{&s.ContainerSpec}
	for i := range s.PreStart {
		all = append(all, &s.PreStart[i].ContainerSpec)
	}
	return all
}

// containerFiles returns the files of env_file and label_file. Those of a service behind a profile are never read.
func containerFiles(p *types.Project) (all []string) {
	for _, s := range p.Services {
		for _, container := range containersOf(&s) {
			all = append(all, container.LabelFiles...)
			for _, file := range container.EnvFiles {
				all = append(all, file.Path)
			}
		}
	}
	return all
}

// buildPaths returns the local contexts and the Dockerfiles. The library has made every local context absolute.
func buildPaths(p *types.Project) (all []string) {
	for _, s := range p.AllServices() {
		if s.Build == nil {
			continue
		}
		all = append(all, s.Build.Context, s.Build.Dockerfile)
		if filepath.IsAbs(s.Build.Context) && !filepath.IsAbs(s.Build.Dockerfile) {
			all = append(all, filepath.Join(s.Build.Context, s.Build.Dockerfile))
		}
		all = slices.AppendSeq(all, maps.Values(s.Build.AdditionalContexts))
	}
	return slices.DeleteFunc(all, func(name string) bool { return !filepath.IsAbs(name) })
}

// unsetWarning is the library's warning about a variable that has neither a value nor a default.
var unsetWarning = regexp.MustCompile(`^The "(.+)" variable is not set`)

// UnsetVariables returns the sorted names of the variables that were replaced with an empty string, because they are not set.
func (p *Project) UnsetVariables() (all []string) {
	for _, warning := range p.Warnings {
		if m := unsetWarning.FindStringSubmatch(warning); m != nil {
			all = append(all, m[1])
		}
	}
	return all
}

// DefinitionFiles returns the files that define the services of a project that was loaded with a [Checkout]: the compose files, those
// of include and extends, and those of variables, labels, secrets and configs. Some may not exist.
func (p *Project) DefinitionFiles() []string {
	all := slices.Concat(p.ComposeFiles, p.referenced, p.envFiles, containerFiles(p.Project), p.NamedFiles())
	slices.Sort(all)
	return slices.Compact(all)
}
