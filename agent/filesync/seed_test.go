//go:build linux

package filesync

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// newSeed returns a volume that has received the files sent, and to which a service has then written.
func newSeed(t *testing.T, sent, written contents) string {
	t.Helper()
	d := Delivery{Volume: t.TempDir(), SubPath: ProjectFolder, From: filepath.Join(t.TempDir(), "sent")}
	d.start(t, sent) // A delivery writes the same record as a sync.
	written.writeTo(t, filepath.Join(DataOf(d.Volume), ProjectFolder))
	return d.Volume
}

// unpack copies the files of a seed that a Seeding does not skip.
func unpack(t *testing.T, s *Seeding, seed string) string {
	t.Helper()
	files := contents{}
	err := fs.WalkDir(os.DirFS(seed), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() || s.Skips(name) {
			return err
		}
		text, err := os.ReadFile(filepath.Join(seed, name))
		files[name] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	unpacked := t.TempDir()
	files.writeTo(t, unpacked)
	return unpacked
}

func loadSeed(t *testing.T, seed, volume string, mounts ...SeedMount) []string {
	t.Helper()
	s := &Seeding{Mounts: mounts}
	omitted, err := s.Load(unpack(t, s, seed), volume)
	if errors.Is(err, ErrSkippedData) {
		omitted, err = s.Load(unpack(t, s, seed), volume)
	}
	if err != nil {
		t.Fatal(err)
	}
	return omitted
}

func TestACopyGetsTheDataOfASeedAndTheFilesOfItsOwnBranch(t *testing.T) {
	seed := newSeed(t,
		contents{"pages/sample": "1", "pages/removed": "1", "pages/token": "secret", "pages/.env": "secret", "pages/index": "1", "pages/both": "1"},
		contents{"pages/new": "seed", "pages/out/report": "seed", "pages/index": "seed", "pages/both": "seed", "pages/taken": "seed", "pages/.env": "secret too"},
	)
	branch := contents{"sample": "2", "index": "1", "both": "2", "taken": "2"}
	want := contents{
		"sample": "2", "new": "seed", "out/report": "seed", "index": "seed",
		"both": "2", "both" + ConflictSuffix: "seed", "taken": "2", "taken" + ConflictSuffix: "seed",
	}
	d, mounted := newDelivery(t, t.TempDir(), "wiki")
	for range 2 { // The second load is a refresh.
		if omitted := loadSeed(t, seed, d.Volume, SeedMount{From: d.SubPath, To: d.SubPath}); len(omitted) > 0 {
			t.Errorf("%q were omitted", omitted)
		}
		d.start(t, branch)
		want.wantIn(t, mounted)
		contents{"sample": "own", "index": "own", "added/file": "own"}.writeTo(t, mounted)
	}
}

func TestACopyGetsNoCodeOrBuildOutputOfASeed(t *testing.T) {
	seed := newSeed(t,
		contents{"web/app.js": "1", "web/old.js": "1", "web/lock": "1", "web/src/data/list.js": "1", "web/pages/sample": "1", "web/keys/token": "secret"},
		contents{
			"web/app.js": "seed", "web/node_modules/a/data/x": "seed", "web/public/bundle": "seed", "web/src/data/generated.js": "seed", "web/dist/x": "seed",
			"web/app.db": "seed", "web/app.db-wal": "seed", "web/public/uploads/out/a.js": "seed", "web/pages/new": "seed",
		},
	)
	mounts := []SeedMount{
		{From: "project/web", To: "project"},
		{From: "project/web/pages", To: "project/pages"},
		{From: "project/web/keys", To: "project/keys", Empty: true},
		{From: "project/web/dist", To: "project/dist", Empty: true},
	}
	d := Delivery{Volume: t.TempDir(), SubPath: ProjectFolder, From: filepath.Join(t.TempDir(), "app")}
	mounted, branch := filepath.Join(DataOf(d.Volume), ProjectFolder), contents{"app.js": "1", "lock": "2", "pages/sample": "2"}
	d.start(t, branch)
	contents{"node_modules/b": "own", "lock": "own", "other.db": "own", "public/uploads/b": "own", "pages/b": "own"}.writeTo(t, mounted)

	omitted := loadSeed(t, seed, d.Volume, mounts...)
	d.start(t, branch)
	contents{
		"app.js": "1", "lock": "own", "node_modules/b": "own", "pages/sample": "2",
		"app.db": "seed", "app.db-wal": "seed", "public/uploads/out/a.js": "seed", "pages/new": "seed",
	}.wantIn(t, mounted)
	if want := []string{"web/app.js", "web/dist", "web/keys/token", "web/public/bundle", "web/src/data/generated.js"}; !slices.Equal(omitted, want) {
		t.Errorf("%q were omitted, want %q", omitted, want)
	}
}
