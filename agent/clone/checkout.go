package clone

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// A target is a commit to check out, on a branch or detached.
type target struct {
	commit plumbing.Hash
	branch string
}

// resolve a ref that was fetched. A local branch moves forward to the server's, and stays if it has commits of its own.
func resolve(repo *git.Repository, ref string) (target, error) {
	remote, err := repo.Reference(plumbing.NewRemoteReferenceName(origin, ref), true)
	if err != nil {
		commit, err := repo.ResolveRevision(plumbing.Revision(ref))
		if err != nil {
			return target{}, fmt.Errorf("the repository has no branch, tag or commit %q", ref)
		}
		return target{commit: *commit}, nil
	}
	if local, err := repo.Reference(plumbing.NewBranchReferenceName(ref), true); err == nil && !contains(repo, remote.Hash(), local.Hash()) {
		return target{commit: local.Hash(), branch: ref}, nil
	}
	return target{commit: remote.Hash(), branch: ref}, nil
}

// contains reports whether a commit is known to be in the history of tip.
func contains(repo *git.Repository, tip, commit plumbing.Hash) bool {
	newer, errNewer := repo.CommitObject(tip)
	older, errOlder := repo.CommitObject(commit)
	if errNewer != nil || errOlder != nil {
		return false
	}
	found, err := older.IsAncestor(newer)
	return err == nil && found
}

// leave returns the current commit, or an error if checking out the target would lose work. ours is the commit that the agent
// checked out last.
func leave(repo *git.Repository, ours plumbing.Hash, to target) (plumbing.Hash, error) {
	head, err := repo.Head()
	if err != nil {
		return plumbing.ZeroHash, err
	}
	at := head.Hash()
	if at == to.commit {
		return at, nil
	}
	tree, err := repo.Worktree()
	if err != nil {
		return at, err
	}
	status, err := tree.Status()
	switch {
	case err != nil:
		return at, err
	case !status.IsClean():
		return at, fmt.Errorf("it stays at %.12s instead of %.12s, since it has uncommitted changes; commit or stash them, then stop and start the environment", at, to.commit)
	case !head.Name().IsBranch() && at != ours && !contains(repo, to.commit, at):
		return at, fmt.Errorf("it stays at %.12s instead of %.12s, since that commit may be on no branch; switch to a branch, then stop and start the environment", at, to.commit)
	}
	return at, nil
}

// checkOut the target in a working tree that is at the commit from, or empty if that is zero.
func checkOut(repo *git.Repository, from plumbing.Hash, to target) error {
	// Without a list of files, go-git would also delete those that git ignores.
	var files []string
	if !from.IsZero() {
		var err error
		if files, err = changed(repo, from, to.commit); err != nil {
			return err
		}
	}
	if err := setHead(repo, to); err != nil || !from.IsZero() && len(files) == 0 {
		return err
	}
	tree, err := repo.Worktree()
	if err != nil {
		return err
	}
	return tree.Reset(&git.ResetOptions{Commit: to.commit, Mode: git.HardReset, Files: files})
}

// changed lists the files that differ between two commits.
func changed(repo *git.Repository, from, to plumbing.Hash) ([]string, error) {
	var trees [2]*object.Tree
	for i, hash := range []plumbing.Hash{from, to} {
		commit, err := repo.CommitObject(hash)
		if err != nil {
			return nil, err
		}
		if trees[i], err = commit.Tree(); err != nil {
			return nil, err
		}
	}
	changes, err := object.DiffTree(trees[0], trees[1])
	var files []string
	for _, c := range changes {
		files = append(files, cmp.Or(c.From.Name, c.To.Name))
	}
	return files, err
}

func setHead(repo *git.Repository, to target) error {
	if to.branch == "" {
		return repo.Storer.SetReference(plumbing.NewHashReference(plumbing.HEAD, to.commit))
	}
	name := plumbing.NewBranchReferenceName(to.branch)
	if err := repo.CreateBranch(&config.Branch{Name: to.branch, Remote: origin, Merge: name}); err != nil && !errors.Is(err, git.ErrBranchExists) {
		return err
	}
	if err := repo.Storer.SetReference(plumbing.NewHashReference(name, to.commit)); err != nil {
		return err
	}
	return repo.Storer.SetReference(plumbing.NewSymbolicReference(plumbing.HEAD, name))
}
