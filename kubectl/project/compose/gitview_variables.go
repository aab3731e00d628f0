package compose

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/consts"
	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/internal/generatedsecrets"
	"github.com/steading-dev/steading/kubectl/cli/envfile"
)

// maskedPaths are the compose fields that get placeholders. All other fields, such as an image or a port, need the real values.
var maskedPaths = append([]tree.Path{"services.*.pre_start.*.environment.*", "services.*.post_start.*.environment.*", "services.*.pre_stop.*.environment.*"}, privatePaths...)

// loaderVariables configure compose-go, and are never secret.
var loaderVariables = []string{consts.ComposeProjectName, "COMPOSE_CONVERT_WINDOWS_PATHS"}

// maskVariables replaces each variable for interpolation with a placeholder, unless its value is that of a committed env file and does not
// look like a secret.
func (g *gitView) maskVariables(o *cli.ProjectOptions) {
	// Ignore the error: a file that cannot be parsed without the shell's variables provides no committed value.
	files := slices.DeleteFunc(slices.Clone(o.EnvFiles), func(name string) bool { return !g.isTracked(name) })
	checkedOut, _ := envfile.Load(envfile.Parse, types.Mapping{}.Resolve, files...)
	committed := g.committedVariables(files)
	for name, value := range o.Environment {
		if value != "" && !slices.Contains(loaderVariables, name) && (value != checkedOut[name] || looksSecret(name, value)) {
			o.Environment[name] = g.withhold("", input{name: name, isVariable: true, value: value})
		} else if value == checkedOut[name] && strings.Contains(value, "\r\n") {
			o.Environment[name] = cmp.Or(committed[name], value)
		}
	}
	g.masked = maps.Clone(o.Environment)
	for _, name := range g.earlier.Variables {
		value, isSet := o.Environment[name]
		if value == "" {
			g.masked[name] = g.withhold("", input{name: name, isVariable: true})
		}
		if isSet { // Leave other variables unset for compose-go, because they would override the env file of an included project.
			o.Environment[name] = g.masked[name]
		}
	}
}

// committedVariables returns the variables of tracked env files, with the line endings that git stores.
func (g *gitView) committedVariables(files []string) types.Mapping {
	values := types.Mapping{}
	for _, name := range files {
		content, _ := os.ReadFile(name) //nolint:gosec // The user's own file, which the loader has already read.
		_ = g.parseCommitted(types.EnvFile{Path: name}, content, values, values.Resolve)
	}
	return values
}

// parseCommitted adds the variables of a tracked env file to values. Line endings matter for a value that has several lines.
func (g *gitView) parseCommitted(file types.EnvFile, content []byte, values types.Mapping, lookup dotenv.LookupFn) error {
	content = g.asCommitted(file.Path, content)
	return dotenv.ParseWithFormat(bytes.NewReader(content), file.Path, values, lookup, formatOf(file))
}

// mask returns the masked form of a value that compose-go has looked up.
func (g *gitView) mask(name, value string) string {
	switch {
	case slices.Contains(loaderVariables, name):
		return value
	case value == "", value == g.masked[name]:
		return g.masked[name]
	default: // The value comes from the env file of an included project.
		return g.withhold("include", input{name: name, isVariable: true, value: value})
	}
}

// watch installs interpolation hooks on top of those of [origins.watch]. It interpolates each string with and without placeholders, because
// only the cast that follows is specific to a field.
func (g *gitView) watch(options *loader.Options) {
	if options.Interpolate == nil {
		return
	}
	var masked string
	var used []string
	substitute := options.Interpolate.Substitute
	options.Interpolate.Substitute = func(text string, scope template.Mapping) (_ string, err error) {
		used = nil
		masked, err = substitute(text, func(name string) (string, bool) {
			value, isSet := scope(name)
			value = g.mask(name, value)
			used = append(used, g.variablesIn(value)...)
			return value, isSet || value != ""
		})
		if err != nil {
			return "", err
		}
		return substitute(text, func(name string) (string, bool) {
			value, isSet := scope(name)
			value = g.reveal(g.mask(name, value))
			return value, isSet || value != ""
		})
	}
	casts := maps.Clone(options.Interpolate.TypeCastMapping)
	for _, path := range maskedPaths {
		recordOrigin, isCommandLine := casts[path], slices.Contains([]string{"command", "entrypoint"}, path.Last())
		casts[path] = func(actual string) (any, error) {
			g.found.Variables = append(g.found.Variables, used...)
			if isCommandLine && !slices.EqualFunc(split(masked), split(actual), func(word, want string) bool { return g.reveal(word) == want }) {
				return nil, fmt.Errorf("a value of %s changes how the command is split into arguments, but is not in git: write the command as a list", strings.Join(used, ", "))
			}
			if recordOrigin == nil {
				return masked, nil
			}
			return recordOrigin(masked)
		}
	}
	options.Interpolate.TypeCastMapping = casts
}

// resolveEnvFiles is like the function [resolveEnvFiles], with placeholders for the values of uncommitted files.
func (g *gitView) resolveEnvFiles(written *types.Project, o *origins) (*types.Project, map[string]error) {
	project, failures := *written, map[string]error{}
	project.Services = types.Services{}
	for name, service := range written.Services {
		service.PreStart = slices.Clone(service.PreStart)
		for _, container := range containersOf(&service) {
			if err := g.resolveEnvironment(container, o); err != nil {
				failures[name] = err
			}
		}
		project.Services[name] = service
	}
	for name, secret := range project.Secrets {
		project.Secrets[name] = types.SecretConfig(g.maskContent(types.FileObjectConfig(secret)))
	}
	for name, config := range project.Configs {
		project.Configs[name] = types.ConfigObjConfig(g.maskContent(types.FileObjectConfig(config)))
	}
	return &project, failures
}

// maskContent masks the content of a secret or a config that is a variable's value.
func (g *gitView) maskContent(object types.FileObjectConfig) types.FileObjectConfig {
	if object.Environment != "" {
		object.Content = g.mask(object.Environment, object.Content)
	}
	return object
}

// resolveEnvironment adds the variables of a container's env files to its environment, with the precedence of docker compose.
func (g *gitView) resolveEnvironment(c *types.ContainerSpec, o *origins) error {
	own := maps.Clone(c.Environment).Resolve(types.Mapping(g.masked).Resolve)
	for name, value := range own {
		if value != nil && !placeholders.MatchString(*value) && !o.isInterpolated(*value) && !o.isInterpolated(name+"="+*value) && o.isExternalValue(name, *value) {
			own[name] = new(g.mask(name, *value)) // The variable is listed without a value.
		}
	}
	lookup := func(name string) (string, bool) {
		if isGenerated(name, g.masked[name]) {
			return generatedsecrets.Reference(name), true
		}
		if value, isSet := g.masked[name]; isSet || own[name] == nil {
			return value, isSet
		}
		return *own[name], true
	}
	values := own.ToMapping()
	c.Environment = own
	for _, file := range c.EnvFiles {
		if err := g.readEnvFile(file, values, lookup); err != nil {
			return err
		}
	}
	c.Environment = values.ToMappingWithEquals().OverrideBy(own)
	return nil
}

// readEnvFile adds the variables of an env file to values.
func (g *gitView) readEnvFile(file types.EnvFile, values types.Mapping, lookup dotenv.LookupFn) error {
	name := g.relative(file.Path)
	content, err := os.ReadFile(file.Path)
	entries, isRecorded := g.earlier.EnvFiles[name]
	actual := map[string]string{}
	switch isMissing := errors.Is(err, fs.ErrNotExist); {
	case isMissing && isRecorded:
	case isMissing && !bool(file.Required):
		return nil
	case err != nil:
		return err
	case g.isTracked(file.Path):
		return g.parseCommitted(file, content, values, lookup)
	default:
		withEarlierFiles := func(variable string) (string, bool) {
			value, isSet := lookup(variable)
			if !isSet {
				value, isSet = values[variable]
			}
			return g.reveal(value), isSet
		}
		if err := dotenv.ParseWithFormat(bytes.NewReader(content), file.Path, actual, withEarlierFiles, formatOf(file)); err != nil {
			return err
		}
		entries = entriesOf(actual)
	}
	g.found.EnvFiles[name] = entries
	for _, entry := range entries {
		variable, isEmpty := strings.CutSuffix(entry, "=")
		values[variable] = ""
		if !isEmpty {
			values[variable] = g.withhold("env_file "+variable, input{name: name, value: actual[variable]})
		}
	}
	return nil
}

// entriesOf lists variables in the form of [SecretInputs.EnvFiles].
func entriesOf(variables map[string]string) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		if variables[name] == "" {
			name += "="
		}
		all = append(all, name)
	}
	return all
}
