package clone

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/format/config"
	"github.com/go-git/go-git/v5/plumbing/format/gitattributes"
)

// A file is an entry of git's index.
type file struct {
	path, hash string
	mode       filemode.FileMode
}

// submodules returns the index entries that are submodules configured in .gitmodules.
func submodules(dir string, files []file) []file {
	text, _ := os.ReadFile(filepath.Join(dir, ".gitmodules")) //nolint:gosec // The clone's own file.
	modules := config.New()
	unreadable := config.NewDecoder(bytes.NewReader(text)).Decode(modules) != nil
	return slices.DeleteFunc(slices.Clone(files), func(f file) bool {
		return f.mode != filemode.Submodule || !unreadable && !slices.ContainsFunc(modules.Section("submodule").Subsections,
			func(s *config.Subsection) bool { return s.Option("path") == f.path && s.Option("update") != "none" })
	})
}

// unfilled reports whether a submodule's folder has no files.
func unfilled(dir string) bool {
	inside, err := os.ReadDir(dir)
	return err == nil && (len(inside) == 0 || len(inside) == 1 && inside[0].Name() == ".git")
}

// unconverted lists the files that are still in git's stored form, although .gitattributes requires Git LFS or another conversion.
func unconverted(dir string, files []file) (pointers, others []string) {
	rules := attributeRules(dir, files)
	for _, f := range files {
		if len(rules) == 0 || !f.mode.IsFile() || f.mode == filemode.Symlink {
			continue
		}
		has, parts := map[string]string{}, strings.Split(f.path, "/")
		for _, r := range rules {
			if r.Pattern.Match(parts) {
				for _, a := range r.Attributes {
					has[a.Name()] = cmp.Or(a.Value(), map[bool]string{true: "set", false: "unset"}[a.IsSet()])
				}
			}
		}
		crlf := has["eol"] == "crlf" && has["text"] != "unset" && has["binary"] != "set"
		encoded := !slices.Contains([]string{"", "unset", "utf-8"}, strings.ToLower(has["working-tree-encoding"]))
		if has["filter"] != "lfs" && !crlf && !encoded && has["ident"] != "set" {
			continue
		}
		switch start := readHead(filepath.Join(dir, f.path)); {
		case has["filter"] == "lfs":
			if bytes.HasPrefix(start, []byte("version https://git-lfs.")) {
				pointers = append(pointers, f.path)
			}
		case encoded, has["ident"] == "set" && bytes.Contains(start, []byte("$Id$")),
			crlf && !bytes.Contains(start, []byte{0}) && bytes.Count(start, []byte("\n")) > bytes.Count(start, []byte("\r\n")):
			if hashOf(filepath.Join(dir, f.path)) == f.hash {
				others = append(others, f.path)
			}
		}
	}
	return pointers, others
}

// attributeRules returns the rules of all .gitattributes files. Later rules take precedence.
func attributeRules(dir string, files []file) []gitattributes.MatchAttribute {
	sources := slices.DeleteFunc(slices.Clone(files), func(f file) bool {
		return path.Base(f.path) != ".gitattributes" || f.mode == filemode.Symlink
	})
	slices.SortStableFunc(sources, func(a, b file) int { return len(a.path) - len(b.path) })
	var rules []gitattributes.MatchAttribute
	for _, f := range sources {
		folders := strings.Split(f.path, "/")
		for line := range strings.Lines(string(readHead(filepath.Join(dir, f.path)))) {
			if r, err := gitattributes.ParseAttributesLine(line, folders[:len(folders)-1], false); err == nil && r.Pattern != nil {
				rules = append(rules, r)
			}
		}
	}
	return rules
}

// readHead returns the first MiB of a file.
func readHead(name string) []byte {
	f, err := os.Open(name) //nolint:gosec // A file of the clone.
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	start, _ := io.ReadAll(io.LimitReader(f, 1<<20))
	return start
}

// hashOf returns a file's git blob hash, or "" if the file cannot be read.
func hashOf(name string) string {
	f, err := os.Open(name) //nolint:gosec // A file of the clone.
	if err != nil {
		return ""
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	stat, err := f.Stat()
	if err != nil {
		return ""
	}
	hash := plumbing.NewHasher(plumbing.BlobObject, stat.Size())
	_, _ = io.Copy(hash, f) // A partial read yields a different hash.
	return hash.Sum().String()
}

// fixLinks removes the directory prefix that the agent of chart 0.2.0 added to absolute symlink targets.
func fixLinks(ctx context.Context, tree workTree, dir string, files []file) error {
	for _, f := range files {
		if f.mode != filemode.Symlink {
			continue
		}
		link := filepath.Join(dir, f.path)
		has, _ := os.Readlink(link)
		for _, prefix := range []string{filepath.Join(filepath.Dir(dir), partialFolder), dir} {
			want, found := strings.CutPrefix(has, prefix)
			if !found || plumbing.ComputeHash(plumbing.BlobObject, []byte(want)).String() != f.hash {
				continue
			}
			if err := os.Remove(link); err != nil {
				return err
			}
			if err := os.Symlink(want, link); err != nil {
				return err
			}
			if err := tree.forgetSize(ctx, f); err != nil {
				return err
			}
		}
	}
	return nil
}
