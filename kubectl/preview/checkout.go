package preview

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/kubectl/forge"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// trustedRef names the trusted branch in the checkout.
const trustedRef = "refs/trusted"

// readProject reads the compose file, with all that it includes, while the checkout has the trusted branch. Then the same folder gets the
// pull request's files, so the paths of contexts and mounts lead to those.
func (o *Options) readProject(ctx context.Context, commit string, log *tail) (*project.Project, error) {
	terminal.Sayf(log, "Fetching commit %.7s, and the compose file of %s", commit, cmp.Or(o.Branch, "the default branch"))
	c, err := fetch(ctx, o.scratch, path.Base(o.Job.Repository), o.Job.Remote(), o.Branch, commit)
	if err != nil {
		return nil, err
	}
	p, err := c.readTrusted(ctx, o.Source)
	if err != nil {
		return nil, err
	}
	for name, value := range p.Compose.Environment {
		log.maskIfSecret(name, value)
	}
	removed, err := c.switchTo(ctx, commit, p.Compose.NamedFiles())
	if err != nil {
		return nil, err
	}
	for _, link := range removed {
		terminal.Sayf(log, "left out: %s, a link that leads out of the repository", link)
	}
	p.Compose.SortBinds(ctx)
	return p, nil
}

// A checkout is the folder of a working tree.
type checkout string

// fetch gets the trusted branch and a commit, and checks the first out.
func fetch(ctx context.Context, scratch, name string, from forge.Remote, branch, commit string) (checkout, error) {
	dir, err := os.MkdirTemp(scratch, "")
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return "", err
	}
	// A compose file without a name takes its folder's.
	c := checkout(filepath.Join(dir, "tree", name))
	if err := c.create(ctx, filepath.Join(dir, "git"), commit); err != nil {
		return "", err
	}
	trusted := "HEAD"
	if branch != "" {
		trusted = "refs/heads/" + branch
	}
	// The token is in no argument and no file. This command alone reads the job's settings of git, for a proxy or a CA.
	login := append(furtherSetting("http."+from.URL+".extraHeader", from.Header), "GIT_TERMINAL_PROMPT=0")
	err = c.git(ctx, login, "fetch", "--quiet", "--depth=1", "--no-tags", "--no-recurse-submodules", "--", from.URL, trusted+":"+trustedRef, commit)
	if err != nil {
		return "", err
	}
	return c, c.git(ctx, withoutSettings, "checkout", "--quiet", "--detach", trustedRef)
}

// furtherSetting returns the variables that add a setting of git to those in the job's variables, where a pool names its CA.
func furtherSetting(key, value string) []string {
	n, _ := strconv.Atoi(os.Getenv("GIT_CONFIG_COUNT")) // Without it there are none.
	return []string{fmt.Sprintf("GIT_CONFIG_COUNT=%d", n+1), fmt.Sprintf("GIT_CONFIG_KEY_%d=%s", n, key), fmt.Sprintf("GIT_CONFIG_VALUE_%d=%s", n, value)}
}

// withoutSettings keeps a pull request's .gitattributes from starting the job's filters.
var withoutSettings = []string{"GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_CONFIG_COUNT=0"}

// create puts git's own files beside the tree. They differ in each job, and would change every image that copies the whole tree.
func (c checkout) create(ctx context.Context, gitDir, commit string) error {
	if err := os.MkdirAll(string(c), 0o700); err != nil {
		return err
	}
	format := "sha1"
	if len(commit) == 2*sha256.Size {
		format = "sha256"
	}
	if err := c.git(ctx, withoutSettings, "init", "--quiet", "--template=", "--object-format="+format); err != nil {
		return err
	}
	pointer := filepath.Join(string(c), ".git")
	if err := os.Rename(pointer, gitDir); err != nil {
		return err
	}
	return os.WriteFile(pointer, []byte("gitdir: ../../git\n"), 0o600)
}

// switchTo checks a commit out, except for some files, and returns the links that it has removed.
func (c checkout) switchTo(ctx context.Context, commit string, trusted []string) (removed []string, _ error) {
	trusted = slices.DeleteFunc(slices.Clone(trusted), func(name string) bool {
		resolved, err := filepath.EvalSymlinks(filepath.Dir(name))
		_, absent := os.Lstat(name)
		return err != nil || absent != nil || resolved != filepath.Dir(name) || !strings.HasPrefix(name, string(c)+string(filepath.Separator))
	})
	if err := c.git(ctx, withoutSettings, "checkout", "--quiet", "--force", "--detach", commit); err != nil {
		return nil, err
	}
	if len(trusted) > 0 {
		if err := c.git(ctx, withoutSettings, append([]string{"--literal-pathspecs", "checkout", "--quiet", trustedRef, "--"}, trusted...)...); err != nil {
			return nil, err
		}
	}
	return c.removeEscapes()
}

// removeEscapes removes each link that leads out of the tree. Whatever then follows a path in it stays in it.
func (c checkout) removeEscapes() (removed []string, _ error) {
	root, err := os.OpenRoot(string(c))
	if err != nil {
		return nil, err
	}
	defer root.Close() //nolint:errcheck // It holds no data.
	err = filepath.WalkDir(string(c), func(at string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Type() != fs.ModeSymlink {
			return err
		}
		name := at[len(c)+1:]
		if _, err := root.Stat(name); err == nil || errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		removed = append(removed, filepath.ToSlash(name))
		return root.Remove(name)
	})
	return removed, err
}

func (c checkout) git(ctx context.Context, variables []string, args ...string) error {
	cmd := exec.CommandContext(ctx, "git", args...) //nolint:gosec // No argument is the pull request's, but for its commit's checked ID.
	cmd.Dir = string(c)
	cmd.Env = append(os.Environ(), variables...)
	out, err := cmd.CombinedOutput()
	switch {
	case errors.Is(err, exec.ErrNotFound):
		return errors.New("git is not on the job's PATH: run the job in an image that has git 2.32 or later")
	case err != nil:
		return fmt.Errorf("cannot get the repository's files (git: %s)", cmp.Or(strings.TrimSpace(string(out)), err.Error()))
	default:
		return nil
	}
}
