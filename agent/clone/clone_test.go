package clone

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/fakes/githost"
)

// shop has the tag v1, and a later commit on main that changes, adds and removes files.
type shop struct {
	*githost.Host
	clone
	v1, main string
}

func newShop(t *testing.T) *shop {
	t.Helper()
	s := &shop{Host: githost.Start(t, "127.0.0.1")}
	githost.Write(t, s.Dir, ".gitignore", "*.env\n")
	githost.Write(t, s.Dir, "old/file", "old")
	githost.Write(t, s.Dir, "becomes-folder", "file")
	s.v1 = githost.Commit(t, s.Dir, "page", "one")
	githost.Git(t, s.Dir, "tag", "--annotate", "--message=v1", "v1")
	githost.Git(t, s.Dir, "rm", "old/file", "becomes-folder")
	githost.Write(t, s.Dir, "becomes-folder/file", "new")
	s.main = githost.Commit(t, s.Dir, "page", "two")
	keys := t.TempDir()
	githost.Write(t, keys, "password", githost.Token+"\n")
	githost.Write(t, keys, keyCA, s.CA)
	s.clone = clone{url: s.URL, folder: filepath.Join(t.TempDir(), "shop"), secret: secret(keys)}
	s.helper = "!printf '" + strings.ReplaceAll(s.secret.answer("get"), "\n", `\n`) + "'; true"
	return s
}

// start with a ref, after which git has to find a clean working tree at the commit.
func (s *shop) start(t *testing.T, ref, commit string) {
	t.Helper()
	s.ref = ref
	if err := s.ensure(t.Context()); err != nil {
		t.Fatal(err)
	}
	if at, status := githost.Git(t, s.folder, "rev-parse", "HEAD"), githost.Git(t, s.folder, "status", "--porcelain"); at != commit || status != "" {
		t.Fatalf("ref %q: at %s with changes %q, want %s", ref, at, status, commit)
	}
}

func (s *shop) wantFile(t *testing.T, file, want string) {
	t.Helper()
	if got, err := os.ReadFile(filepath.Join(s.folder, file)); string(got) != want {
		t.Errorf("%s is %q (%v), want %q", file, got, err, want)
	}
}

func TestEveryKindOfRefIsCloned(t *testing.T) {
	s := newShop(t)
	pull := githost.Git(t, s.Dir, "commit-tree", "-p", s.v1, "-m", "pull", "main^{tree}")
	githost.Git(t, s.Dir, "update-ref", "refs/pull/7/head", pull)
	for ref, commit := range map[string]string{"": s.main, "main": s.main, "refs/heads/main": s.main, "v1": s.v1, s.v1: s.v1, s.v1[:8]: s.v1, "refs/pull/7/head": pull} {
		s.folder = filepath.Join(t.TempDir(), "shop")
		s.start(t, ref, commit)
	}
}

func TestACommitFromAForkIsCloned(t *testing.T) {
	s := newShop(t)
	pull := githost.Git(t, s.Dir, "commit-tree", "-p", s.v1, "-m", "pull", "main^{tree}")
	githost.Git(t, s.Dir, "update-ref", "refs/pull/7/head", pull)
	s.start(t, pull, pull)
}

func TestABranchCannotPassForACommit(t *testing.T) {
	s := newShop(t)
	githost.Git(t, s.Dir, "update-ref", "refs/heads/"+s.v1, s.main)
	s.start(t, s.v1, s.v1)
}

func TestARestartChangesNothingAndGitCanPull(t *testing.T) {
	s := newShop(t)
	s.start(t, "", s.main)
	githost.Commit(t, s.Dir, "page", "three")
	s.start(t, "", s.main)
	githost.Git(t, s.folder, "pull")
	s.wantFile(t, "page", "three")
}

func TestANewRefKeepsIgnoredFilesAndLocalCommits(t *testing.T) {
	s := newShop(t)
	s.start(t, "v1", s.v1)
	githost.Write(t, s.folder, "old/my.env", "mine")
	s.start(t, "main", s.main)
	mine := githost.Commit(t, s.folder, "page", "mine")
	s.start(t, "v1", s.v1)
	githost.Commit(t, s.Dir, "page", "theirs")
	s.start(t, "main", mine)
	s.wantFile(t, "old/my.env", "mine")
}

func TestWorkIsNeverOverwritten(t *testing.T) {
	for name, work := range map[string]func(*testing.T, *shop) (says string){
		"uncommitted": func(_ *testing.T, s *shop) string { return s.v1[:12] + " instead of " + s.main[:12] },
		"on no branch": func(t *testing.T, s *shop) string {
			return githost.Commit(t, s.folder, "page", "mine")[:12] + " instead of " + s.main[:12]
		},
		"another repository": func(_ *testing.T, s *shop) string { s.url += ".git"; return "did not clone it" },
		"no repository": func(t *testing.T, s *shop) string {
			s.folder = t.TempDir()
			githost.Write(t, s.folder, "page", "mine")
			return "move the folder away"
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t)
			s.start(t, "v1", s.v1)
			githost.Write(t, s.folder, "page", "mine")
			says := work(t, s)
			s.ref = "main"
			if err := s.ensure(t.Context()); !errors.As(err, new(KeptError)) || !strings.Contains(err.Error(), says) {
				t.Errorf("got %v, want it kept with %q", err, says)
			}
			s.wantFile(t, "page", "mine")
		})
	}
}

func TestAFailedCloneIsNotThere(t *testing.T) {
	s := newShop(t)
	for says, c := range map[string]clone{
		"no branch, tag or commit": {url: s.url, folder: s.folder, secret: s.secret, ref: "typo"},
		"certificate":              {url: s.url, folder: s.folder, secret: secret(t.TempDir())},
	} {
		if err := c.ensure(t.Context()); err == nil || errors.As(err, new(KeptError)) || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want a failure with %q", err, says)
		}
	}
	s.start(t, "main", s.main)
}
