package compose

import (
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/steading-dev/steading/internal/generatedsecrets"
)

// privatePaths are the compose fields in which interpolated values are kept out of the claim.
var privatePaths = []tree.Path{
	"services.*.environment.*", "services.*.command", "services.*.command.*", "services.*.entrypoint", "services.*.entrypoint.*",
	"services.*.healthcheck.test", "services.*.healthcheck.test.*", "configs.*.content", "services.*.x-steading.hooks.*.*",
	"services.*.pre_start.*.command", "services.*.pre_start.*.command.*", "services.*.pre_start.*.entrypoint", "services.*.pre_start.*.entrypoint.*",
	"services.*.post_start.*.command", "services.*.post_start.*.command.*", "services.*.pre_stop.*.command", "services.*.pre_stop.*.command.*",
}

// publicPaths are the compose fields whose interpolated values must appear in the claim.
var publicPaths = []tree.Path{
	"services.*.image", "services.*.ports.*", "services.*.expose.*", "services.*.container_name", "services.*.hostname",
	"services.*.user", "services.*.working_dir", "services.*.networks.*.aliases.*", "services.*.volumes.*", "services.*.volumes.*.source",
}

// origins records which strings were interpolated with a variable from .env or the shell. compose-go discards this information, so origins
// hooks into compose-go's interpolation.
type origins struct {
	// private maps each interpolated string in privatePaths to its original text.
	private map[string]string
	// literal is the set of the strings in privatePaths into which no value was interpolated.
	literal map[string]bool
	// results maps each string in privatePaths, as it is written, to the results of its interpolation if they differ.
	results map[string][]string
	// untracked is the set of the values that are written only in untracked files. See [Project.findUntrackedValues].
	untracked map[string]bool
	// public is the set of the variables that are used in publicPaths.
	public map[string]bool
	// supplied holds the values that were interpolated in place of generated secrets, by variable.
	supplied map[string]string
	// upward lists the mount sources that are written with a leading "..", as they were before compose-go made them absolute.
	upward []string
	// scopes holds the functions that look up variables. There can be several, because an included compose file has its own .env.
	scopes []template.Mapping
}

func newOrigins() *origins {
	return &origins{
		private: map[string]string{}, literal: map[string]bool{}, results: map[string][]string{}, untracked: map[string]bool{},
		public: map[string]bool{}, supplied: map[string]string{},
	}
}

// watch installs the interpolation hooks. compose-go's Substitute hook does not receive the string's path in the file, so watch also
// registers a type cast for each path of interest. compose-go calls the cast right after the substitution.
func (o *origins) watch(options *loader.Options) {
	if options.Interpolate == nil {
		return
	}
	var written string
	var used []string
	options.Interpolate.Substitute = func(text string, scope template.Mapping) (string, error) {
		written, used, o.scopes = text, nil, append(o.scopes, scope)
		return template.Substitute(text, func(name string) (string, bool) {
			if reference, ok := addressReference(name); ok {
				return reference, true
			}
			value, ok := scope(name)
			if isGenerated(name, value) {
				return generatedsecrets.Reference(name), true
			}
			if generatedsecrets.IsVariable(name) {
				o.supplied[name] = value
			}
			if value != "" {
				used = append(used, name)
			}
			return value, ok
		})
	}
	casts := maps.Clone(options.Interpolate.TypeCastMapping)
	for _, path := range privatePaths {
		casts[path] = func(text string) (any, error) {
			if text != written {
				o.results[written] = append(o.results[written], text)
			}
			if len(used) > 0 {
				o.private[text] = written
			} else {
				o.literal[text] = true
			}
			return text, nil
		}
	}
	for _, path := range publicPaths {
		casts[path] = func(text string) (any, error) {
			for _, name := range used {
				o.public[name] = true
			}
			if source, _, _ := strings.Cut(text, ":"); strings.HasPrefix(source, "..") {
				o.upward = append(o.upward, source)
			}
			return text, nil
		}
	}
	options.Interpolate.TypeCastMapping = casts
}

// isExternalValue reports whether a variable of a service has a value that is not written in the compose file.
func (o *origins) isExternalValue(name, value string) bool {
	if o.isInterpolated(value) || o.isInterpolated(name+"="+value) {
		return true
	}
	// A variable that is listed without a value inherits its value from .env or the shell, so compare the value with those sources.
	return !o.literal[value] && !o.literal[name+"="+value] && slices.ContainsFunc(o.scopes, func(scope template.Mapping) bool {
		inherited, _ := scope(name)
		return inherited == value
	})
}

func (o *origins) isInterpolated(text string) bool {
	_, ok := o.private[text]
	return ok
}

// privateWords reports, for each word of a command, whether it contains an interpolated value. The command may have been written as one
// string.
func (o *origins) privateWords(command []string) []bool {
	private := make([]bool, len(command))
	for i, word := range command {
		private[i] = o.isInterpolated(word)
	}
	for line, written := range o.private {
		if slices.Equal(split(line), command) {
			literal := split(strings.ReplaceAll(written, "$$", "$"))
			for i, word := range command {
				private[i] = private[i] || !slices.Contains(literal, word)
			}
		}
	}
	return private
}

// split splits a line into words as the compose library does. It returns nil if the line is not a valid command.
func split(line string) []string {
	var words types.ShellCommand
	_ = words.DecodeMapstructure(line)
	return words
}
