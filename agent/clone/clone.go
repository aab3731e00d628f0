// Package clone keeps a runtime's repository in its home.
package clone

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
)

const (
	// section of the clone's git config that records the url, ref and commit last checked out.
	section = "steading"
	origin  = git.DefaultRemoteName
	// updateTimeout keeps a silent server from holding up the start of a runtime that has its code.
	updateTimeout = 5 * time.Minute
)

// A clone is a repository at a ref in a folder.
type clone struct {
	url, ref, folder string
	secret           secret
	// helper is the command that gives git the credential.
	helper string
}

// A KeptError says why a folder was left as it is. The runtime starts all the same.
type KeptError struct{ error }

// Ensure clones a repository into a folder, or checks out a changed ref there. agent is the path of this program.
func Ensure(ctx context.Context, agent, url, ref, folder string) error {
	return clone{url: url, ref: ref, folder: folder, secret: mounted, helper: agent + " credential"}.ensure(ctx)
}

// ensure clones the repository if its folder is missing, and otherwise checks out a ref that has changed.
func (c clone) ensure(ctx context.Context) error {
	if _, err := os.Lstat(c.folder); !errors.Is(err, fs.ErrNotExist) {
		if err := c.update(ctx); err != nil {
			return KeptError{fmt.Errorf("%s was not checked out in %s: %w", cmp.Or(c.ref, "the default branch"), c.folder, err)}
		}
		return nil
	}
	if err := c.create(ctx); err != nil {
		return fmt.Errorf("cannot clone %s: %w; check spec.repository and its Secret", c.url, err)
	}
	return nil
}

// create clones into a temporary folder, so that an interrupted clone is never mistaken for a user's work.
func (c clone) create(ctx context.Context) error {
	partial := filepath.Join(filepath.Dir(c.folder), ".steading-cloning")
	if err := os.RemoveAll(partial); err != nil {
		return err
	}
	repo, err := git.PlainInit(partial, false)
	if err != nil {
		return err
	}
	if _, err := repo.CreateRemote(&config.RemoteConfig{Name: origin, URLs: []string{c.url}}); err != nil {
		return err
	}
	to, err := c.fetch(ctx, repo)
	if err != nil {
		return err
	}
	if err := checkOut(repo, plumbing.ZeroHash, to); err != nil {
		return err
	}
	if err := c.record(repo, c.ref, to.commit.String()); err != nil {
		return err
	}
	return os.Rename(partial, c.folder)
}

func (c clone) update(ctx context.Context) error {
	repo, err := git.PlainOpen(c.folder)
	if err != nil {
		return fmt.Errorf("%w; move the folder away, then stop and start the environment", err)
	}
	cfg, err := repo.Config()
	if err != nil {
		return err
	}
	last := cfg.Raw.Section(section)
	if last.Option("url") != c.url {
		return fmt.Errorf("Steading did not clone it from %s; move the folder away, then stop and start the environment", c.url) //nolint:staticcheck // A name.
	}
	if last.Option("ref") == c.ref {
		if last.Option("ca") == c.caFile() {
			return nil
		}
		return c.record(repo, c.ref, last.Option("commit"))
	}
	ctx, cancel := context.WithTimeout(ctx, updateTimeout)
	defer cancel()
	to, err := c.fetch(ctx, repo)
	if err != nil {
		return err
	}
	from, err := leave(repo, plumbing.NewHash(last.Option("commit")), to)
	if err != nil {
		return err
	}
	if err := checkOut(repo, from, to); err != nil {
		return err
	}
	return c.record(repo, c.ref, to.commit.String())
}

// fetch all branches and tags, and find the ref.
func (c clone) fetch(ctx context.Context, repo *git.Repository) (target, error) {
	// Not the clone's own remote, which may lead elsewhere by now and must not get the credential.
	remote := git.NewRemote(repo.Storer, &config.RemoteConfig{Name: origin, URLs: []string{c.url}})
	auth, ca := c.secret.auth(), []byte(c.secret.read(keyCA))
	ref := c.ref
	if ref == "" {
		all, err := remote.ListContext(ctx, &git.ListOptions{Auth: auth, CABundle: ca})
		if err != nil {
			return target{}, err
		}
		for _, r := range all {
			if r.Name() == plumbing.HEAD {
				ref = r.Target().String()
			}
		}
	}
	ref = strings.TrimPrefix(ref, "refs/heads/")
	specs := []config.RefSpec{"+refs/heads/*:refs/remotes/origin/*"}
	if strings.HasPrefix(ref, "refs/") {
		specs = append(specs, config.RefSpec("+"+ref+":"+ref))
	}
	err := remote.FetchContext(ctx, &git.FetchOptions{RefSpecs: specs, Tags: git.AllTags, Auth: auth, CABundle: ca})
	if err != nil && !errors.Is(err, git.NoErrAlreadyUpToDate) {
		return target{}, err
	}
	if !plumbing.IsHash(ref) {
		return resolve(repo, ref)
	}
	// A full hash means the commit, even if a branch has that name. One from a fork is only in the refs of pull requests.
	commit := plumbing.NewHash(ref)
	if repo.Storer.HasEncodedObject(commit) != nil {
		specs = []config.RefSpec{"+refs/pull/*/head:refs/pull/*/head", "+refs/merge-requests/*/head:refs/merge-requests/*/head"}
		err := remote.FetchContext(ctx, &git.FetchOptions{RefSpecs: specs, Auth: auth, CABundle: ca})
		if err != nil && !errors.Is(err, git.NoErrAlreadyUpToDate) {
			return target{}, err
		}
	}
	if _, err := repo.CommitObject(commit); err != nil {
		return target{}, fmt.Errorf("the repository has no commit %s", ref)
	}
	return target{commit: commit}, nil
}

// record what was checked out, and tell git in the runtime how to reach the server.
func (c clone) record(repo *git.Repository, ref, commit string) error {
	cfg, err := repo.Config()
	if err != nil {
		return err
	}
	cfg.Raw.Section(section).SetOption("url", c.url).SetOption("ref", ref).SetOption("commit", commit).SetOption("ca", c.caFile())
	cfg.Raw.SetOption("credential", c.url, "helper", c.helper)
	cfg.Raw.Section("http").Subsection(c.url).RemoveOption("sslCAInfo")
	if ca := c.caFile(); ca != "" {
		cfg.Raw.SetOption("http", c.url, "sslCAInfo", ca)
	}
	return repo.SetConfig(cfg)
}

func (c clone) caFile() string {
	if c.secret.read(keyCA) == "" {
		return ""
	}
	return c.secret.file(keyCA)
}
