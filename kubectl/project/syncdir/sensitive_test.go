package syncdir

import (
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/agent/filesync"
)

func TestEverySpellingOfASensitiveNameIsSensitive(t *testing.T) {
	root := t.TempDir()
	f := &Folder{Plan: &Plan{Root: root, Read: []string{filepath.Join(root, "caf\u00e9", "settings")}}, last: &Tree{}}
	for name, want := range map[string]bool{
		"compose.yaml. ": true, "com\u200cpose.yaml": true, "compo\u017fe.yaml": true, "Dockerfile ": true, "\u200c.vscode/tasks.json": true, "run.BAT.": true,
		"cafe\u0301./Settings": true, "cafe/settings": false, "src/compose.go": false, "logs/.keep": false,
	} {
		in := &Incoming{}
		in.Local = filepath.Join(root, name)
		in.Kind = filesync.File
		if got := f.isSensitive(in); got != want {
			t.Errorf("%q is sensitive: %t", name, got)
		}
	}
}

func TestEverySpellingOfTheGitDirectoryIsRecognized(t *testing.T) {
	for name, want := range map[string]bool{"a/.GIT/config": true, ".git. /hooks": true, ".g\u200cit": true, "GIT~1/config": true, ".github/x": false, "git": false} {
		if got := InGitDir("", name); got != want {
			t.Errorf("%q is in a git directory: %t", name, got)
		}
	}
}
