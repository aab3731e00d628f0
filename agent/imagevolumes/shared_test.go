//go:build linux

package imagevolumes

import (
	"io"
	"os"
	"path/filepath"
	"testing"
)

func TestASharedVolumeIsFilledInPlaceWhileItIsEmpty(t *testing.T) {
	j, volume := Job{Image: t.TempDir(), Log: io.Discard}, t.TempDir()
	files{"app/index": "image", "app/sub/more": "image", "other/file": "other"}.write(t, j.Image)
	check(t, os.Chmod(filepath.Join(j.Image, "app"), 0o750))
	data := filepath.Join(volume, "data")
	fill := func(path string) os.FileInfo {
		t.Helper()
		check(t, j.Fill(Folders{Volume: volume, Folder: "data", Path: path}))
		info, err := os.Stat(data)
		check(t, err)
		return info
	}
	mounted := fill("/absent")
	if filled := fill("/app"); mounted.Mode().Perm() != 0o777 || filled.Mode().Perm() != 0o750 || !os.SameFile(mounted, filled) {
		t.Errorf("the folder was %s and is %s, the same: %t", mounted.Mode(), filled.Mode(), os.SameFile(mounted, filled))
	}
	check(t, os.RemoveAll(filepath.Join(data, "sub")))
	fill("/app")
	fill("/other")
	wantFiles(t, volume, files{"data/index": "image"})

	// An interrupted copy has left its marker file.
	files{".filling-data": "/app", ".filling-data.file": "half"}.write(t, volume)
	fill("/app")
	wantFiles(t, volume, files{"data/index": "image", "data/sub/more": "image"})
}
