package files

import (
	"io"
	"io/fs"
	"os"
	"regexp"

	"github.com/steading-dev/steading/kubectl/folder"
)

var privateKey = regexp.MustCompile(`^-----BEGIN [A-Z ]*PRIVATE KEY-----`)

// permissions goes by a file's beginning on Windows. Go reports 0666 for each file there, with which no script runs and ssh refuses a key.
func (l Local) permissions(name string, info fs.FileInfo) fs.FileMode {
	switch {
	case l.System != "windows":
		return info.Mode().Perm()
	case info.IsDir(), folder.BeginsAsProgram(name):
		return 0o755
	case privateKey.Match(beginningOf(name)):
		return 0o600
	default:
		return 0o644
	}
}

// beginningOf returns nothing for a file that cannot be read.
func beginningOf(name string) []byte {
	f, err := os.Open(name) //nolint:gosec // The user names it.
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // Only read.
	start, _ := io.ReadAll(io.LimitReader(f, 64))
	return start
}
