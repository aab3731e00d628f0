//go:build linux

package syncdir

import (
	"errors"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/moby/patternmatcher"

	"github.com/steading-dev/steading/agent/filesync"
)

func want[T any](t *testing.T, what string, got, wanted T) {
	t.Helper()
	if diff := cmp.Diff(wanted, got, cmpopts.EquateErrors(), cmp.AllowUnexported(Change{})); diff != "" {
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

func TestSmallFilesCountWithTheirInodes(t *testing.T) {
	tree := newWorld(t, map[string]string{"a": "", "b": "", "c": ""}).scan()
	if got := tree.VolumeBytes(); got < 3*16<<10 || got <= tree.Bytes {
		t.Errorf("three empty files with %d bytes of blocks count as %d bytes", tree.Bytes, got)
	}
}

func TestExcludedPathsAreReported(t *testing.T) {
	w := newWorld(t, map[string]string{
		".gitignore": "vendor\n.env\n*.pyc\n.aws\n", "app.py": "", "only/app.pyc": "", "vendor/lib.php": "", "vendor/.ssh/id": "", ".env": "",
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

func TestKeysAreExcludedUnlessGitTracksThem(t *testing.T) {
	w := newWorld(t, map[string]string{
		".npmrc": "token", "deploy/id_ed25519": "", "infra/terraform.tfstate": "", "web/.npmrc": "registry", ".docker/Dockerfile": "", ".docker/config.json": "",
	})
	w.git("add", "web/.npmrc", ".docker/Dockerfile")
	keys := []string{".docker/config.json", ".npmrc", "deploy/id_ed25519", "infra/terraform.tfstate"}
	tracked := []string{".docker/Dockerfile", "web/.npmrc"}
	want(t, "named as keys", w.scan().Left[Key], keys)
	w.send()
	want(t, "on the volume", filesOf(t, w.there), tracked)
	for what, s := range map[string]Selection{"in a layer": {Local: w.here}, "in the Secret": {Local: w.here, WithIgnored: true}} {
		files, left := selected(t, s)
		want(t, what, files, tracked)
		want(t, "keys named "+what, left, keys)
	}
}

func TestAMountedGitDirectoryIsNotSent(t *testing.T) {
	for _, name := range []string{".git", ".git/config", ".git/hooks"} {
		w := newWorld(t, map[string]string{".git/hooks/token": "secret"})
		local := filepath.Join(w.here, name)
		w.Sources = []Source{{Local: local, To: "project/" + name, ReadOnly: true, Named: true}}
		want(t, "left out", w.scan().Left[Git], []string{name})
		w.Update(t.Context(), []string{local, filepath.Join(w.here, ".git/hooks/token")})
		want(t, "files to send from "+name, len(w.last.files), 0)
		files, _ := selected(t, Selection{Local: local, WithIgnored: true})
		want(t, "files selected from "+name, len(files), 0)
	}
}

func TestAgeIdentityIsExcludedAndATLSKeyIsReported(t *testing.T) {
	const private = "-----BEGIN EC PRIVATE KEY-----\n"
	w := newWorld(t, map[string]string{
		"kit.key": "# created\nAGE-SECRET-KEY-1", "id_dsa": "", "tls.key": private, "tracked.pem": private, "ca.pem": "-----BEGIN CERTIFICATE-----",
	})
	w.git("add", "tracked.pem")
	want(t, "left out", w.scan().Left[Key], []string{"id_dsa", "kit.key"})
	want(t, "named", w.scan().SentKeys, []string{"tls.key"})
	w.send()
	want(t, "sent", filesOf(t, w.there), []string{"ca.pem", "tls.key", "tracked.pem"})
	write(t, w.here, map[string]string{"new.key": "AGE-SECRET-KEY-2"})
	_, ok := w.Update(t.Context(), []string{filepath.Join(w.here, "new.key")})
	want(t, "a new one is sent without a scan", ok, false)
}

// selected returns the names of a selection's files and symlinks, with "+x " before an executable, and the names of the excluded key files.
func selected(t *testing.T, s Selection) (names, keys []string) {
	t.Helper()
	files, keys, err := s.List(t.Context())
	must(t, err)
	for _, f := range files {
		if f.Executable {
			names = append(names, "+x "+f.Name)
		} else if f.Kind != filesync.Folder {
			names = append(names, f.Name)
		}
	}
	return names, keys
}

func TestSelectionIncludesIgnoredFilesOnlyOnRequestOrWithoutOthers(t *testing.T) {
	w := newWorld(t, map[string]string{
		".gitignore": "*.pem\ndist/*\n", "tls/a.pem": "", "tls/a/b": "", "tls/a-b": "", "dist/app.js": "", "dist/.keep": "", "dist/.aws/config": "",
	})
	w.git("add", "--force", "dist/.keep")
	for _, c := range []struct {
		Selection
		files []string
	}{
		{Selection{Local: filepath.Join(w.here, "tls")}, []string{"a/b", "a-b"}},
		{Selection{Local: filepath.Join(w.here, "tls"), WithIgnored: true, Without: []string{"a"}}, []string{"a-b", "a.pem"}},
		{Selection{Local: filepath.Join(w.here, "dist")}, []string{".keep", "app.js"}},
		{Selection{Local: filepath.Join(w.here, "tls/a.pem")}, []string{""}},
	} {
		files, _ := selected(t, c.Selection)
		want(t, c.Local, files, c.files)
	}
	if _, _, err := (Selection{Local: w.here, Max: 3}).List(t.Context()); !errors.Is(err, ErrTooMany) {
		t.Errorf("beyond its limit: %v", err)
	}
}

func TestIgnoredNameIsExcludedWithPrecomposedUnicode(t *testing.T) {
	w := newWorld(t, map[string]string{".gitignore": "*.sql", "donne\u0301es.sql": ""})
	w.git("config", "core.precomposeUnicode", "true")
	git, err := exec.LookPath("git")
	must(t, err)
	programs := t.TempDir()
	write(t, programs, map[string]string{"git": "#!/bin/sh\n" + git + " \"$@\" | LC_ALL=C sed 's/e\u0301/\u00e9/g'"}) // Make git print composed Unicode names, as on macOS.
	t.Setenv("PATH", programs+":"+os.Getenv("PATH"))
	want(t, "left out", w.scan().Left[Ignored], []string{"donne\u0301es.sql"})
}

func TestModesComeFromGitWhereEveryFileIsExecutable(t *testing.T) {
	w := newWorld(t, map[string]string{"package.json": "{}", "tool.bin": "", "new.sh": "#!", "server": "\x7fELF"})
	w.git("add", "--chmod=+x", "tool.bin")
	w.git("config", "core.fileMode", "false")
	for _, name := range filesOf(t, w.here) {
		must(t, os.Chmod(filepath.Join(w.here, name), 0o777))
	}
	files, _ := selected(t, Selection{Local: w.here})
	want(t, "in a layer", files, []string{"+x new.sh", "package.json", "+x server", "+x tool.bin"})
	w.send()
	write(t, w.there, map[string]string{"package.json": "{1}", "tool.bin": "2"})
	want(t, "fetched", w.fetch(FetchOptions{}), map[string]error{"package.json": nil, "tool.bin": ErrSensitive})
}

func TestFilesOfAnotherSourceAreNotReportedAsExcluded(t *testing.T) {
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

func TestNothingIsSentIfGitCannotListIgnoredFiles(t *testing.T) {
	w := newWorld(t, nil)
	must(t, os.WriteFile(filepath.Join(w.here, ".git", "index"), []byte("damaged"), 0o600))
	if _, err := w.Scan(t.Context()); err == nil || !strings.Contains(err.Error(), "cannot list the git-ignored files") {
		t.Errorf("got %v", err)
	}
	if _, _, err := (Selection{Local: w.here}).List(t.Context()); err == nil || !strings.Contains(err.Error(), "cannot list the git-ignored files") {
		t.Errorf("for a layer: got %v", err)
	}
}

func TestASourceThatBecomesALinkIsNotFollowed(t *testing.T) {
	w := newWorld(t, map[string]string{"web": "-> " + t.TempDir()})
	w.Sources = []Source{{Local: filepath.Join(w.here, "web"), To: "project/web"}}
	if _, err := w.Scan(t.Context()); err == nil || !strings.Contains(err.Error(), "is not followed") {
		t.Errorf("got %v", err)
	}
}

func TestSyncedFilesAreWritableAndKeepModesSetRemotely(t *testing.T) {
	w := newWorld(t, map[string]string{"src/a": "1", "run": "#!", "my.cnf": "", "key": "1"})
	w.send()
	must(t, os.Chmod(filepath.Join(w.there, "key"), 0o600))
	write(t, w.here, map[string]string{"key": "2"})
	w.send()
	for name, mode := range map[string]os.FileMode{"src": 0o777, "src/a": 0o666, "run": 0o777, "my.cnf": 0o644, "key": 0o600} {
		want(t, name, modeOf(t, filepath.Join(w.there, name)), mode)
	}
}

func TestGitIndexProvidesModesIfTheFileSystemHasNone(t *testing.T) {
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
	w.AddPlace(filesync.MountPoint{Path: "project/etc/site.conf", File: true})
	w.send()
	mounted, err := os.Open(filepath.Join(w.there, "etc/site.conf"))
	must(t, err)
	defer mounted.Close() //nolint:errcheck // The file was only read.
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
	w.Places = []filesync.MountPoint{{Path: "project/api"}, {Path: "project/web"}, {Path: "project/uploads"}}
	w.connect(-1)
	must(t, w.client.Begin())
	w.client.PutFolder("project/api")
	_, err := w.client.RemoteChanges(nil) // The directory exists, and the round is still open.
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

func TestDifferencesAreReportedUntilTheyAreSynced(t *testing.T) {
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
