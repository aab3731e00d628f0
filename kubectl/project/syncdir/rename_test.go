//go:build linux

package syncdir

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/steading-dev/steading/test/harness/needs"
	"github.com/steading-dev/steading/test/harness/slow"
)

// newCaseInsensitiveWorld returns a world whose repository is on a case-insensitive disk, and has been sent.
func newCaseInsensitiveWorld(t *testing.T, files map[string]string) *world {
	t.Helper()
	slow.Test(t)
	w := newWorldIn(t, needs.CaseInsensitiveDir(t), files)
	w.send()
	return w
}

func (w *world) renameThere(from, to string) {
	w.t.Helper()
	must(w.t, os.Rename(filepath.Join(w.there, from), filepath.Join(w.there, to)))
}

func TestARenameThatChangesOnlyCaseIsAppliedAsARename(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{
		".gitignore": "*.log", "navbar.js": "1", "edited.js": "1", "mine.js": "1", "src/ui/button.js": "1", "src/old.js": "1", "src/debug.log": "1",
	})
	for _, pair := range [][2]string{{"navbar.js", "NavBar.js"}, {"edited.js", "Edited.js"}, {"mine.js", "Mine.js"}, {"src", "Src"}, {"Src/ui", "Src/UI"}} {
		w.renameThere(pair[0], pair[1])
	}
	w.renameThere("Src/UI/button.js", "Src/UI/Button.js")
	w.renameThere("Src/old.js", "Src/new.js")
	write(t, w.there, map[string]string{"Edited.js": "theirs"})
	write(t, w.here, map[string]string{"mine.js": "mine"})

	want(t, "outcomes", w.fetch(agreeing), map[string]error{
		"NavBar.js": nil, "Edited.js": nil, "Mine.js": nil, "Src": nil, "Src/UI": nil, "Src/UI/Button.js": nil, "Src/old.js": nil, "Src/new.js": nil,
	})
	want(t, "here", read(t, w.here), map[string]string{
		".gitignore": "*.log", "NavBar.js": "1", "Edited.js": "theirs", "Mine.js": "mine",
		"Src": "/", "Src/UI": "/", "Src/UI/Button.js": "1", "Src/new.js": "1", "Src/debug.log": "1",
	})
	r := w.send()
	want(t, "conflicts", r.Conflicts, nil)
	want(t, "sent or removed", append(r.Sent, r.Removed...), []string{"project/Mine.js"})
	want(t, "fetched again", w.fetch(agreeing), map[string]error{})
}

func TestARepeatedFetchFromAColleagueKeepsARenamedFile(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{"navbar.js": "1"})
	w.renameThere("navbar.js", "NavBar.js")
	copies := agreeing
	copies.Copies = true
	for range 2 {
		w.fetch(copies)
		want(t, "here", read(t, w.here), map[string]string{"NavBar.js": "1"})
	}
}

func TestARemoteDeletionKeepsALocalFileWithAnotherSpelling(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{"navbar.js": "1"})
	must(t, respell(filepath.Join(w.here, "navbar.js"), filepath.Join(w.here, "NavBar.js")))
	must(t, os.Remove(filepath.Join(w.there, "navbar.js")))
	w.fetch(agreeing)
	want(t, "here", read(t, w.here), map[string]string{"NavBar.js": "1"})
}

func TestARemoteEditInARenamedDirectorySurvivesUntilItIsFetched(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{"src/.settings": "1"})
	w.renameThere("src", "Src")
	write(t, w.there, map[string]string{"Src/.settings": "2"})
	want(t, "outcomes", w.fetch(FetchOptions{}), map[string]error{"Src": nil, "Src/.settings": ErrSensitive})
	w.send()
	want(t, "there", read(t, w.there), map[string]string{"Src": "/", "Src/.settings": "2"})
}

func TestADirectoryIsNotRenamedIfAnIgnoredFileWouldThenBeSent(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{".gitignore": "/config/secret", "config/secret": "1", "config/routes": "1"})
	w.git("config", "core.ignorecase", "false")
	w.renameThere("config", "Config")
	if err := w.fetch(FetchOptions{})["Config/routes"]; !errors.Is(err, ErrCollision) {
		t.Errorf("the fetch reports %v, want a collision", err)
	}
	w.send()
	want(t, "there", filesOf(t, w.there), []string{".gitignore", "Config/routes"})
}

func TestAFileIsKeptIfItsNewNameCannotBeStored(t *testing.T) {
	w := newCaseInsensitiveWorld(t, map[string]string{"src/nav.js": "1", "src/other.js": "22", "index.html": "333", "obsolete": "4444"})
	write(t, w.there, map[string]string{"SRC/nav.js": "moved and edited"})
	w.renameThere("index.html", "index?.html")
	must(t, errors.Join(os.Remove(filepath.Join(w.there, "src/nav.js")), os.Remove(filepath.Join(w.there, "obsolete"))))
	outcomes := w.fetch(agreeing)
	if !errors.Is(outcomes["src/nav.js"], ErrMayBeRenamed) || !errors.Is(outcomes["index.html"], ErrMayBeRenamed) {
		t.Errorf("the outcomes are %v", outcomes)
	}
	want(t, "here", filesOf(t, w.here), []string{"index.html", "src/nav.js", "src/other.js"})
}

func TestARenamedFileIsNotTakenForAnExecutable(t *testing.T) {
	w := newWorld(t, map[string]string{"notes.txt": "1"})
	w.git("config", "core.filemode", "false")
	must(t, os.Chmod(filepath.Join(w.here, "notes.txt"), 0o777)) // exFAT usually reports this mode for every file.
	w.send()
	renamed := &Incoming{Change: Change{Local: filepath.Join(w.here, "Notes.txt")}, sentAs: "project/notes.txt"}
	renamed.here.Mode = 0o777
	if w.isSensitive(renamed) {
		t.Error("the file needs a confirmation")
	}
}

func TestNamesThatWindowsCannotStoreAreReported(t *testing.T) {
	w := newWorld(t, map[string]string{".gitignore": "*.log", "sent:earlier": "1", "sent_earlier": "1"})
	w.send()
	w.system = "windows"
	must(t, os.Remove(filepath.Join(w.there, "sent:earlier")))
	write(t, w.there, map[string]string{"12:00.txt": "1", "12:00.log": "1", `..\outside`: "1", "what?/.gitignore": "*", "nul": "1", "plain": "1"})
	want(t, "outcomes", w.fetch(agreeing), map[string]error{
		"12:00.txt": ErrInvalidName, `..\outside`: ErrInvalidName, "what?/.gitignore": ErrInvalidName, "nul": ErrInvalidName, "plain": nil,
	})
	want(t, "here", filesOf(t, w.here), []string{".gitignore", "plain", "sent:earlier", "sent_earlier"})
}

func TestRandomRemoteChangesReachACaseInsensitiveDiskOrAreReported(t *testing.T) {
	for seed := range uint64(3) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			d := &day{world: newCaseInsensitiveWorld(t, map[string]string{"a": "first", "src/a": "second"}), Rand: rand.New(rand.NewPCG(seed, 0))}
			for range 15 {
				for range 1 + d.IntN(3) {
					d.changeNamesInside()
				}
				there, outcomes := read(t, d.there), d.fetch(agreeing)
				here := read(t, d.here)
				for name, content := range there {
					if isPlain(content) && here[name] != content && !errors.Is(outcomes[name], ErrCollision) && !errors.Is(outcomes[name], ErrNotStored) {
						t.Fatalf("%q is %q here and %q there, and the fetch reports %v", name, here[name], content, outcomes[name])
					}
				}
				d.send()
				after := slices.Collect(maps.Values(read(t, d.there)))
				for name, content := range there {
					if isPlain(content) && !slices.Contains(after, content) {
						t.Fatalf("the next sync has removed %q", name)
					}
				}
			}
		})
	}
}

// changeNamesInside creates, edits, renames or deletes a path in the environment. The names collide on a case-insensitive disk.
func (d *day) changeNamesInside() {
	anyOf := func(names ...string) string { return names[d.IntN(len(names))] }
	folderName, fileName := anyOf("src", "Src", "SRC", "lib"), anyOf("a", "A", "ü", "Ü", "u\u0308", "what?", "b")
	folder, file := d.pick(d.there, isFolder), d.pick(d.there, isPlain)
	switch kind := d.IntN(7); {
	case kind < 2 || file == "":
		write(d.t, d.there, map[string]string{filepath.Join(anyOf("", folder, folderName), fileName): fmt.Sprint(madeInside, d.Int())})
	case kind < 4:
		d.renameThere(file, filepath.Join(filepath.Dir(file), fileName))
	case kind < 6 && folder != "":
		_ = os.Rename(filepath.Join(d.there, folder), filepath.Join(d.there, filepath.Dir(folder), folderName)) // The new name may be taken.
	default:
		must(d.t, os.Remove(filepath.Join(d.there, file)))
	}
}
