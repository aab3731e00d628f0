package statfs

import (
	"errors"
	"io/fs"
	"path/filepath"
	"testing"
)

func TestMeasure(t *testing.T) {
	dir := t.TempDir()
	if u, err := Measure(dir); err != nil || u.Bytes <= 0 || u.UsedBytes() < 0 || u.UsedInodes() < 0 || u.ReadOnly {
		t.Errorf("got %+v, %v", u, err)
	}
	if _, err := Measure(filepath.Join(dir, "missing")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a missing path: got %v", err)
	}
}
