package volumearchive

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

type texts map[string]string

func folderWith(t *testing.T, files texts) string {
	t.Helper()
	dir, content := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		content[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(dir, content); err != nil {
		t.Fatal(err)
	}
	return dir
}

func textsIn(t *testing.T, dir string) texts {
	t.Helper()
	all := texts{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			var text []byte
			text, err = os.ReadFile(filepath.Join(dir, name))
			all[name] = string(text)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestRestoringAPathChangesNothingElse(t *testing.T) {
	var archive bytes.Buffer
	p := NewPacker(folderWith(t, texts{"a/b/c": "old", "a/b/d": "old", "e": "old"}), nil)
	if _, err := p.Pass(t.Context(), &archive, AtRest); errors.Join(err, p.Close(&archive)) != nil {
		t.Fatal(err)
	}
	layer := func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(archive.Bytes())), nil }
	for name, c := range map[string]struct {
		path      string
		overwrite bool
		now, want texts
		refused   bool
	}{
		"with its folders": {path: "a/b/c", now: texts{"x": "new"}, want: texts{"x": "new", "a/b/c": "old"}},
		"beside":           {path: "e", now: texts{"e": "new", "e.restored": "new"}, want: texts{"e": "new", "e.restored": "new", "e.restored-2": "old"}},
		"a folder beside":  {path: "a/b", now: texts{"a/b/c": "new"}, want: texts{"a/b/c": "new", "a/b.restored/c": "old", "a/b.restored/d": "old"}},
		"over a folder":    {path: "a", overwrite: true, now: texts{"a/b/c": "new", "a/x": "new"}, want: texts{"a/b/c": "old", "a/b/d": "old", "a/x": "new"}},
		"over the top":     {path: ".", overwrite: true, now: texts{"a": "new", "x": "new"}, want: texts{"a/b/c": "old", "a/b/d": "old", "e": "old", "x": "new"}},
		"not in it":        {path: "x", overwrite: true, now: texts{"x": "new"}, refused: true},
		"below a file":     {path: "a/b/c", now: texts{"a": "new"}, refused: true},
		"over newer files": {path: "e", overwrite: true, now: texts{"e/x": "new"}, refused: true},
	} {
		dir := folderWith(t, c.now)
		_, _, err := RestorePath(t.Context(), dir, c.path, c.overwrite, layer)
		if c.refused {
			c.want = c.now
		}
		if diff := cmp.Diff(c.want, textsIn(t, dir)); diff != "" || (err != nil) != c.refused {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestSQLiteDatabaseIsRestoredWithItsLog(t *testing.T) {
	const db = "SQLite format 3\x00"
	var archive bytes.Buffer
	p := NewPacker(folderWith(t, texts{"d/a": db, "d/a-wal": "old", "d/closed": db, "text": "old", "text-wal": "old"}), nil)
	if _, err := p.Pass(t.Context(), &archive, AtRest); errors.Join(err, p.Close(&archive)) != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		path      string
		overwrite bool
		now, want texts
	}{
		"deleted":            {path: "d/a", now: texts{"d/x": "new"}, want: texts{"d/x": "new", "d/a": db, "d/a-wal": "old"}},
		"next to a database": {path: "d/a", now: texts{"d/a": "new"}, want: texts{"d/a": "new", "d/a.restored": db, "d/a.restored-wal": "old"}},
		"next to a log":      {path: "d/closed", now: texts{"d/closed-wal": "new"}, want: texts{"d/closed-wal": "new", "d/closed.restored": db}},
		"over a database":    {path: "d/a", overwrite: true, now: texts{"d/a": "new", "d/a-wal": "new", "d/a-shm": "new"}, want: texts{"d/a": db, "d/a-wal": "old"}},
		"over a directory":   {path: "d", overwrite: true, now: texts{"d/a-wal": "new", "d/closed-wal": "new"}, want: texts{"d/a": db, "d/a-wal": "old", "d/closed": db}},
		"not a database":     {path: "text", overwrite: true, now: texts{"text-wal": "new"}, want: texts{"text": "old", "text-wal": "new"}},
	} {
		dir := folderWith(t, c.now)
		_, _, err := RestorePath(t.Context(), dir, c.path, c.overwrite, Stream(bytes.NewReader(archive.Bytes())))
		if diff := cmp.Diff(c.want, textsIn(t, dir)); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
