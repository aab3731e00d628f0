package syncdir

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// maxKeyFile is the size of the largest file that is searched for a key.
const maxKeyFile = 32 << 10

var (
	ageIdentity = regexp.MustCompile(`(?m)^AGE-SECRET-KEY-`)
	pemKey      = regexp.MustCompile(`(?m)^-----BEGIN [A-Z ]*PRIVATE KEY-----`)
)

// mayHoldKey reports whether a file with this name has to be read to determine whether it is a key.
func mayHoldKey(name string) bool {
	return slices.Contains([]string{".key", ".pem", ".agekey"}, filepath.Ext(name)) || name == "key.txt" || name == "keys.txt"
}

// mayBeKey reports whether a volume path might be excluded as a key file.
func mayBeKey(name string) bool {
	return mayHoldKey(filepath.Base(name)) || slices.ContainsFunc(strings.Split(name, "/"), isKey)
}

// keyText returns the content of a file that may contain a key, and nil for any other file.
func keyText(local string, info fs.FileInfo) []byte {
	if !mayHoldKey(info.Name()) {
		return nil
	}
	return readKeyCandidate(local, info)
}

// readKeyCandidate returns the content of a regular file that is small enough to be a key, and nil for any other file.
func readKeyCandidate(local string, info fs.FileInfo) []byte {
	if !info.Mode().IsRegular() || info.Size() > maxKeyFile {
		return nil
	}
	text, _ := os.ReadFile(local) //nolint:gosec // A file of the caller's project. One that cannot be read is not sent either.
	return text
}

// noteSentKey adds a private key file that git does not track to the tree's SentKeys. The file is still sent, because a development server
// may need it for its TLS certificate.
func (w walk) noteSentKey(ctx context.Context, at walkEntry) error {
	if w.selection != nil || at.ignored || slices.Contains(w.Settings, at.local) {
		return nil
	}
	tracked, err := at.git.tracks(ctx, at.local)
	if err == nil && !tracked {
		w.tree.SentKeys = append(w.tree.SentKeys, w.shown(at.local))
	}
	return err
}
