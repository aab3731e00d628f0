package clone

import (
	"cmp"
	"context"
	"os"
	"os/exec"
	"path/filepath"
)

// complete applies .gitattributes conversions, pulls LFS files and updates submodules. It continues after a failure, and returns the first
// error.
func (p *gitCLITree) complete(ctx context.Context, before string) error {
	files, err := p.files(ctx)
	if err != nil {
		return err
	}
	pointers, others := unconverted(p.dir, files)
	err = cmp.Or(p.convert(ctx, others), p.pullLFS(ctx, pointers))
	for _, s := range submodules(p.dir, files) {
		if failed := p.submodule(ctx, s, before); failed != nil && err == nil {
			err = advised("submodule %s: %w", s.path, explain(failed))
		}
	}
	return err
}

// convert checks out the given files again, because go-git wrote them without applying .gitattributes.
func (p *gitCLITree) convert(ctx context.Context, paths []string) error {
	for _, path := range paths {
		if err := os.Remove(filepath.Join(p.dir, path)); err != nil {
			return err
		}
		if err := p.do(context.WithoutCancel(ctx), "checkout-index", "--index", "--", path); err != nil {
			return err
		}
	}
	return nil
}

func (p *gitCLITree) pullLFS(ctx context.Context, pointers []string) error {
	if len(pointers) == 0 {
		return nil
	}
	if _, err := exec.LookPath("git-lfs"); err != nil {
		return advised("the clone has only pointers for the files in Git LFS (%s); use an image that has git-lfs", abbreviateList(pointers))
	}
	// Ignore the error: "git lfs install" fails if the user has a conflicting hook, but only after it has configured the filter.
	_ = p.query(ctx, "lfs", "install", "--local")
	if err := p.do(ctx, "lfs", "pull"); err != nil {
		return advised("the clone is missing files in Git LFS (%s): %w", abbreviateList(pointers), explain(err))
	}
	return nil
}

// submodule initializes an empty submodule, and updates one that is still at the commit that the parent repository's previous commit
// (`before`) records for it. A submodule at any other commit was moved by the user, and stays there.
func (p *gitCLITree) submodule(ctx context.Context, s file, before string) error {
	sub := p.in(filepath.Join(p.dir, s.path))
	at := ""
	if _, err := os.Stat(filepath.Join(sub.dir, ".git")); err == nil {
		at = sub.commit(ctx, "HEAD")
	}
	update := []string{"--literal-pathspecs", "submodule", "update", "--init", "--checkout"}
	switch {
	case unfilled(sub.dir):
		update = append(update, "--force")
	case at == "":
		return nil
	case at == s.hash || before == "" || at != p.query(ctx, "rev-parse", "--verify", "--quiet", before+":"+s.path):
		update = nil
	}
	if update != nil {
		if err := p.do(ctx, "--literal-pathspecs", "submodule", "sync", "--", s.path); err != nil {
			return err
		}
		if err := p.do(ctx, append(update, "--", s.path)...); err != nil {
			return err
		}
	}
	gitDir := sub.query(ctx, "rev-parse", "--git-dir")
	if unfilled(sub.dir) || gitDir == "" {
		return nil
	}
	if !filepath.IsAbs(gitDir) {
		gitDir = filepath.Join(sub.dir, gitDir)
	}
	if err := include(gitDir, p.settings.file); err != nil {
		return err
	}
	return sub.complete(ctx, at)
}
