package folder

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// scriptExtensions are those of the files that a sync opens to see whether they are programs. Opening all is slow on Windows.
var scriptExtensions = []string{"", ".sh", ".bash", ".py", ".rb", ".pl"}

// modeOf lets every user write. MySQL would ignore its settings then.
func (s *Source) modeOf(name string, local fs.FileMode) fs.FileMode {
	mode := fs.FileMode(0o666)
	if s.ReadOnly || strings.HasSuffix(name, ".cnf") {
		mode = 0o644
	}
	if local&0o100 != 0 {
		mode |= 0o111
	}
	return mode
}

// guessesMode reports whether a file's own mode means nothing. No file is executable on Windows, and every file of a Windows drive is so
// under WSL, where git has core.fileMode off.
func (w walk) guessesMode(at spot, own fs.FileMode) bool {
	return w.modesFromGit || at.git != nil && at.git.modes != nil && own&0o100 != 0
}

// guessMode asks git, and then the file's first bytes: a script that was added on Windows is no executable in git.
func (w walk) guessMode(at spot, now stamp) fs.FileMode {
	if at.git != nil && at.git.modes[at.git.keyOf(at.local)] != 0 {
		return at.git.modes[at.git.keyOf(at.local)]
	}
	if w.selection == nil && !slices.Contains(scriptExtensions, filepath.Ext(at.local)) {
		return 0o644
	}
	if w.last != nil {
		if was := w.last.files[at.name]; was.guessed && was.stamp == now && !was.Executable() {
			return 0o644
		}
	}
	if BeginsAsProgram(at.local) {
		return 0o755
	}
	return 0o644
}

// BeginsAsProgram reports whether a file is a script or a Linux program, for a computer whose modes cannot tell.
func BeginsAsProgram(local string) bool {
	f, err := os.Open(local) //nolint:gosec // A file of the caller's project.
	if err != nil {
		return false
	}
	defer f.Close() //nolint:errcheck // Only read.
	first := make([]byte, 4)
	_, _ = f.Read(first)
	return bytes.HasPrefix(first, []byte("#!")) || string(first) == "\x7fELF"
}
