//go:build linux

package filesync

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// contents maps relative paths to the contents of files.
type contents map[string]string

func (c contents) writeTo(t *testing.T, dir string) {
	t.Helper()
	for name, text := range c {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func (c contents) wantIn(t *testing.T, dir string) {
	t.Helper()
	got := contents{}
	err := filepath.WalkDir(dir, func(file string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		text, err := os.ReadFile(file)
		got[file[len(dir)+1:]] = string(text)
		return err
	})
	if diff := cmp.Diff(c, got); err != nil || diff != "" {
		t.Errorf("error %v; -want, +got:\n%s", err, diff)
	}
}

// newDelivery returns the delivery of a container, and the directory on the volume that the container mounts.
func newDelivery(t *testing.T, volume, container string) (_ Delivery, mounted string) {
	t.Helper()
	d := Delivery{Volume: volume, SubPath: "project/pages", From: filepath.Join(t.TempDir(), "pages"), Container: container}
	return d, filepath.Join(DataOf(volume), d.SubPath)
}

// start runs a delivery in a new container that has the given files.
func (d Delivery) start(t *testing.T, files contents) {
	t.Helper()
	if err := os.RemoveAll(d.From); err != nil {
		t.Fatal(err)
	}
	files.writeTo(t, d.From)
	if err := d.Run(io.Discard); err != nil {
		t.Fatal(err)
	}
}

func TestDeliveryReplacesOnlyWhatTheProjectHasChanged(t *testing.T) {
	d, mounted := newDelivery(t, t.TempDir(), "wiki")
	first := contents{"edited": "1", "deleted": "1", "updated": "1", "both": "1", "old/removed": "1", "old/edited": "1"}
	d.start(t, first)
	first.wantIn(t, mounted)
	if info, err := os.Stat(filepath.Join(mounted, "edited")); err != nil || info.Mode().Perm() != 0o666 {
		t.Errorf("not every user can write to a delivered file: %v, %v", info, err)
	}

	contents{"edited": "own", "both": "own", "old/edited": "own", "added": "own", "taken": "own"}.writeTo(t, mounted)
	if err := os.Remove(filepath.Join(mounted, "deleted")); err != nil {
		t.Fatal(err)
	}
	d.start(t, first)
	contents{"edited": "own", "updated": "1", "both": "own", "old/removed": "1", "old/edited": "own", "added": "own", "taken": "own"}.wantIn(t, mounted)

	d.start(t, contents{"edited": "1", "deleted": "1", "updated": "2", "both": "2", "taken": "2"})
	contents{
		"edited": "own", "updated": "2", "added": "own", "both": "2", "both" + ConflictSuffix: "own", "taken": "2", "taken" + ConflictSuffix: "own",
		"old/edited" + ConflictSuffix: "own",
	}.wantIn(t, mounted)
}

func TestContainersThatShareAMountDeliverEachChangeOnce(t *testing.T) {
	volume := t.TempDir()
	web, mounted := newDelivery(t, volume, "web")
	worker, _ := newDelivery(t, volume, "worker")
	late, _ := newDelivery(t, volume, "late")
	web.start(t, contents{"a": "1", "b": "1"})
	worker.start(t, contents{"a": "1", "b": "1"})
	web.start(t, contents{"a": "2"})
	worker.start(t, contents{"a": "1", "b": "1"}) // A restart before its own update.
	contents{"a": "2"}.wantIn(t, mounted)

	contents{"a": "own"}.writeTo(t, mounted)
	worker.start(t, contents{"a": "2"})
	late.start(t, contents{"a": "2"})
	contents{"a": "own"}.wantIn(t, mounted)
}

func TestDeliveryWithoutFilesCreatesAWritableDirectory(t *testing.T) {
	d, mounted := newDelivery(t, t.TempDir(), "wiki")
	d.start(t, nil)
	if info, err := os.Stat(mounted); err != nil || info.Mode() != fs.ModeDir|0o777 {
		t.Errorf("the directory is %v: %v", info, err)
	}
}

func TestDeliveryUpdatesAMountedFileInPlace(t *testing.T) {
	volume, image := t.TempDir(), t.TempDir()
	d := Delivery{Volume: volume, SubPath: "project/settings", From: filepath.Join(image, "settings"), Container: "wiki"}
	mounted := filepath.Join(DataOf(volume), "project")
	var seen []fs.FileInfo
	for _, version := range []string{"1", "2"} {
		contents{"settings": version}.writeTo(t, image)
		if err := d.Run(io.Discard); err != nil {
			t.Fatal(err)
		}
		info, err := os.Stat(filepath.Join(mounted, "settings"))
		if err != nil {
			t.Fatal(err)
		}
		seen = append(seen, info)
		if version == "1" {
			contents{"settings": "own"}.writeTo(t, mounted)
			image = t.TempDir()
			d.From = filepath.Join(image, "settings")
		}
	}
	contents{"settings": "2", "settings" + ConflictSuffix: "own"}.wantIn(t, mounted)
	if !os.SameFile(seen[0], seen[1]) {
		t.Error("a container that has mounted the file does not see the new version")
	}
}

func TestDeliverySkipsNestedMountsAndCreatesTheirMountPoints(t *testing.T) {
	d, mounted := newDelivery(t, t.TempDir(), "wiki")
	d.Covered, d.ReadOnly = []MountPoint{{Path: "packages"}, {Path: ".env", File: true}}, true
	d.start(t, contents{"a": "1", "packages/b": "1"})
	contents{"a": "1", ".env": ""}.wantIn(t, mounted)
	if _, err := os.Stat(filepath.Join(mounted, "packages")); err != nil {
		t.Error(err)
	}
}

func TestRollbackUndoesAnInterruptedDelivery(t *testing.T) {
	d, mounted := newDelivery(t, t.TempDir(), "wiki")
	d.start(t, contents{"a": "1", "b": "1"})

	contents{"a": "two", "b": "two"}.writeTo(t, d.From)
	before := readListing(d.listingFile())
	now, err := d.scan(before)
	if err != nil {
		t.Fatal(err)
	}
	r, err := beginRound(d.Volume, 0o777, &record{file: filepath.Join(d.Volume, recordFile)})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(filepath.Join(d.From, "b")); err != nil {
		t.Fatal(err)
	}
	if _, err := d.update(r, before, now); err == nil || r.end() != nil {
		t.Fatal("the delivery was not interrupted at its second file")
	}
	d.start(t, contents{"a": "1", "b": "1"})
	contents{"a": "1", "b": "1"}.wantIn(t, mounted)
}
