package clone

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"strings"
)

const (
	heads       = "refs/heads/"
	remotes     = "refs/remotes/origin/"
	allBranches = "+" + heads + "*:" + remotes + "*"
	allTags     = "+refs/tags/*:refs/tags/*"
	// fetchedCommit is the ref that stores a commit fetched by its hash.
	fetchedCommit = "refs/steading/commit"
)

var (
	fullHash = regexp.MustCompile(`^([0-9a-fA-F]{40}|[0-9a-fA-F]{64})$`)
	// plainRef matches refs that cannot be mistaken for an option or a refspec.
	plainRef = regexp.MustCompile(`^[^-+:*\s][^:*\s]*$`)
)

// A target is a commit to check out, on a branch or detached. An empty repository has a branch and no commit.
type target struct{ commit, branch string }

// resolve returns the commit and branch to check out for the ref. Branches and tags must have been fetched. A local branch is
// fast-forwarded to the server's branch, unless it has commits of its own.
func (c clone) resolve(ctx context.Context, tree workTree) (target, error) {
	ref := strings.TrimPrefix(c.ref, heads)
	switch {
	case ref == "" || ref == "HEAD":
		return resolveDefault(ctx, tree)
	case !plainRef.MatchString(ref):
		return target{}, advised("%q is not a valid branch, tag or commit name; correct spec.repository.ref", ref)
	case fullHash.MatchString(ref): // A full hash wins over a branch of that name.
		return resolveHash(ctx, tree, strings.ToLower(ref))
	case strings.HasPrefix(ref, "refs/"):
		if err := tree.fetch(ctx, "+"+ref+":"+ref); err != nil && !strings.Contains(strings.ToLower(err.Error()), "find remote ref") {
			return target{}, err
		}
	case !tree.hasBranches(ctx) && tree.commit(ctx, ref) == "":
		return target{branch: ref}, nil
	}
	if to := resolveBranch(ctx, tree, ref); to.commit != "" {
		return to, nil
	}
	if commit := tree.commit(ctx, ref); commit != "" {
		return target{commit: commit}, nil
	}
	return target{}, advised("the repository has no branch, tag or commit %q; correct spec.repository.ref", ref)
}

func resolveDefault(ctx context.Context, tree workTree) (target, error) {
	branch, err := tree.defaultBranch(ctx)
	if err != nil {
		return target{}, err
	}
	if !tree.hasBranches(ctx) {
		return target{branch: cmp.Or(branch, "main")}, nil
	}
	if to := resolveBranch(ctx, tree, branch); to.commit != "" {
		return to, nil
	}
	return target{}, advised("the repository has no default branch; set spec.repository.ref")
}

func resolveBranch(ctx context.Context, tree workTree, branch string) target {
	remote, local := tree.commit(ctx, remotes+branch), tree.commit(ctx, heads+branch)
	if remote != "" && local != "" && !tree.contains(ctx, remote, local) {
		return target{commit: local, branch: branch}
	}
	return target{commit: remote, branch: branch}
}

// resolveHash resolves a full commit hash. It also finds a fork's commit that is reachable only from a pull request ref.
func resolveHash(ctx context.Context, tree workTree, hash string) (target, error) {
	if tree.commit(ctx, hash) == "" {
		err := tree.fetchCommit(ctx, hash)
		if errors.Is(err, errNotByHash) {
			err = tree.fetch(ctx, "+refs/pull/*/head:refs/pull/*/head", "+refs/merge-requests/*/head:refs/merge-requests/*/head")
		}
		if err != nil && !strings.Contains(err.Error(), "not our ref") {
			return target{}, err
		}
	}
	if commit := tree.commit(ctx, hash); commit != "" {
		return target{commit: commit}, nil
	}
	return target{}, advised("the repository has no commit %s; correct spec.repository.ref", hash)
}

// checkSafeToLeave returns the current commit, or an error if checking out the target would lose work. The parameter `ours` is the commit
// that the agent checked out last.
func checkSafeToLeave(ctx context.Context, tree workTree, ours string, to target) (string, error) {
	at := tree.commit(ctx, "HEAD")
	if at == to.commit {
		return at, nil
	}
	if to.commit == "" {
		return at, advised("the repository has no branch %q; correct spec.repository.ref", to.branch)
	}
	switch changed, err := tree.changedFile(ctx); {
	case err != nil:
		return at, err
	case changed != "":
		return at, advised("the clone stays at %.12s instead of %.12s, since it has uncommitted changes, such as %s; commit or stash them, %s",
			cmp.Or(at, "no commit"), to.commit, changed, restart)
	case !tree.onBranch(ctx) && at != ours && !tree.contains(ctx, to.commit, at):
		return at, advised("the clone stays at %.12s instead of %.12s, since the current commit may not be on any branch; switch to a branch, %s",
			at, to.commit, restart)
	}
	return at, nil
}
