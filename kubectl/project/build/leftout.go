package build

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/steading-dev/steading/kubectl/project/dockerfile"
)

// maxNamed is the number of left-out files that a message names.
const maxNamed = 8

// reportCredentials logs the credentials that a build does not get, unless another build has logged them. It returns an error if the
// Dockerfile needs one of them.
func (b *Builder) reportCredentials(ctx context.Context, r Recipe, log io.Writer) error {
	for _, c := range r.localContexts() {
		files, credentials, err := c.list(ctx)
		if err != nil {
			return err
		}
		if err := r.checkSources(c, files, credentials); err != nil {
			return err
		}
		names := b.unreported(credentials)
		if len(names) > maxNamed {
			names = append(names[:maxNamed-1], fmt.Sprintf("and %d more", len(names)-maxNamed+1))
		}
		if len(names) > 0 {
			_, _ = fmt.Fprintf(log, "left out of the image, as credentials that git does not track: %s. To include a file, add the line !FILE to .dockerignore\n", strings.Join(names, ", "))
		}
	}
	r.logExcludedKeys(ctx, log)
	return nil
}

// unreported returns the names of the credentials that no earlier call has returned.
func (b *Builder) unreported(credentials []file) (names []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.reported == nil {
		b.reported = map[string]bool{}
	}
	for _, f := range credentials {
		if !b.reported[f.path] {
			b.reported[f.path] = true
			names = append(names, f.name)
		}
	}
	return names
}

// checkSources returns an error if the Dockerfile names a credential that is left out. The devcontainer CLI reads the project's own
// directory, so its Dockerfile must not copy a credential in any way.
func (r Recipe) checkSources(c localContext, files, credentials []file) error {
	if len(credentials) == 0 {
		return nil
	}
	for _, source := range sourcesIn(r.dockerfileText(), r.arguments(), c.name) {
		for _, f := range credentials {
			// Accept a directory such as .docker if the build gets other files from it.
			others := func() bool {
				return !namesKey(source, f.name, f.name) && slices.ContainsFunc(files, func(other file) bool {
					return !other.info.IsDir() && strings.HasPrefix(other.name, f.key+"/") && takes(source, "/"+other.name)
				})
			}
			if r.DevContainer != "" && takes(source, "/"+f.name) || namesKey(source, f.key, f.name) && !others() {
				return fmt.Errorf("the Dockerfile reads %s, which may hold credentials, and git does not track it. Everybody who can pull the image could read it. "+
					"To push it in the image anyway, add this line to %s:\n!%s\nTo build without it, add the line without the exclamation mark", f.name, c.ignoreFile(), literalPattern.Replace(f.name))
			}
		}
	}
	return nil
}

// literalPattern escapes the wildcards in a path. It uses character classes, because a backslash is a separator on Windows.
var literalPattern = strings.NewReplacer("[", "[[]", "*", "[*]", "?", "[?]")

// sourcesIn returns the patterns of the files that a Dockerfile copies or mounts from a context. from is empty for the main context.
func sourcesIn(text string, args map[string]string, from string) (all []string) {
	values := map[string]string{}
	for _, words := range dockerfile.Split(text) {
		var sources []string
		switch in := instructionOf(words); {
		case in.name == "ARG":
			declareArgs(words[1:], args, values)
		case in.name == "ENV":
			declareArgs(words[1:], nil, values)
		case copies(in) && cmp.Or(in.flag("from")...) == from:
			sources = in.args[:len(in.args)-1]
		case in.name == "RUN":
			for _, mount := range in.flag("mount") {
				if options := mountOptions(mount); options["type"] == "bind" && options["from"] == from {
					sources = append(sources, cmp.Or(options["source"], options["src"], "."))
				}
			}
		}
		for _, source := range sources {
			all = append(all, cmp.Or(expandArgs(source, values), "."))
		}
	}
	return all
}
