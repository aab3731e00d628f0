//go:build linux

package folder

import (
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/moby/patternmatcher"

	"github.com/steading-dev/steading/agent/filesync"
)

func want[T any](t *testing.T, what string, got, wanted T) {
	t.Helper()
	if diff := cmp.Diff(wanted, got); diff != "" {
		t.Errorf("%s: -want, +got:\n%s", what, diff)
	}
}

func filesOf(t *testing.T, dir string) []string {
	t.Helper()
	all := read(t, dir)
	maps.DeleteFunc(all, func(_, content string) bool { return isFolder(content) })
	return slices.Sorted(maps.Keys(all))
}

func modeOf(t *testing.T, file string) os.FileMode {
	t.Helper()
	info, err := os.Stat(file)
	must(t, err)
	return info.Mode().Perm()
}

func TestWhatIsLeftOutIsNamed(t *testing.T) {
	w := newWorld(t, map[string]string{
		".gitignore": "vendor\n.env\n*.pyc\n.aws\n*.tfstate\n", "app.py": "", "only/app.pyc": "", "vendor/lib.php": "", "vendor/.ssh/id": "", ".env": "",
		".aws/credentials": "", "main.tfstate": "", "node_modules/a.js": "", "pg/PG_VERSION": "", "tmp/a": "", "tmp/keep": "", "out": "-> /etc",
	})
	var err error
	w.Ignore, err = patternmatcher.New([]string{"tmp", "!tmp/keep"})
	must(t, err)
	w.Settings, w.Sources[0].Hidden = []string{filepath.Join(w.here, ".env")}, []string{"project/node_modules"}
	want(t, "left out", w.scan().Left, map[Reason][]string{
		Git: {".git"}, Hidden: {"node_modules"}, Database: {"pg"}, Listed: {"tmp"}, Key: {".aws", "main.tfstate"}, Ignored: {"only/app.pyc", "vendor"},
	})
	w.send()
	sent := []string{".env", ".gitignore", "app.py", "out", "tmp/keep"}
	want(t, "sent", filesOf(t, w.there), sent)

	w.SendIgnored = true
	w.send()
	want(t, "with ignored files", filesOf(t, w.there), []string{".env", ".gitignore", "app.py", "only/app.pyc", "out", "tmp/keep", "vendor/lib.php"})
	want(t, "named as ignored", w.scan().Ignored, []string{"only/app.pyc", "vendor"})

	w.SendIgnored = false
	write(t, w.here, map[string]string{"new.pyc": ""})
	w.send()
	want(t, "taken back", filesOf(t, w.there), sent)
}

func TestWhatAnotherSourceSendsIsNotCalledLeftOut(t *testing.T) {
	w := newWorld(t, map[string]string{"assets/draft": "1"})
	w.Add(Source{Local: filepath.Join(w.here, "assets"), To: "services/worker", OverImage: true, Hidden: []string{"services/worker/draft"}})
	want(t, "left out", w.scan().Left, map[Reason][]string{Git: {".git"}})
}

func TestAMountThatNamesAnIgnoredKeySendsIt(t *testing.T) {
	w := newWorld(t, map[string]string{".gitignore": ".aws", ".aws/config": ""})
	w.Add(Source{Local: filepath.Join(w.here, ".aws"), To: "project/.aws", Named: true, ReadOnly: true})
	w.send()
	want(t, "sent", filesOf(t, w.there), []string{".aws/config", ".gitignore"})
	want(t, "left out", w.scan().Left, map[Reason][]string{Git: {".git"}})
}

func TestNothingIsSentWhileGitCannotTellWhatItIgnores(t *testing.T) {
	w := newWorld(t, nil)
	must(t, os.WriteFile(filepath.Join(w.here, ".git", "index"), []byte("damaged"), 0o600))
	if _, err := w.Scan(t.Context()); err == nil || !strings.Contains(err.Error(), "git cannot tell what it ignores") {
		t.Errorf("got %v", err)
	}
}

func TestASourceThatBecomesALinkIsNotFollowed(t *testing.T) {
	w := newWorld(t, map[string]string{"web": "-> " + t.TempDir()})
	w.Sources = []Source{{Local: filepath.Join(w.here, "web"), To: "project/web"}}
	if _, err := w.Scan(t.Context()); err == nil || !strings.Contains(err.Error(), "is not followed") {
		t.Errorf("got %v", err)
	}
}

func TestEveryUserMayWriteAndModesOfProgramsHold(t *testing.T) {
	w := newWorld(t, map[string]string{"src/a": "1", "run": "#!", "my.cnf": "", "key": "1"})
	w.send()
	must(t, os.Chmod(filepath.Join(w.there, "key"), 0o600))
	write(t, w.here, map[string]string{"key": "2"})
	w.send()
	for name, mode := range map[string]os.FileMode{"src": 0o777, "src/a": 0o666, "run": 0o777, "my.cnf": 0o644, "key": 0o600} {
		want(t, name, modeOf(t, filepath.Join(w.there, name)), mode)
	}
}

func TestGitTellsExecutablesAndLinksWhereFilesCannot(t *testing.T) {
	w := newWorld(t, map[string]string{"tool.bin": "#!", "link": "-> tool.bin"})
	w.git("add", "--all")
	must(t, errors.Join(os.Remove(filepath.Join(w.here, "link")), os.Chmod(filepath.Join(w.here, "tool.bin"), 0o644)))
	write(t, w.here, map[string]string{"link": "tool.bin"})
	w.modesFromGit = true
	w.send()
	want(t, "the copy", read(t, w.there), map[string]string{"tool.bin": "+x #!", "link": "-> tool.bin"})
}

func TestAFileThatIsMountedAloneIsWrittenInPlaceAndNeverRemoved(t *testing.T) {
	w := newWorld(t, map[string]string{"etc/site.conf": "the first"})
	w.AddPlace(filesync.Place{Path: "project/etc/site.conf", File: true})
	w.send()
	mounted, err := os.Open(filepath.Join(w.there, "etc/site.conf"))
	must(t, err)
	defer mounted.Close() //nolint:errcheck // Only read.
	write(t, w.there, map[string]string{"etc/site.conf": "theirs"})
	write(t, w.here, map[string]string{"etc/site.conf": "next"})
	want(t, "conflicts", w.send().Conflicts, []string{"project/etc/site.conf" + filesync.ConflictSuffix})
	must(t, os.RemoveAll(filepath.Join(w.here, "etc")))
	w.send()
	seen, err := io.ReadAll(mounted)
	must(t, err)
	want(t, "the mount", string(seen), "next")
	want(t, "the copy", read(t, w.there), map[string]string{"etc": "/", "etc/site.conf": "next", "etc/site.conf" + filesync.ConflictSuffix: "theirs"})
}

func TestServicesStartOnlyAfterTheWholeFirstCopyAndRestartForTheirOwnFiles(t *testing.T) {
	w := newWorld(t, map[string]string{"api/a": "1", "web/a": "1"})
	w.Places = []filesync.Place{{Path: "project/api"}, {Path: "project/web"}, {Path: "project/uploads"}}
	w.connect(-1)
	must(t, w.client.Begin())
	w.client.PutFolder("project/api")
	_, err := w.client.Inside(nil) // The folder is there, and the round is not over.
	must(t, err)
	w.connect(-1)
	want(t, "after a cut", filesync.Arrived(w.volume, "project/api"), false)
	want(t, "the first revisions", w.send().Revisions, map[string]string{"project/api": "", "project/web": "", "project/uploads": ""})
	want(t, "a folder that is missing here", filesync.Arrived(w.volume, "project/uploads"), true)
	write(t, w.here, map[string]string{"web/a": "2"})
	if r := w.send().Revisions; r["project/web"] == "" || r["project/api"] != "" || w.send().Revisions["project/web"] != r["project/web"] {
		t.Errorf("revisions after an edit of web: %v", r)
	}
}

func TestDifferencesAreKnownUntilARoundSettlesThem(t *testing.T) {
	w := newWorld(t, map[string]string{"same": "1", "both": "1", "theirs": "1", "old/file": "1"})
	w.send()
	write(t, w.there, map[string]string{"both": "2", "theirs": "2"})
	write(t, w.here, map[string]string{"both": "3", "new/file": "3"})
	must(t, os.RemoveAll(filepath.Join(w.here, "old")))
	names, changes := w.inside()
	want(t, "changed inside", names, []string{"both", "theirs"})
	want(t, "unsent", w.Unsent(t.Context(), w.client, w.scan()), []string{"project/both", "project/new/file", "project/old/file"})
	want(t, "still changed inside", w.send().Spared(changes), changes[1:])
	want(t, "unsent after a round", len(w.Unsent(t.Context(), w.client, w.scan())), 0)
}

func TestAFetchedFileIsNotSentAgain(t *testing.T) {
	w := newWorld(t, map[string]string{"db/first": "1"})
	w.Add(Source{Local: filepath.Join(w.here, "db"), To: "project/db", ReadOnly: true})
	w.send()
	write(t, w.there, map[string]string{"db/second": "2"})
	_, changes := w.inside()
	refused, err := w.Fetch(t.Context(), w.client, changes[0], BackOptions{})
	must(t, err)
	must(t, refused)
	want(t, "sent", w.send().Sent, nil)
}

func TestADamagedRecordLosesNothing(t *testing.T) {
	w := newWorld(t, map[string]string{"a": "1", "b": "2"})
	w.send()
	w.hangUp()
	record := filepath.Join(w.volume, "sync", "record")
	info, err := os.Stat(record)
	must(t, err)
	must(t, os.Truncate(record, info.Size()-3))
	w.connect(-1)
	if r := w.send(); len(r.Conflicts) > 0 || !slices.Equal(r.Sent, []string{"project/b"}) {
		t.Errorf("got %+v", r)
	}
}

func TestOnlyHarmlessFilesThatGitWouldTrackComeBack(t *testing.T) {
	outside := t.TempDir()
	w := newWorld(t, map[string]string{".gitignore": "*.pyc\ncache/\n", "lock": "1", "both": "1", "gone": "1", "settings.ini": "1", "base.yml": "services: {}"})
	w.Read = []string{filepath.Join(w.here, "settings.ini")}
	w.send()
	write(t, w.here, map[string]string{"both": "mine", "via": "-> " + outside})
	must(t, os.Remove(filepath.Join(w.there, "gone")))
	write(t, w.there, map[string]string{
		"lock": "2", "db/new/0002.py": "new", "db/new/0002.pyc": "", "cache/a": "", ".git/config": "", ".GIT/config": "", "both": "theirs", "via/a": "",
		"settings.ini": "2", "base.yml": "x", "compose.override.yaml": "", ".vscode/tasks.json": "", "run": "#!", "link": "-> /etc/passwd",
	})
	got := map[string]error{}
	_, changes := w.inside()
	for _, c := range changes {
		refused, err := w.Fetch(t.Context(), w.client, c, BackOptions{})
		must(t, err)
		got[w.Shown(c.Path)] = refused
	}
	wanted := map[string]error{
		"lock": nil, "db/new/0002.py": nil, "both": ErrEditedHere, "gone": ErrGone, "via/a": ErrBehindLink, "settings.ini": ErrActedOn, "base.yml": ErrActedOn,
		"compose.override.yaml": ErrActedOn, ".vscode/tasks.json": ErrActedOn, "run": ErrActedOn, "link": ErrActedOn,
	}
	if !maps.Equal(got, wanted) {
		t.Errorf("got %v", got)
	}
	want(t, "outside the project", filesOf(t, outside), nil)
	want(t, "here", filesOf(t, w.here), []string{".gitignore", "base.yml", "both", "db/new/0002.py", "gone", "lock", "settings.ini", "via"})

	write(t, w.here, map[string]string{"lock": "3", "db/new/0002.py": "edited"})
	want(t, "conflicts", w.send().Conflicts, []string{"project/both" + filesync.ConflictSuffix, "project/via" + filesync.ConflictSuffix})
	w.send("project/gone")
	want(t, "a file that is sent again", read(t, w.there)["gone"], "1")
}

func TestAScriptComesBackOnlyByNameAndAfterAgreement(t *testing.T) {
	w := newWorld(t, map[string]string{"run": "#!1"})
	w.send()
	write(t, w.there, map[string]string{"run": "#!2"})
	_, changes := w.inside()
	for _, agreed := range []bool{false, true} {
		shown := ""
		refused, err := w.Fetch(t.Context(), w.client, changes[0], BackOptions{Named: []string{changes[0].Local}, Agree: func(_ Change, here, inside []byte) (bool, error) {
			shown = string(here) + string(inside)
			return agreed, nil
		}})
		if must(t, err); shown != "#!1#!2" || (refused == nil) != agreed || (read(t, w.here)["run"] == "+x #!2") != agreed {
			t.Errorf("agreed %t: showed %q, got %v and %q", agreed, shown, refused, read(t, w.here))
		}
	}
	names, _ := w.inside()
	want(t, "changes afterwards", names, nil)
}

func TestAnEditInANewFolderEndsTheWait(t *testing.T) {
	w := newWorld(t, map[string]string{"a": "1"})
	n := NewNotifier()
	defer n.Close()
	for _, name := range []string{"a", "new/b", "new/b"} {
		before := w.scan()
		n.watchNew([]*Folder{w.Folder})
		write(t, w.here, map[string]string{name: time.Now().String()})
		must(t, n.Wait(t.Context(), time.Hour, w.Folder)) // With so slow a scan, only an event ends it.
		want(t, "changed "+name, w.scan().Changed(before, ""), true)
	}
}

func TestTheWaitRestsAgainAfterAFolderWithFoldersWasRenamed(t *testing.T) {
	w := newWorld(t, map[string]string{"old/inner/a": "1"})
	n := NewNotifier()
	defer n.Close()
	folders := []*Folder{w.Folder}
	w.scan()
	n.watchNew(folders)
	must(t, os.Rename(filepath.Join(w.here, "old"), filepath.Join(w.here, "new")))
	w.scan()
	want(t, "new folders after the rename", n.watchNew(folders), true)
	want(t, "new folders after that", n.watchNew(folders), false)
	want(t, "the inner folder is watched", slices.Contains(n.watcher.WatchList(), filepath.Join(w.here, "new", "inner")), true)
}
