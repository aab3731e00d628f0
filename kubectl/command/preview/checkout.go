package preview

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/internal/client/forge"
)

// trustedRef is the local ref for the trusted branch in the checkout.
const trustedRef = "refs/trusted"

// A checkout is the working tree of the repository, or of one of its submodules.
type checkout struct {
	// dir is the working tree. gitDir is the git directory, which is outside dir. Its files differ in each CI job, and would otherwise
	// change every image that copies the whole tree.
	dir, gitDir string
	remote      forge.Remote
	// trusted is the revision that determines which submodules may be fetched. For a submodule's checkout, it is the commit that the
	// trusted branch references.
	trusted string
	log     io.Writer
}

// fetch fetches the trusted branch and a commit into a new checkout, but checks out neither.
func fetch(ctx context.Context, log io.Writer, scratch, name string, from forge.Remote, branch, commit string) (checkout, error) {
	dir, err := os.MkdirTemp(scratch, "")
	if err == nil {
		dir, err = filepath.EvalSymlinks(dir)
	}
	if err != nil {
		return checkout{}, err
	}
	// Name the working tree's directory explicitly, because compose uses it as the default project name.
	c := checkout{dir: filepath.Join(dir, "tree", name), gitDir: filepath.Join(dir, "git"), remote: from, trusted: trustedRef, log: log}
	if err := c.create(ctx, commit); err != nil {
		return checkout{}, err
	}
	trusted := "HEAD"
	if branch != "" {
		trusted = "refs/heads/" + branch
	}
	return c, c.download(ctx, trusted+":"+trustedRef, commit)
}

// create initializes an empty working tree, and the repository if it does not exist. The length of the commit ID determines the hash
// algorithm.
func (c checkout) create(ctx context.Context, commit string) error {
	if err := errors.Join(c.empty(), os.MkdirAll(filepath.Dir(c.gitDir), 0o700)); err != nil {
		return err
	}
	pointer := filepath.Join(c.dir, ".git")
	if _, err := os.Stat(c.gitDir); err != nil {
		format := "sha1"
		if len(commit) == 2*sha256.Size {
			format = "sha256"
		}
		if _, err := c.git(ctx, noGitConfig, "init", "--quiet", "--template=", "--object-format="+format); err != nil {
			return err
		}
		if err := os.Rename(pointer, c.gitDir); err != nil {
			return err
		}
	}
	relative, err := filepath.Rel(c.dir, c.gitDir)
	if err != nil {
		return err
	}
	return os.WriteFile(pointer, []byte("gitdir: "+filepath.ToSlash(relative)+"\n"), 0o600)
}

// empty replaces the working tree with an empty folder.
func (c checkout) empty() error {
	return errors.Join(os.RemoveAll(c.dir), os.MkdirAll(c.dir, 0o755)) //nolint:gosec // Images get this mode. The parent is private.
}

// download fetches revisions from the forge. It passes the token in environment variables, so that the token appears in no argument and no
// file. This is the only git command that reads the CI job's git configuration, which may set a proxy or a CA.
func (c checkout) download(ctx context.Context, revisions ...string) error {
	login := append(appendGitConfig("http."+c.remote.URL()+".extraHeader", "Authorization: "+c.remote.Authorization()), "GIT_TERMINAL_PROMPT=0")
	args := []string{"fetch", "--quiet", "--depth=1", "--no-tags", "--no-recurse-submodules", "--", c.remote.URL()}
	return retryIfRateLimited(ctx, c.log, func() error {
		_, err := c.git(ctx, append(login, "LC_ALL=C"), append(args, revisions...)...)
		return err
	})
}

// ensure fetches a revision unless the repository already contains it.
func (c checkout) ensure(ctx context.Context, revision string) error {
	if _, err := c.git(ctx, noGitConfig, "cat-file", "-e", revision+"^{commit}"); err == nil {
		return nil
	}
	return c.download(ctx, revision)
}

// appendGitConfig returns the environment variables that add one git setting to the CI job's GIT_CONFIG_* variables. It appends instead of
// replacing, because a runner pool sets its CA in those variables.
func appendGitConfig(key, value string) []string {
	n, _ := strconv.Atoi(os.Getenv("GIT_CONFIG_COUNT")) // Ignore the error: unset means zero settings.
	return []string{fmt.Sprintf("GIT_CONFIG_COUNT=%d", n+1), fmt.Sprintf("GIT_CONFIG_KEY_%d=%s", n, key), fmt.Sprintf("GIT_CONFIG_VALUE_%d=%s", n, value)}
}

// noGitConfig disables the job's git configuration, so that a pull request's .gitattributes cannot run the job's filters.
var noGitConfig = []string{"GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=" + os.DevNull, "GIT_CONFIG_COUNT=0"}

// switchTo replaces the working tree with a revision and its submodules. It returns this checkout and those of the submodules, and a
// line for each submodule that is missing.
func (c checkout) switchTo(ctx context.Context, revision string) (all []checkout, missing []string, _ error) {
	if err := c.create(ctx, revision); err != nil {
		return nil, nil, err
	}
	if err := c.ensure(ctx, revision); err != nil {
		return nil, nil, err
	}
	if _, err := c.git(ctx, noGitConfig, "checkout", "--quiet", "--force", "--detach", revision); err != nil {
		return nil, nil, err
	}
	submodules, missing, err := c.addSubmodules(ctx, revision)
	return append([]checkout{c}, submodules...), missing, err
}

// removeEscapes removes each symlink that points outside the working tree, so that no path in the tree can resolve to a file outside it.
func (c checkout) removeEscapes() (removed []string, _ error) {
	root, err := os.OpenRoot(c.dir)
	if err != nil {
		return nil, err
	}
	defer root.Close() //nolint:errcheck // An os.Root has no data to flush.
	err = filepath.WalkDir(c.dir, func(at string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Type() != fs.ModeSymlink {
			return err
		}
		name := at[len(c.dir)+1:]
		if _, err := root.Stat(name); err == nil || errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		removed = append(removed, filepath.ToSlash(name))
		return root.Remove(name)
	})
	return removed, err
}

// relative removes the job's temporary directory from the paths in a text, so that they are relative to the repository.
func (c checkout) relative(text string) string {
	return strings.ReplaceAll(text, c.dir+string(filepath.Separator), "")
}

// git runs a git command, and returns the NUL-terminated records of its output.
func (c checkout) git(ctx context.Context, variables []string, args ...string) ([]string, error) {
	cmd := exec.CommandContext(ctx, "git", args...) //nolint:gosec // The only arguments from the pull request are validated commit IDs.
	var stderr bytes.Buffer
	cmd.Dir = c.dir
	cmd.Env = append(os.Environ(), variables...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	switch {
	case errors.Is(err, exec.ErrNotFound):
		return nil, errors.New("git is not on the job's PATH: run the job in an image that has git 2.32 or later")
	case err != nil:
		return nil, fmt.Errorf("cannot get the repository's files (git: %s)", cmp.Or(strings.TrimSpace(stderr.String()), err.Error()))
	default:
		return strings.FieldsFunc(string(out), func(r rune) bool { return r == 0 }), nil
	}
}
