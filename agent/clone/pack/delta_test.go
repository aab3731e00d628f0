package pack

import (
	"bytes"
	"io"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
)

// FuzzDelta: a delta that go-git made gives its target, and any other bytes give an error or an object with the right hash.
func FuzzDelta(f *testing.F) {
	f.Add([]byte("one line that is long enough to be copied"), []byte("a start, one line that is long enough to be copied"))
	f.Add([]byte("abc"), []byte{3, 2, 0x91, 2, 2})
	f.Add([]byte{}, []byte{0, 0xff, 0xff, 0xff, 0xff, 0x0f, 1})
	f.Fuzz(func(t *testing.T, base, other []byte) {
		run := func(delta []byte) ([]byte, error) {
			of := func(b []byte) *content { return &content{bytes.NewReader(b), int64(len(b))} }
			result, hash, err := apply(t.TempDir(), of(base), of(delta), plumbing.BlobObject)
			if err != nil {
				return nil, err
			}
			defer result.drop()
			all, err := io.ReadAll(io.NewSectionReader(result, 0, result.size))
			if hash != plumbing.ComputeHash(plumbing.BlobObject, all) {
				t.Errorf("%q has the hash %s", all, hash)
			}
			return all, err
		}
		if have, err := run(packfile.DiffDelta(base, other)); err != nil || !bytes.Equal(have, other) {
			t.Errorf("have %q, %v; want %q", have, err, other)
		}
		_, _ = run(other)
	})
}
