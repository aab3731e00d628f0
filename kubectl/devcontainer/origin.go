package devcontainer

import (
	"cmp"
	"context"
	"net/url"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
)

// An origin is where the working tree can be cloned from.
type origin struct {
	// root is the repository's directory, or else the workspace. url and ref are empty if there is no remote on another computer.
	root, url, ref string
	// unpushed is true if the working tree has changes that a clone would not have.
	unpushed bool
}

var (
	remoteURL = regexp.MustCompile(`^((https?|ssh)://|[^/:@]+@[^/:]+:)`)
	overSSH   = regexp.MustCompile(`^(ssh://|[^/:@]+@)`)
)

func originOf(ctx context.Context, workspace string) origin {
	git := func(args ...string) string {
		out, _ := exec.CommandContext(ctx, "git", append([]string{"-C", workspace}, args...)...).Output() //nolint:gosec // It only asks.
		return strings.TrimSpace(string(out))
	}
	o := origin{root: filepath.Join(workspace, git("rev-parse", "--show-cdup"))}
	branch := git("symbolic-ref", "--quiet", "--short", "HEAD")
	address := git("config", "--get", "remote."+cmp.Or(git("config", "--get", "branch."+branch+".remote"), "origin")+".url")
	if !remoteURL.MatchString(address) {
		return o
	}
	o.url = address
	if u, err := url.Parse(address); strings.HasPrefix(address, "http") {
		if err != nil {
			return origin{root: o.root}
		}
		u.User = nil // It may be a token.
		o.url = u.String()
	}
	o.ref = strings.TrimPrefix(git("config", "--get", "branch."+branch+".merge"), "refs/heads/")
	if branch == "" {
		o.ref = git("rev-parse", "HEAD")
	}
	o.unpushed = o.ref == "" || git("--no-optional-locks", "status", "--porcelain") != "" || git("rev-list", "-1", "HEAD", "--not", "--remotes") != ""
	return o
}

// folder returns the directory name that the platform uses for the clone.
func (o origin) folder() string {
	name := path.Base(o.url)
	return strings.TrimSuffix(name[strings.LastIndex(name, ":")+1:], ".git")
}
