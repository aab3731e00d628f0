//go:build linux

package imagevolumes

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/steading-dev/steading/test/harness/needs"
)

// A smallVolume is a file system with the directory data, which follows /modules of an image.
type smallVolume struct {
	t *testing.T
	Folders
	job Job
}

func newSmallVolume(t *testing.T) smallVolume {
	t.Helper()
	v := smallVolume{t, Folders{Volume: needs.Disk(t, "ext4", "16M"), Folder: "data", Path: "/modules"}, Job{Image: t.TempDir(), Log: io.Discard}}
	v.must(errors.Join(os.Mkdir(filepath.Join(v.Volume, "data"), 0o750), os.Mkdir(filepath.Join(v.job.Image, "modules"), 0o750)))
	return v
}

func (v smallVolume) must(err error) {
	v.t.Helper()
	if err != nil {
		v.t.Fatal(err)
	}
}

func (v smallVolume) build(name, content string) {
	v.t.Helper()
	v.must(os.WriteFile(filepath.Join(v.job.Image, "modules", name), []byte(content), 0o600))
}

// fill uses up the volume's blocks, and returns the file to delete.
func (v smallVolume) fill() string {
	v.t.Helper()
	f, err := os.Create(filepath.Join(v.Volume, "filler"))
	v.must(err)
	for chunk := 1 << 20; chunk >= 1<<10; chunk /= 2 {
		for err = nil; err == nil; err = errors.Join(err, f.Sync()) {
			_, err = f.Write(make([]byte, chunk))
		}
	}
	v.must(f.Close())
	return f.Name()
}

func TestAFullVolumeKeepsItsFilesAndIsUpdatedLater(t *testing.T) {
	v := newSmallVolume(t)
	v.build("a", "first")
	v.must(v.job.Follow(v.Folders))
	filler := v.fill()
	v.build("a", "first") // A rebuilt image has new stamps.
	v.must(v.job.Follow(v.Folders))

	large := strings.Repeat("b", 1<<20)
	v.build("b", large)
	if err := v.job.Follow(v.Folders); !errors.Is(err, OutdatedError{Path: "/modules"}) {
		t.Fatalf("a new file on a full volume: got %v", err)
	}
	v.must(os.Remove(filler))
	v.must(v.job.Follow(v.Folders))
	if !holdsText(filepath.Join(v.Volume, "data", "b"), large) {
		t.Error("the next start did not copy the new file")
	}
}

func TestAFirstCopyToAFullVolumeFails(t *testing.T) {
	v := newSmallVolume(t)
	v.build("a", strings.Repeat("a", 1<<20))
	v.fill()
	if err := v.job.Follow(v.Folders); err == nil || errors.As(err, new(OutdatedError)) {
		t.Errorf("got %v", err)
	}
}

func TestAStartWithoutNewFilesWorksOnAReadOnlyVolume(t *testing.T) {
	v := newSmallVolume(t)
	v.must(errors.Join(v.job.Fill(v.Folders), v.job.Follow(v.Folders)))
	v.must(syscall.Mount("", v.Volume, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""))
	v.must(errors.Join(v.job.Fill(v.Folders), v.job.Follow(v.Folders)))
}
