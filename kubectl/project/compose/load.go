package compose

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/consts"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/sirupsen/logrus"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// maxComposeFile is the size in bytes of the largest compose file that is read.
const maxComposeFile = 1 << 20

// ErrNoFile means that there is no compose file in the directory or in any of its parents.
var ErrNoFile = errors.New("there is no compose.yaml or docker-compose.yml in this directory or its parents")

// A Source specifies which files to read, like the flags of docker compose. The zero value reads what docker compose would read.
type Source struct {
	// Dir is the project directory. Default: the directory of the first file, which is searched for from the working directory upward.
	Dir string
	// Files are merged in order. Default: COMPOSE_FILE, or the usual file with its override.
	Files []string
	// Profiles lists the profiles to enable. Default: COMPOSE_PROFILES.
	Profiles []string
	// EnvFiles provide the variables for interpolation. Default: COMPOSE_ENV_FILES, or .env.
	EnvFiles []string
	// DefaultName is the project's name if neither the files nor COMPOSE_PROJECT_NAME specify one. Default: the name of the project
	// directory.
	DefaultName string
	// Checkout is set in a CI job. Files must then be set too.
	Checkout *Checkout
	// ForGit loads the project for [Project.SplitForGit]. It is the record of the last split, which is empty the first time.
	ForGit *SecretInputs
}

// A Project is the resolved model that docker compose config prints, with the origins of its values.
type Project struct {
	*types.Project
	// Warnings holds the warnings that docker compose would print, and warnings about enabled profiles that no service uses.
	Warnings []string

	// written holds the services as they were before their env_file entries were read.
	written types.Services
	origins *origins
	// envFileErrors has the error of each service whose env_file cannot be read.
	envFileErrors map[string]error
	// envFiles lists the env files that were read for interpolation.
	envFiles []string
	// referenced lists the files named by include and extends. The paths may be relative to WorkingDir.
	referenced []string
	// root is the repository's root directory, or the project directory if there is no repository.
	root string
	// binds are each service's classified bind mounts.
	binds map[string][]bind
	// binding is the argument of [Project.Bind].
	binding Binding
	// boundVolumes maps each named volume that is translated as a bind mount to its local directory.
	boundVolumes map[string]string
	// system is the local operating system, as in runtime.GOOS.
	system string
	// git is nil unless the project was loaded with [Source.ForGit].
	git *gitView
}

// Load reads compose files. It also reads the environment variables of the current process, and the files that the compose files refer to.
func Load(ctx context.Context, s Source) (*Project, error) {
	p := &Project{origins: newOrigins(), system: runtime.GOOS, git: newGitView(s)}
	var err error
	p.Warnings = warningsOf(func() { err = p.load(ctx, s) })
	switch {
	case errors.Is(err, ErrNoFile):
		return nil, err
	case err != nil:
		return nil, fmt.Errorf("cannot read the compose file: %w", envfile.Explain(p.withUnsetVariables(err), p.envFiles...))
	}
	p.Warnings = slices.Concat(p.Warnings, p.unusedProfiles(), p.generatedInDotEnv())
	p.Warnings = append(p.Warnings, envfile.Warnings(slices.Concat(p.envFiles, containerFiles(p.Project))...)...)
	p.root = syncdir.RootOf(p.WorkingDir)
	if s.Checkout == nil && s.ForGit == nil { // Otherwise, all compose files come from git.
		p.findUntrackedValues(ctx)
	}
	p.ClassifyBinds(ctx)
	return p, nil
}

// ClassifyBinds classifies the bind mounts by inspecting their sources. [Load] calls it. Call it again after the project's files have changed.
func (p *Project) ClassifyBinds(ctx context.Context) {
	if len(p.Services) <= steading.MaxServices { // Larger projects are rejected without reading their directories.
		p.classifyBinds(ctx)
	}
}

// NamedFiles returns the files of secrets and configs, which are read only when the project is translated or built.
func (p *Project) NamedFiles() []string { return namedFiles(p.Project) }

func namedFiles(p *types.Project) (all []string) {
	for _, secret := range p.Secrets {
		all = append(all, secret.File)
	}
	for _, config := range p.Configs {
		all = append(all, config.File)
	}
	return slices.DeleteFunc(all, func(name string) bool { return name == "" })
}

func (p *Project) load(ctx context.Context, s Source) (err error) {
	defer func() { // compose-go panics on some wrongly typed values that its schema accepts.
		if cause := recover(); cause != nil {
			err = fmt.Errorf("a value has the wrong type; check the file with docker compose config: %v", cause)
		}
	}()
	s.EnvFiles = s.envFilesOrDefault()
	refs := &references{checkout: s.Checkout, files: slices.Clone(s.Files)}
	options, err := s.options(cli.WithLoadOptions(rejectRemoteFiles, p.origins.watch, p.recordReferences, s.Checkout.watch(refs)), p.git.open(ctx))
	if err != nil {
		return err
	}
	for _, name := range options.EnvFiles {
		if name, err := filepath.Abs(name); err == nil {
			p.envFiles = append(p.envFiles, name)
		}
	}
	restore, err := replayStdin(options.ConfigPaths)
	if err != nil {
		return err
	}
	defer restore()
	written, err := loadProject(options, ctx)
	if err != nil {
		return explain(err, options.ConfigPaths)
	}
	written, err = s.Checkout.complete(written, s.EnvFiles)
	if err != nil {
		return err
	}
	p.referenced = append(p.referenced, refs.files[len(s.Files):]...)
	p.written = written.Services
	if p.git != nil {
		p.Project, p.envFileErrors = p.git.resolveEnvFiles(written, p.origins)
		return p.git.checkDefinitions(p)
	}
	p.Project, p.envFileErrors = resolveEnvFiles(written)
	return nil
}

// options returns the compose-go options for loading s. With these options, the services' env_file entries are not read.
func (s Source) options(more ...cli.ProjectOptionsFn) (*cli.ProjectOptions, error) {
	s.EnvFiles = s.envFilesOrDefault()
	// As in docker compose, .env is read twice. The .env in the working directory may select the compose files, and their directory may
	// contain another .env.
	usual := []cli.ProjectOptionsFn{
		cli.WithWorkingDirectory(s.Dir), s.Checkout.environment, cli.WithEnvFiles(s.EnvFiles...), withDotEnv, cli.WithConfigFileEnv,
		cli.WithDefaultConfigPath, cli.WithEnvFiles(s.EnvFiles...), withDotEnv, cli.WithDefaultProfiles(s.Profiles...), cli.WithoutEnvironmentResolution,
	}
	options, err := cli.NewProjectOptions(s.Files, append(slices.Concat(usual, more), cli.WithLoadOptions(boundInterpolation))...)
	if err != nil {
		return nil, err
	}
	err = checkFiles(options.ConfigPaths)
	if err == nil && s.DefaultName != "" && options.Environment[consts.ComposeProjectName] == "" && !slices.ContainsFunc(options.ConfigPaths, namesProject) {
		options.Name = s.DefaultName
	}
	return options, err
}

// namesProject reports whether a compose file has the top-level key "name". The loader reports a file that cannot be read.
func namesProject(path string) bool {
	var top struct {
		Name string `json:"name"`
	}
	content, err := os.ReadFile(path) //nolint:gosec // The user's own file.
	return err == nil && yaml.Unmarshal(content, &top) == nil && top.Name != ""
}

func (s Source) envFilesOrDefault() []string {
	confined := s.Checkout != nil && s.Checkout.Confined
	if list := os.Getenv("COMPOSE_ENV_FILES"); len(s.EnvFiles) == 0 && list != "" && !confined {
		return strings.Split(list, ",")
	}
	return s.EnvFiles
}

// logging guards the global logger, which is the compose library's only channel for warnings.
var logging sync.Mutex

// warningsOf runs call, and returns the warnings that compose-go logs meanwhile, sorted.
func warningsOf(call func()) []string {
	logging.Lock()
	defer logging.Unlock()
	logger, heard := logrus.StandardLogger(), &warnings{}
	defer logger.SetOutput(logger.Out)
	defer logger.ReplaceHooks(logger.ReplaceHooks(logrus.LevelHooks{logrus.WarnLevel: {heard}}))
	logger.SetOutput(io.Discard)
	call()
	slices.Sort(heard.messages)
	return slices.Compact(heard.messages)
}

type warnings struct{ messages []string }

func (*warnings) Levels() []logrus.Level { return []logrus.Level{logrus.WarnLevel} }

func (w *warnings) Fire(entry *logrus.Entry) error {
	if !strings.Contains(entry.Message, "`version` is obsolete") {
		w.messages = append(w.messages, entry.Message)
	}
	return nil
}
