package preview

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
)

var errUnlisted = errors.New("the trusted branch does not list this submodule, so it is fetched only after the merge")

// addSubmodules checks out the submodules of a revision. Only their commits are taken from that revision. Their URLs come from the trusted
// revision, so a pull request cannot direct the job's token to another repository.
func (c checkout) addSubmodules(ctx context.Context, revision string) (all []checkout, missing []string, _ error) {
	commits, err := c.gitlinks(ctx, revision)
	if err != nil || len(commits) == 0 {
		return nil, nil, err
	}
	listed, err := c.trustedSubmodules(ctx)
	if err != nil {
		return nil, nil, err
	}
	for _, path := range slices.Sorted(maps.Keys(commits)) {
		added, missingBelow, err := c.addSubmodule(ctx, path, commits[path], listed[path])
		if err != nil {
			missing = append(missing, path+": "+err.Error())
			continue
		}
		all = append(all, added...)
		for _, line := range missingBelow {
			missing = append(missing, path+"/"+line)
		}
	}
	return all, missing, ctx.Err()
}

// A submodule is the URL and commit of a submodule in the trusted revision.
type submodule struct{ url, commit string }

// addSubmodule checks out one submodule. If that fails, it leaves an empty directory.
func (c checkout) addSubmodule(ctx context.Context, path, commit string, trusted submodule) ([]checkout, []string, error) {
	if trusted.url == "" {
		return nil, nil, errUnlisted
	}
	remote, err := c.remote.Submodule(trusted.url)
	if err != nil {
		return nil, nil, err
	}
	sub := checkout{
		dir: filepath.Join(c.dir, path), gitDir: filepath.Join(c.gitDir, "modules", fmt.Sprintf("%.8x", sha256.Sum256([]byte(path)))),
		remote: remote, trusted: trusted.commit, log: c.log,
	}
	// Check for symlinks: on a case-insensitive file system, a symlink can replace a directory on this path.
	if !filepath.IsLocal(path) || !isPlain(sub.dir) {
		return nil, nil, errors.New("the submodule's path is not a directory in the repository")
	}
	all, missing, err := sub.switchTo(ctx, commit)
	if err != nil {
		return nil, nil, errors.Join(err, sub.empty())
	}
	return all, missing, nil
}

// gitlinks returns the commit of each submodule of a revision, by path.
func (c checkout) gitlinks(ctx context.Context, revision string) (map[string]string, error) {
	entries, err := c.git(ctx, noGitConfig, "ls-tree", "-r", "-z", revision)
	commits := map[string]string{}
	for _, entry := range entries {
		if rest, ok := strings.CutPrefix(entry, "160000 commit "); ok {
			commit, path, _ := strings.Cut(rest, "\t")
			commits[path] = commit
		}
	}
	return commits, err
}

// trustedSubmodules returns the submodules of the trusted revision, by path.
func (c checkout) trustedSubmodules(ctx context.Context) (map[string]submodule, error) {
	if err := c.ensure(ctx, c.trusted); err != nil {
		return nil, err
	}
	commits, err := c.gitlinks(ctx, c.trusted)
	if err != nil {
		return nil, err
	}
	// Ignore the error: it means that the revision has no valid .gitmodules, so no submodules are listed.
	entries, _ := c.git(ctx, noGitConfig, "config", "--no-includes", "-z", "--list", "--blob", c.trusted+":.gitmodules")
	settings := map[string]string{}
	for _, entry := range entries {
		key, value, _ := strings.Cut(entry, "\n")
		settings[key] = value
	}
	listed := map[string]submodule{}
	for key, path := range settings {
		if section, ok := strings.CutSuffix(key, ".path"); ok && commits[path] != "" {
			listed[path] = submodule{url: settings[section+".url"], commit: commits[path]}
		}
	}
	return listed, nil
}
