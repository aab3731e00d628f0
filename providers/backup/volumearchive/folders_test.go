package volumearchive

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"
)

func TestReplacingFoldersChangesNothingElse(t *testing.T) {
	source := folderWith(t, texts{"of/a/data/rows": "seed", "of/a/once/done": "seed", "of/b/one/x": "seed", "of/b/two/y": "seed", "notes": "seed"})
	check(t, os.Link(filepath.Join(source, "notes"), filepath.Join(source, "of/a/data/link")))
	archive := atRest(t, NewPacker(source, nil))
	own := texts{"of/a/data/rows": "own", "of/a/data/newer": "own", "of/a/once/done": "own", "of/c/data/z": "own", "notes": "own"}
	folders := []string{"of/a/data", "of/b/one", "of/b/two", "of/c/data"}

	dir := folderWith(t, own)
	damaged := io.MultiReader(bytes.NewReader(archive.Bytes()), iotest.ErrReader(errors.New("the digest differs")))
	if _, _, err := ReplaceFolders(t.Context(), dir, folders, Stream(damaged)); err == nil {
		t.Error("a damaged archive was accepted")
	}
	if diff := cmp.Diff(own, textsIn(t, dir)); diff != "" {
		t.Errorf("after a failure: -want, +got:\n%s", diff)
	}

	absent, _, err := ReplaceFolders(t.Context(), dir, folders, layersOf(archive)...)
	if err != nil || !slices.Equal(absent, []string{"of/c/data"}) {
		t.Errorf("%q are absent: %v", absent, err)
	}
	want := texts{
		"of/a/data/rows": "seed", "of/a/data/link": "seed", "of/b/one/x": "seed", "of/b/two/y": "seed", "of/a/once/done": "own", "of/c/data/z": "own", "notes": "own",
	}
	if diff := cmp.Diff(want, textsIn(t, dir)); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
