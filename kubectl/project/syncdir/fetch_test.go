//go:build linux

package syncdir

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/filesync"
)

func TestFetchedFilesThatAScanLeavesOutStayInTheEnvironment(t *testing.T) {
	w := newWorld(t, map[string]string{".gitignore": "uploads/\n", "page": "1"})
	w.send()
	write(t, w.there, map[string]string{"uploads/a": "photo", "main.tfstate": "state"})
	want(t, "fetched", w.fetch(FetchOptions{}, "uploads"), map[string]error{"uploads/a": nil, "main.tfstate": nil})
	want(t, "removed by the next sync", w.send().Removed, nil)
	want(t, "fetched again", w.fetch(FetchOptions{}), map[string]error{})
	must(t, os.RemoveAll(filepath.Join(w.here, "uploads")))
	w.send()
	want(t, "there", filesOf(t, w.there), []string{".gitignore", "main.tfstate", "page", "uploads/a"})
}

func TestAFetchedFileStaysInTheEnvironmentWhenGitIgnoresItLater(t *testing.T) {
	w := newWorld(t, nil)
	w.send()
	write(t, w.there, map[string]string{"uploads/a": "photo"})
	w.fetch(FetchOptions{})
	w.send()
	write(t, w.here, map[string]string{".gitignore": "uploads/"})
	want(t, "removed", w.send().Removed, nil)
	want(t, "there", read(t, w.there)["uploads/a"], "photo")
}

func TestFilesFetchedByAColleagueSurviveTheOwnersNextSync(t *testing.T) {
	w, colleague := newWorld(t, nil), newWorld(t, nil)
	w.send()
	write(t, w.there, map[string]string{"report": "1"})
	colleague.client = w.client
	want(t, "fetched", colleague.fetch(FetchOptions{Copies: true}), map[string]error{"report": nil})
	w.send()
	want(t, "there", filesOf(t, w.there), []string{"report"})
}

func TestFetchingChangesNoFileInTheEnvironment(t *testing.T) {
	w := newWorld(t, map[string]string{"app.db": "0", "run": "#!0"})
	w.send()
	write(t, w.there, map[string]string{"app.db": "1", "run": "#!1", "private": "1"})
	must(t, os.Chmod(filepath.Join(w.there, "private"), 0o600))
	w.fetch(answering(func([]*Incoming) bool {
		write(t, w.there, map[string]string{"run": "#!2"})
		return true
	}))
	want(t, "here", read(t, w.here), map[string]string{"app.db": "1", "run": "+x #!1", "private": "1"})
	want(t, "there", read(t, w.there), map[string]string{"app.db": "1", "run": "+x #!2", "private": "1"})
	want(t, "the mode", modeOf(t, filepath.Join(w.there, "private")), 0o600)

	write(t, w.there, map[string]string{"app.db": "2"})
	r := w.send()
	want(t, "a live file after the next sync", read(t, w.there)["app.db"], "2")
	want(t, "sent", r.Sent, nil)
	want(t, "the mode after the next sync", modeOf(t, filepath.Join(w.there, "private")), fs.FileMode(0o600))
}

func TestEditingAFetchedFileDoesNotCauseAConflict(t *testing.T) {
	w := newWorld(t, map[string]string{"db/first": "1"})
	w.send()
	write(t, w.there, map[string]string{"db/first": "2", "db/new/second": "2"})
	w.fetch(FetchOptions{})
	write(t, w.here, map[string]string{"db/first": "3", "db/new/second": "3"})
	want(t, "conflicts", w.send().Conflicts, nil)
	want(t, "there", read(t, w.there), read(t, w.here))
}

func TestAWatchWithAnOlderScanLeavesFetchedFilesAlone(t *testing.T) {
	w := newWorld(t, map[string]string{"lock": "1"})
	w.send()
	watch := New(w.Plan)
	older, err := watch.Scan(t.Context())
	must(t, err)
	write(t, w.there, map[string]string{"lock": "22", "migration": "1"})
	w.fetch(FetchOptions{})
	r, err := watch.Send(t.Context(), w.client, older, SendOptions{})
	must(t, err)
	want(t, "sent or removed", append(r.Sent, r.Removed...), nil)
}

func TestOnlyHarmlessUnignoredFilesAreFetchedWithoutAPrompt(t *testing.T) {
	outside := t.TempDir()
	w := newWorld(t, map[string]string{".gitignore": "*.pyc\ncache/\n", "lock": "1", "both": "1", "gone": "1", "settings.ini": "1", "base.yml": "services: {}"})
	w.Read = []string{filepath.Join(w.here, "settings.ini")}
	w.send()
	write(t, w.here, map[string]string{"both": "mine", "via": "-> " + outside})
	must(t, os.Remove(filepath.Join(w.there, "gone")))
	write(t, w.there, map[string]string{
		"lock": "2", "db/new/0002.py": "new", "db/new/0002.pyc": "", "cache/a": "", ".git/config": "", ".GIT/config": "", "both": "theirs", "via/a": "", "log/.keep": "",
	})
	wanted := map[string]error{"lock": nil, "db/new/0002.py": nil, "log/.keep": nil, "both": ErrEditedHere, "gone": ErrDeletion, "via/a": ErrBehindLink}
	for name, content := range map[string]string{
		"settings.ini": "2", "base.yml": "x", "compose.override.yaml": "", ".vscode/tasks.json": "", ".vscode/.keep": "", "full/.keep": "text", "run": "#!",
		"link": "-> /etc/passwd", "gradlew.bat": "", "mvnw.CMD": "", "setup.ps1": "", "tool.exe.": "",
	} {
		write(t, w.there, map[string]string{name: content})
		wanted[name] = ErrSensitive
	}
	want(t, "outcomes", w.fetch(FetchOptions{}, "."), wanted)
	want(t, "outside the project", filesOf(t, outside), nil)
	want(t, "here", filesOf(t, w.here), []string{".gitignore", "base.yml", "both", "db/new/0002.py", "gone", "lock", "log/.keep", "settings.ini", "via"})

	want(t, "conflicts", w.send().Conflicts, []string{"project/both" + filesync.ConflictSuffix, "project/via" + filesync.ConflictSuffix})
	w.send("project/gone")
	want(t, "a file that is sent again", read(t, w.there)["gone"], "1")
}

func TestScriptsAndDeletionsShareOnePrompt(t *testing.T) {
	w := newWorld(t, map[string]string{"run": "#!1", "views/posts/index": "1", "views/home": "1", "edited": "1"})
	w.send()
	write(t, w.there, map[string]string{"run": "#!2"})
	write(t, w.here, map[string]string{"edited": "mine"})
	must(t, os.RemoveAll(filepath.Join(w.there, "views/posts")))
	must(t, os.Remove(filepath.Join(w.there, "edited")))
	before := read(t, w.here)
	for _, refused := range []error{ErrDeclined, nil} {
		want(t, "here before an agreement", read(t, w.here), before)
		var shown []string
		outcomes := w.fetch(answering(func(asked []*Incoming) bool {
			for _, in := range asked {
				shown = append(shown, w.Shown(in.Path)+" "+string(in.Here)+">"+string(in.Inside))
			}
			return refused == nil
		}))
		want(t, "the question", shown, []string{"run #!1>#!2", "views/posts/index 1>"})
		want(t, "outcomes", outcomes, map[string]error{"run": refused, "views/posts/index": refused, "edited": ErrEditedHere})
	}
	want(t, "here", read(t, w.here), map[string]string{"run": "+x #!2", "views": "/", "views/home": "1", "edited": "mine"})
	want(t, "conflicts", w.send().Conflicts, nil)
	want(t, "there", read(t, w.there), read(t, w.here))
}

func TestEditDuringThePromptIsKept(t *testing.T) {
	w := newWorld(t, map[string]string{"run": "#!1", "gone": "1"})
	w.send()
	write(t, w.there, map[string]string{"run": "#!2"})
	must(t, os.Remove(filepath.Join(w.there, "gone")))
	outcomes := w.fetch(answering(func([]*Incoming) bool {
		write(t, w.here, map[string]string{"run": "#!mine", "gone": "mine"})
		return true
	}))
	want(t, "outcomes", outcomes, map[string]error{"run": ErrEditedHere, "gone": ErrEditedHere})
}

func TestDeletionOfAFetchedFileIsFetchedWithoutASync(t *testing.T) {
	w := newWorld(t, nil)
	w.send()
	write(t, w.there, map[string]string{"views/posts/index": "1"})
	w.fetch(agreeing)
	must(t, os.RemoveAll(filepath.Join(w.there, "views")))
	want(t, "outcomes", w.fetch(agreeing), map[string]error{"views/posts/index": nil})
	want(t, "here", read(t, w.here), map[string]string{})
}

func TestANewIgnoreFileArrivesBeforeTheKeyThatItHides(t *testing.T) {
	w := newWorld(t, nil)
	w.send()
	write(t, w.there, map[string]string{
		"app/.gitignore": "/config/master.key\nnode_modules/\n/tmp/*\n!/tmp/.keep\n", "app/config/master.key": "secret", "app/config/routes": "1",
		"app/node_modules/.bin/tool": "#!", "app/tmp/.keep": "", "app/tmp/cache/a": "",
	})
	want(t, "without a question", w.fetch(FetchOptions{}), map[string]error{
		"app/.gitignore": ErrSensitive, "app/config/master.key": ErrUnhidden, "app/config/routes": nil, "app/tmp/.keep": nil,
	})
	want(t, "after it", w.fetch(agreeing), map[string]error{"app/.gitignore": nil, "app/config/master.key": nil})
	untracked, err := git(t.Context(), w.here, nil, "ls-files", "-z", "--others", "--exclude-standard")
	must(t, err)
	want(t, "what git would add", strings.Join(untracked, " "), "app/.gitignore app/config/routes app/tmp/.keep")
	want(t, "removed by the next sync", w.send().Removed, nil)
}
