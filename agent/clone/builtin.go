package clone

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/config"
	"github.com/go-git/go-git/v5/plumbing/object"
)

const useGit = "use an image that has git"

// A goGitTree is a workTree that uses go-git.
type goGitTree struct {
	clone
	dir  string
	repo *git.Repository
}

func (b *goGitTree) open() (err error) {
	if b.repo == nil {
		b.repo, err = git.Open(newStore(b.dir), newFolder(b.dir))
	}
	if err != nil {
		return advised("go-git cannot open the clone (%w); %s", err, useGit)
	}
	return nil
}

func (b *goGitTree) create(ctx context.Context) error {
	if _, err := git.PlainInit(b.dir, false); err != nil {
		return err
	}
	if err := errors.Join(b.set(ctx, "remote.origin.url", b.text), b.set(ctx, "remote.origin.fetch", allBranches)); err != nil {
		return err
	}
	return b.fetch(ctx, allBranches, allTags)
}

func (b *goGitTree) object(revision string) *object.Commit {
	if b.open() != nil {
		return nil
	}
	hash := new(plumbing.NewHash(revision))
	if !plumbing.IsHash(revision) {
		var err error
		if hash, err = b.repo.ResolveRevision(plumbing.Revision(revision)); err != nil {
			return nil
		}
	}
	commit, _ := b.repo.CommitObject(*hash)
	return commit
}

func (b *goGitTree) commit(_ context.Context, revision string) string {
	if b.open() != nil {
		return ""
	}
	// Try the revision as a ref name first, because some branch names cannot be expressed in revision syntax.
	if ref, err := b.repo.Reference(plumbing.ReferenceName(revision), true); err == nil && !plumbing.IsHash(revision) {
		if commit := b.object(ref.Hash().String()); commit != nil {
			return commit.Hash.String()
		}
	}
	if commit := b.object(revision); commit != nil {
		return commit.Hash.String()
	}
	return ""
}

func (b *goGitTree) hasBranches(context.Context) (found bool) {
	if refs, err := newStore(b.dir).IterReferences(); err == nil {
		_ = refs.ForEach(func(r *plumbing.Reference) error {
			found = found || r.Name().IsRemote()
			return nil
		})
	}
	return found
}

func (b *goGitTree) contains(_ context.Context, tip, commit string) bool {
	newer, older := b.object(tip), b.object(commit)
	if newer == nil || older == nil {
		return false
	}
	found, err := older.IsAncestor(newer)
	return err == nil && found
}

func (b *goGitTree) onBranch(context.Context) bool {
	head, err := newStore(b.dir).Reference(plumbing.HEAD)
	return err == nil && head.Type() == plumbing.SymbolicReference
}

func (b *goGitTree) worktree() (*git.Worktree, error) {
	if _, err := os.Stat(filepath.Join(b.dir, ".git/info/sparse-checkout")); err == nil {
		return nil, advised("go-git cannot change a sparse checkout; %s", useGit)
	}
	if err := b.open(); err != nil {
		return nil, err
	}
	return b.repo.Worktree()
}

func (b *goGitTree) changedFile(context.Context) (string, error) {
	tree, err := b.worktree()
	if err != nil {
		return "", err
	}
	status, err := tree.Status()
	for _, name := range slices.Sorted(maps.Keys(status)) {
		if s := status[name]; s.Worktree != git.Unmodified || s.Staging != git.Unmodified {
			return name, nil
		}
	}
	return "", err
}

func (b *goGitTree) checkOut(_ context.Context, from string, to target) error {
	tree, err := b.worktree()
	if err != nil {
		return err
	}
	// Limit the reset to the changed files. Without a list of files, go-git would also delete the files that git ignores.
	files, err := b.changed(from, to.commit)
	if err != nil {
		return err
	}
	commit := plumbing.NewHash(to.commit)
	head := plumbing.NewHashReference(plumbing.HEAD, commit)
	if to.branch != "" {
		head = plumbing.NewSymbolicReference(plumbing.HEAD, plumbing.NewBranchReferenceName(to.branch))
	}
	if to.branch != "" && to.commit != "" {
		if err := b.repo.Storer.SetReference(plumbing.NewHashReference(head.Target(), commit)); err != nil {
			return err
		}
	}
	if err := b.repo.Storer.SetReference(head); err != nil || len(files) == 0 {
		return err
	}
	if inside, _ := os.ReadDir(b.dir); len(inside) == 1 && from == "" {
		files = nil // Only .git exists, so skip the slow file list.
	}
	return tree.Reset(&git.ResetOptions{Commit: commit, Mode: git.HardReset, Files: files})
}

// changed lists the files that differ between two commits. Either commit may be "".
func (b *goGitTree) changed(from, to string) ([]string, error) {
	var trees [2]*object.Tree
	for i, hash := range []string{from, to} {
		if hash == "" {
			continue
		}
		commit, err := b.repo.CommitObject(plumbing.NewHash(hash))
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

func (b *goGitTree) files(context.Context) ([]file, error) {
	index, err := newStore(b.dir).Index()
	if err != nil {
		return nil, advised("go-git cannot read the clone's index (%w); %s", err, useGit)
	}
	files := make([]file, len(index.Entries))
	for i, e := range index.Entries {
		files[i] = file{path: e.Name, hash: e.Hash.String(), mode: e.Mode}
	}
	return files, nil
}

func (b *goGitTree) forgetSize(_ context.Context, f file) error {
	store := newStore(b.dir)
	index, err := store.Index()
	if err != nil {
		return err
	}
	entry, err := index.Entry(f.path)
	if err != nil {
		return err
	}
	entry.Size = 0
	return store.SetIndex(index)
}

// complete returns an error that lists the missing submodules, LFS files and .gitattributes conversions. go-git cannot add any of them.
func (b *goGitTree) complete(ctx context.Context, before string) error {
	files, err := b.files(ctx)
	if err != nil {
		return err
	}
	var modules, lacks []string
	for _, s := range submodules(b.dir, files) {
		if before != "" || unfilled(filepath.Join(b.dir, s.path)) {
			modules = append(modules, s.path)
		}
	}
	pointers, others := unconverted(b.dir, files)
	for i, paths := range [][]string{modules, pointers, others} {
		if len(paths) > 0 {
			what := []string{"the submodules", "the files in Git LFS", "the file conversions of .gitattributes"}[i]
			lacks = append(lacks, fmt.Sprintf("%s (%s)", what, abbreviateList(paths)))
		}
	}
	switch {
	case len(lacks) == 0:
		return nil
	case len(pointers) > 0:
		return advised("the clone is missing %s; %s and git-lfs", strings.Join(lacks, " and "), useGit)
	default:
		return advised("the clone is missing %s; %s", strings.Join(lacks, " and "), useGit)
	}
}

// config parses .git/config directly, which works regardless of the repository's extensions.
func (b *goGitTree) config() (*config.Config, error) {
	all := config.New()
	text, err := os.ReadFile(filepath.Join(b.dir, ".git/config"))
	if err != nil {
		return all, err
	}
	return all, config.NewDecoder(bytes.NewReader(text)).Decode(all)
}

func (b *goGitTree) get(_ context.Context, key string) string {
	all, _ := b.config()
	section, subsection, name := splitKey(key)
	if subsection == "" {
		return all.Section(section).Option(name)
	}
	return all.Section(section).Subsection(subsection).Option(name)
}

func (b *goGitTree) set(_ context.Context, key, value string) error {
	all, err := b.config()
	if err != nil {
		return err
	}
	switch section, subsection, name := splitKey(key); {
	case value != "":
		all.SetOption(section, subsection, name, value)
	case subsection == "":
		all.Section(section).RemoveOption(name)
	default:
		all.Section(section).Subsection(subsection).RemoveOption(name)
	}
	text := &bytes.Buffer{}
	if err := config.NewEncoder(text).Encode(all); err != nil {
		return err
	}
	return replace(filepath.Join(b.dir, ".git/config"), text.Bytes())
}
