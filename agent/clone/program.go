package clone

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/go-git/go-git/v5/plumbing/filemode"
)

// findGit returns the path of the image's git, or "" if there is none or it does not support the URL's protocol.
func findGit(ctx context.Context, a repoURL) string {
	git, err := exec.LookPath("git")
	if err != nil {
		return ""
	}
	out, _ := exec.CommandContext(ctx, git, "version").Output() //nolint:gosec // The image's git.
	var major, minor int
	_, _ = fmt.Sscanf(string(out), "git version %d.%d", &major, &minor)
	version := major*1000 + minor
	out, _ = exec.CommandContext(ctx, git, "--exec-path").Output() //nolint:gosec // The image's git.
	_, noHTTP := os.Stat(filepath.Join(strings.TrimSpace(string(out)), "git-remote-"+a.scheme))
	// Require git 1.8 for merge-base --is-ancestor. SSH URLs require git 2.3, which added GIT_SSH_COMMAND.
	if a.bySSH() && version >= 2003 || noHTTP == nil && version >= 1008 {
		return git
	}
	return ""
}

// A gitCLITree is a workTree that runs the image's git binary.
type gitCLITree struct {
	clone
	dir      string
	settings settings
	// fresh is true right after cloning, while HEAD still matches the server's.
	fresh bool
}

// unsafeVariables matches the runtime's environment variables that would point git to another repository, make it prompt, or make it print the
// password.
var unsafeVariables = regexp.MustCompile(`^(GIT_(DIR|WORK_TREE|INDEX_FILE|ASKPASS|CURL_VERBOSE|TRACE\w*)|SSH_ASKPASS)=`)

func (p *gitCLITree) command(ctx context.Context, args ...string) *exec.Cmd {
	// The empty credential.helper prevents other helpers from storing the password. The pack settings limit git's memory use, which
	// otherwise grows with the node's core count.
	all := []string{"-c", "safe.directory=*", "-c", "gc.auto=0", "-c", "fetch.prune=false", "-c", "credential.helper=",
		"-c", "pack.threads=2", "-c", "core.deltaBaseCacheLimit=32m"}
	if _, err := exec.LookPath("git-lfs"); err != nil {
		all = append(all, "-c", "filter.lfs.process=", "-c", "filter.lfs.smudge=", "-c", "filter.lfs.clean=", "-c", "filter.lfs.required=false")
	}
	for _, s := range p.settings.pairs {
		all = append(all, "-c", s[0]+"="+s[1])
	}
	cmd := exec.CommandContext(ctx, p.git, append(all, args...)...) //nolint:gosec // User input follows "--" or cannot start with "-".
	cmd.Dir = p.dir
	// Set a committer for the reflog. Without one, old versions of git fail if the user has no entry in /etc/passwd.
	cmd.Env = append(slices.DeleteFunc(os.Environ(), unsafeVariables.MatchString), "LC_ALL=C", "GIT_TERMINAL_PROMPT=0", "GIT_LFS_SKIP_SMUDGE=1",
		"GIT_ALLOW_PROTOCOL=https:http:ssh:git", "GIT_COMMITTER_NAME=Steading", "GIT_COMMITTER_EMAIL=steading@localhost")
	if p.bySSH() {
		cmd.Env = append(cmd.Env, "GIT_SSH_COMMAND="+p.agent+" ssh", "GIT_SSH_VARIANT=ssh")
	}
	if p.settings.authorities != "" {
		cmd.Env = append(cmd.Env, "GIT_SSL_CAINFO="+p.settings.authorities)
	}
	// Cancel with SIGTERM, so that git removes its lock files.
	cmd.Cancel, cmd.WaitDelay = func() error { return cmd.Process.Signal(syscall.SIGTERM) }, 5*time.Second
	return cmd
}

// run runs git, logs its stderr, and returns its stdout.
func (p *gitCLITree) run(ctx context.Context, args ...string) (string, error) {
	cmd, said := p.command(ctx, args...), &progress{log: p.log, password: p.secret.read(keyPassword)}
	cmd.Stderr = said
	out, err := cmd.Output()
	if err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return "", cmp.Or(ctx.Err(), said.failure(err))
	}
	return string(out), nil
}

func (p *gitCLITree) do(ctx context.Context, args ...string) error {
	_, err := p.run(ctx, args...)
	return err
}

// query runs a git query and returns its trimmed output, or "" if the command fails.
func (p *gitCLITree) query(ctx context.Context, args ...string) string {
	out, err := p.command(ctx, args...).Output()
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(out))
}

func (p *gitCLITree) in(dir string) *gitCLITree {
	return &gitCLITree{clone: p.clone, dir: dir, settings: p.settings}
}

func (p *gitCLITree) create(ctx context.Context) error {
	p.fresh = true
	return p.in(filepath.Dir(p.dir)).do(ctx, "clone", "--progress", "--no-checkout", "--origin=origin", "--", p.text, p.dir)
}

// fetch fetches from the claim's URL, because the clone's own remote may have been changed.
func (p *gitCLITree) fetch(ctx context.Context, refspecs ...string) error {
	err := p.do(ctx, append([]string{"fetch", "--progress", "--no-recurse-submodules", "--", p.text}, refspecs...)...)
	if err != nil {
		// Treat an empty repository as success: git fetch fails without a message if the server has no refs at all.
		if refs, listErr := p.command(ctx, "ls-remote", "--", p.text).Output(); listErr == nil && len(refs) == 0 {
			return nil
		}
	}
	return err
}

func (p *gitCLITree) fetchCommit(ctx context.Context, hash string) error {
	err := p.fetch(ctx, "+"+hash+":"+fetchedCommit)
	if err != nil && (strings.Contains(err.Error(), "unadvertised") || strings.Contains(err.Error(), "remote ref")) {
		return errNotByHash
	}
	return err
}

var headLine = regexp.MustCompile(`(?m)^ref: refs/heads/(\S+)\tHEAD$`)

func (p *gitCLITree) defaultBranch(ctx context.Context) (string, error) {
	if !p.fresh {
		if m := headLine.FindStringSubmatch(p.query(ctx, "ls-remote", "--symref", "--", p.text, "HEAD")); m != nil {
			return m[1], nil
		}
		if known := p.query(ctx, "symbolic-ref", remotes+"HEAD"); known != "" { // git before 2.8 has no ls-remote --symref.
			return strings.TrimPrefix(known, remotes), nil
		}
	}
	return strings.TrimPrefix(p.query(ctx, "symbolic-ref", "HEAD"), heads), nil
}

func (p *gitCLITree) commit(ctx context.Context, revision string) string {
	return p.query(ctx, "rev-parse", "--verify", "--quiet", revision+"^{commit}")
}

func (p *gitCLITree) hasBranches(ctx context.Context) bool {
	return p.query(ctx, "for-each-ref", "--count=1", remotes) != ""
}

func (p *gitCLITree) contains(ctx context.Context, tip, commit string) bool {
	return p.command(ctx, "merge-base", "--is-ancestor", commit, tip).Run() == nil
}

func (p *gitCLITree) onBranch(ctx context.Context) bool {
	return p.query(ctx, "symbolic-ref", "HEAD") != ""
}

func (p *gitCLITree) changedFile(ctx context.Context) (string, error) {
	out, err := p.run(ctx, "status", "--porcelain", "-z", "--untracked-files=normal", "--ignore-submodules=none")
	first, _, _ := strings.Cut(out, "\x00")
	return first[min(3, len(first)):], err
}

func (p *gitCLITree) checkOut(ctx context.Context, from string, to target) error {
	if to.commit == "" {
		return p.do(ctx, "symbolic-ref", "HEAD", heads+to.branch)
	}
	args := []string{"-c", "core.hooksPath=/dev/null", "-c", "submodule.recurse=false", "checkout", "--quiet", "--no-overwrite-ignore"}
	if p.fresh && from == "" {
		args = append(args, "--force")
	}
	if to.branch != "" {
		args = append(args, "-B", to.branch)
	}
	return p.do(ctx, append(args, to.commit+"^0", "--")...)
}

func (p *gitCLITree) files(ctx context.Context) ([]file, error) {
	out, err := p.run(ctx, "ls-files", "--stage", "-z")
	var files []file
	for entry := range strings.SplitSeq(out, "\x00") {
		facts, name, _ := strings.Cut(entry, "\t")
		if f := strings.Fields(facts); len(f) == 3 {
			mode, _ := filemode.New(f[0])
			files = append(files, file{path: name, hash: f[1], mode: mode})
		}
	}
	return files, err
}

func (p *gitCLITree) config() string { return "--file=" + filepath.Join(p.dir, ".git", "config") }

func (p *gitCLITree) get(ctx context.Context, key string) string {
	return p.query(ctx, "config", p.config(), "--get", key)
}

func (p *gitCLITree) set(ctx context.Context, key, value string) error {
	switch {
	case value != "":
		return p.do(ctx, "config", p.config(), "--replace-all", key, value)
	case p.get(ctx, key) != "":
		return p.do(ctx, "config", p.config(), "--unset-all", key)
	default:
		return nil
	}
}

func (p *gitCLITree) forgetSize(ctx context.Context, f file) error {
	return p.do(ctx, "update-index", "--cacheinfo", fmt.Sprintf("%o,%s,%s", uint32(f.mode), f.hash, f.path))
}
