package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/template"

	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/project/compose"
)

// variableCommit is the variable that passes the pull request's commit to the compose file.
const variableCommit = "STEADING_COMMIT"

// readProject fetches the pull request, and reads the compose file that applies to it. It also returns how the preview will differ from the
// pull request. Those differences are valid even if it returns an error.
func (o *Options) readProject(ctx context.Context, state forge.State, log *tail) (*project.Project, differences, error) {
	confined := o.ComposeFromPullRequest && !state.Fork
	origin := cmp.Or(o.Branch, "the default branch")
	if confined {
		origin = "the pull request"
	}
	terminal.Sayf(log, "Fetching commit %.7s, and the compose file of %s", state.Head, origin)
	c, err := fetch(ctx, log, o.scratch, path.Base(o.Job.Repository), o.Job.Remote(), o.Branch, state.Head)
	if err != nil {
		return nil, differences{}, err
	}
	source := o.Source
	source.Checkout = &compose.Checkout{Root: c.dir, Variables: o.variables(state.Head), Confined: confined}
	read := c.readTrusted
	if confined {
		read = c.readOwn
	}
	d := differences{fork: state.Fork, confined: confined}
	p, err := read(ctx, source, state.Head, &d)
	if _, unset := errors.AsType[*template.MissingRequiredError](err); unset {
		err = fmt.Errorf("%w: %s", err, strings.ReplaceAll(d.variableRemedy(), "`", ""))
	}
	if err != nil {
		return nil, d, errors.New(c.relative(err.Error()))
	}
	d.variables = p.Compose.UnsetVariables()
	for name, value := range p.Compose.Environment {
		log.maskIfSecret(name, value)
	}
	for _, section := range d.sections() {
		for _, line := range section.lines {
			terminal.Sayf(log, "%s: %s", section.label, terminal.Plain(line))
		}
	}
	return p, d, nil
}

// variables returns the variables to pass to the compose file: STEADING_COMMIT, and the CI job's variables that --pass-env names.
func (o *Options) variables(commit string) map[string]string {
	all := map[string]string{}
	for _, name := range o.PassEnv {
		if value, ok := os.LookupEnv(name); ok {
			all[name] = value
		}
	}
	all[variableCommit] = commit
	return all
}

// readOwn checks out a commit, and reads that commit's own compose file.
func (c checkout) readOwn(ctx context.Context, source compose.Source, commit string, d *differences) (*project.Project, error) {
	checkouts, missing, err := c.switchTo(ctx, commit)
	if err != nil {
		return nil, err
	}
	d.submodules = missing
	if err := c.complete(ctx, checkouts, d); err != nil {
		return nil, err
	}
	return c.load(ctx, source, "the pull request")
}

// readTrusted checks out the trusted branch, and reads its compose file with everything that the file includes. It then checks out the
// commit in the same directory, so that build contexts and mounts refer to the commit's files.
func (c checkout) readTrusted(ctx context.Context, source compose.Source, commit string, d *differences) (*project.Project, error) {
	_, missing, err := c.switchTo(ctx, trustedRef)
	if err != nil {
		return nil, err
	}
	d.submodules = missing // Record the missing submodules now: they may explain why c.load fails.
	p, err := c.load(ctx, source, "the trusted branch")
	if err != nil {
		return nil, err
	}
	definition := slices.Concat(p.Compose.DefinitionFiles(), c.defaultFiles(source))
	before, err := c.save(definition)
	if err != nil {
		return nil, err
	}
	named, err := c.save(p.Compose.NamedFiles())
	if err != nil {
		return nil, err
	}
	checkouts, missing, err := c.switchTo(ctx, commit)
	if err != nil {
		return nil, err
	}
	d.submodules = missing
	after, err := c.save(definition)
	if err != nil {
		return nil, err
	}
	d.compose = before.changedIn(after)
	if err := c.restore(named); err != nil {
		return nil, err
	}
	if err := c.complete(ctx, checkouts, d); err != nil {
		return nil, err
	}
	p.Compose.ClassifyBinds(ctx)
	return p, nil
}

// complete removes the symlinks that point outside the working tree, and fetches the tree's LFS files.
func (c checkout) complete(ctx context.Context, checkouts []checkout, d *differences) (err error) {
	d.links, err = c.removeEscapes()
	if err != nil {
		return err
	}
	missing, err := fetchLFS(ctx, checkouts)
	for _, line := range missing {
		d.lfs = append(d.lfs, c.relative(line))
	}
	return err
}

// load reads the compose files of the working tree. It does not search parent directories, because other jobs can write to them.
func (c checkout) load(ctx context.Context, source compose.Source, origin string) (*project.Project, error) {
	given := source.Files
	source.Files = nil
	for _, name := range given {
		found := c.first([]string{name})
		if !filepath.IsLocal(name) || len(found) == 0 {
			return nil, fmt.Errorf("%s has no %s: add the file there, and specify its path relative to the repository root", origin, name)
		}
		source.Files = append(source.Files, found...)
	}
	if len(given) == 0 {
		source.Files = c.first(cli.DefaultFileNames)
		if len(source.Files) == 0 {
			return nil, fmt.Errorf("%s has no compose.yaml in the repository root: add the file, or specify another file with --file", origin)
		}
		source.Files = append(source.Files, c.first(cli.DefaultOverrideFileNames)...)
	}
	loaded, err := compose.Load(ctx, source)
	if err != nil {
		return nil, err
	}
	p := &project.Project{Name: loaded.Name, Folder: loaded.WorkingDir, Compose: loaded}
	for _, file := range loaded.ComposeFiles {
		p.Files = append(p.Files, c.relative(file))
	}
	return p, nil
}

// defaultFiles returns the paths of the default compose files and of .env, which would be read if they existed. They are needed to detect
// that a pull request adds such a file. It returns nil if the files were named explicitly.
func (c checkout) defaultFiles(source compose.Source) (all []string) {
	if len(source.Files) > 0 {
		return nil
	}
	for _, name := range slices.Concat(cli.DefaultFileNames, cli.DefaultOverrideFileNames, []string{".env"}) {
		all = append(all, filepath.Join(c.dir, name))
	}
	return all
}

// first returns the path of the first of the named files that exists in the checkout, or nil.
func (c checkout) first(names []string) []string {
	for _, name := range names {
		file := filepath.Join(c.dir, name)
		if _, err := os.Stat(file); err == nil {
			return []string{file}
		}
	}
	return nil
}
