package compose

import (
	"cmp"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/kubectl/cli/envfile"
)

// decodedFormat is the default format of env files, read by [envfile.Parse]. It has its own name, because that parser calls compose-go's.
const decodedFormat = "steading"

func init() {
	dotenv.RegisterFormat("raw", envfile.ParseRaw) // compose-go does not implement this format.
	dotenv.RegisterFormat(decodedFormat, envfile.Parse)
}

func formatOf(file types.EnvFile) string { return cmp.Or(file.Format, decodedFormat) }

// withDotEnv is like [cli.WithDotEnv], but uses [envfile.Parse].
func withDotEnv(o *cli.ProjectOptions) error {
	variables, err := envfile.Load(envfile.Parse, o.Environment.Resolve, o.EnvFiles...)
	o.Environment.Merge(variables)
	return err
}

// WithEnvFilesResolved is like [types.Project.WithServicesEnvironmentResolved], but uses [envfile.Parse]. It discards the env_file entries
// unless keep is true.
func WithEnvFilesResolved(p *types.Project, keep bool) (*types.Project, error) {
	resolved, err := withFormat(p, "", decodedFormat).WithServicesEnvironmentResolved(!keep)
	if err != nil {
		return nil, err
	}
	return withFormat(resolved, decodedFormat, ""), nil
}

// withFormat returns a copy of a project in which the env files of one format have another.
func withFormat(p *types.Project, from, to string) *types.Project {
	replace := func(files []types.EnvFile) []types.EnvFile {
		files = slices.Clone(files)
		for i := range files {
			if files[i].Format == from {
				files[i].Format = to
			}
		}
		return files
	}
	changed := *p
	changed.Services = maps.Clone(p.Services)
	for name, s := range changed.Services {
		s.EnvFiles = replace(s.EnvFiles)
		s.PreStart = slices.Clone(s.PreStart)
		for i := range s.PreStart {
			s.PreStart[i].EnvFiles = replace(s.PreStart[i].EnvFiles)
		}
		changed.Services[name] = s
	}
	return &changed
}

// resolveEnvFiles reads each service's env_file. A service whose file cannot be read keeps the variables that are written in the compose
// file, so that the commands which do not start that service still work.
func resolveEnvFiles(written *types.Project) (*types.Project, map[string]error) {
	resolved, failures := *written, map[string]error{}
	resolved.Services = types.Services{}
	variables := withGenerated(written)
	for name, service := range written.Services {
		alone := types.Project{Environment: variables, Services: types.Services{name: service}}
		if read, err := WithEnvFilesResolved(&alone, true); err == nil {
			service = read.Services[name]
		} else {
			failures[name] = err
		}
		resolved.Services[name] = service
	}
	return &resolved, failures
}

// envFiles rejects a service whose env_file cannot be read.
func (s *service) envFiles() {
	if err := s.project.envFileErrors[s.in.Name]; err != nil {
		s.refuse("env_file", "%v. Create or correct the file, mark it with \"required: false\", or name only the other services", err)
	}
}
