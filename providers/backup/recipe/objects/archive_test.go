package objects

import (
	"archive/tar"
	"bytes"
	"io/fs"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/minio/minio-go/v7"

	"github.com/steading-dev/steading/providers/backup/bundle"
)

// FuzzObjectKeysRoundTripAsSafePaths covers keys that AWS accepts, but servers backed by a file system do not.
func FuzzObjectKeysRoundTripAsSafePaths(f *testing.F) {
	for _, keys := range []string{
		"a|a-b|a/b|a/b/c|ab/c", "|/|//|/lead|a//b|dir/|dir/file", ".|..|../up|a/../b|./here", "nul\x00|line\n", strings.Repeat("n", 1024), "odd_keys/x",
	} {
		f.Add(keys)
	}
	f.Fuzz(func(t *testing.T, joined string) {
		if !utf8.ValidString(joined) {
			t.Skip("keys are UTF-8")
		}
		keys := slices.Compact(slices.Sorted(strings.SplitSeq(joined, "|")))
		var file bytes.Buffer
		w, names := tar.NewWriter(&file), namer{bucket: "uploads"}
		for _, key := range keys {
			if err := w.WriteHeader(names.member(key, minio.ObjectInfo{}, nil, "")); err != nil {
				t.Fatalf("%q: %v", key, err)
			}
		}
		var paths []string
		r := tar.NewReader(&file)
		for _, key := range keys {
			h, err := r.Next()
			if err != nil {
				t.Fatal(err)
			}
			clashes := slices.ContainsFunc(paths, func(file string) bool { return strings.HasPrefix(h.Name+"/", file+"/") })
			if have, err := keyOf(h, "uploads"); have != key || err != nil || clashes || !fs.ValidPath(h.Name) || bundle.CheckMember(h) != nil {
				t.Errorf("%q is at %q after %q, and comes back as %q (%v)", key, h.Name, paths, have, err)
			}
			paths = append(paths, h.Name)
		}
	})
}
