package syncdir

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/moby/patternmatcher"

	"github.com/steading-dev/steading/kubectl/cli/filename"
)

// A Reason explains why a path is not sent. In messages it follows the words "left out".
type Reason string

// Reasons to leave a path out.
const (
	Git        Reason = "since git's history is never sent"
	Hidden     Reason = "since another mount hides it"
	Database   Reason = "since the data files of a database or volume are not sent"
	Listed     Reason = "since the compose file excludes it"
	Key        Reason = "since keys and credentials are sent only if git tracks them or they are mounted explicitly"
	Ignored    Reason = "since git ignores it"
	Special    Reason = "since it is a socket, a pipe or a device"
	Unreadable Reason = "since it cannot be read"
)

// Reasons returns all reasons in display order.
func Reasons() []Reason {
	return []Reason{Git, Hidden, Database, Listed, Key, Ignored, Special, Unreadable}
}

var (
	keyNames = []string{
		".ssh", ".aws", ".azure", ".gcloud", ".kube", ".docker", ".gnupg", ".terraform", ".netrc", ".npmrc", ".pypirc", ".pgpass",
		".git-credentials", ".vault-token", ".terraformrc", "kubeconfig", "id_rsa", "id_dsa", "id_ecdsa", "id_ed25519",
	}
	keySuffixes = []string{".tfstate", ".tfstate.backup", ".tfvars", ".kubeconfig"}
	// databaseFiles identify the data directories of PostgreSQL, MySQL and MongoDB.
	databaseFiles = []string{"PG_VERSION", "ibdata1", "WiredTiger"}
)

func isKey(name string) bool {
	return slices.Contains(keyNames, name) || slices.ContainsFunc(keySuffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
}

func isDatabase(entries []fs.FileInfo) bool {
	return slices.ContainsFunc(entries, func(e fs.FileInfo) bool { return slices.Contains(databaseFiles, e.Name()) })
}

// InGitDir reports whether a path below root is a .git directory, or is inside one. It accepts every spelling that some file system
// treats as .git, including the short name on Windows.
func InGitDir(root, local string) bool {
	below := strings.Split(filename.FoldPath(filepath.ToSlash(strings.TrimPrefix(local, root))), "/")
	return slices.Contains(below, ".git") || slices.Contains(below, "git~1")
}

// reasonFor returns the reason why a path below a source is excluded regardless of git, or "".
func (p *Plan) reasonFor(s *Source, local, name string) Reason {
	switch {
	case strings.HasSuffix(name, "/.git"):
		return Git
	case slices.Contains(s.Hidden, name):
		return Hidden
	case slices.Contains(p.Databases, local):
		return Database
	case p.Ignore != nil && matches(p.Ignore, p.shown(local)), matches(s.Ignore, name[len(s.To)+1:]):
		return Listed
	default:
		return ""
	}
}

// hasNegations reports whether the ignore patterns have negations, so that a path below an ignored directory may still be sent.
func (p *Plan) hasNegations(s *Source) bool {
	return p.Ignore != nil && p.Ignore.Exclusions() || s.Ignore != nil && s.Ignore.Exclusions()
}

// matching serializes the calls to pattern matchers. A matcher is not safe for concurrent use, because it compiles its patterns on first
// use.
var matching sync.Mutex

func matches(m *patternmatcher.PatternMatcher, name string) bool {
	if m == nil {
		return false
	}
	matching.Lock()
	defer matching.Unlock()
	found, _ := m.MatchesOrParentMatches(filepath.FromSlash(name)) // Ignore the error: the patterns were validated when they were read.
	return found
}
