package folder

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/moby/patternmatcher"
)

// A Reason says why a path is not sent. It completes "left out".
type Reason string

// Reasons to leave a path out.
const (
	Git        Reason = "since git's history is never sent"
	Hidden     Reason = "since another mount hides it"
	Database   Reason = "as a database's or a volume's own files"
	Listed     Reason = "as the compose file says"
	Key        Reason = "as keys or logins, unless git tracks them or a mount names them"
	Ignored    Reason = "since git ignores it"
	Special    Reason = "since it is a socket, a pipe or a device"
	Unreadable Reason = "since it cannot be read"
)

// Reasons lists them in the order in which they are shown.
func Reasons() []Reason {
	return []Reason{Git, Hidden, Database, Listed, Key, Ignored, Special, Unreadable}
}

var (
	keyNames = []string{
		".ssh", ".aws", ".azure", ".gcloud", ".kube", ".docker", ".gnupg", ".terraform", ".netrc", ".npmrc", ".pypirc", ".pgpass",
		".git-credentials", ".vault-token", ".terraformrc", "kubeconfig", "id_rsa", "id_dsa", "id_ecdsa", "id_ed25519",
	}
	keySuffixes = []string{".tfstate", ".tfstate.backup", ".tfvars", ".kubeconfig"}
	// databaseFiles are in the folders of PostgreSQL, MySQL and MongoDB.
	databaseFiles = []string{"PG_VERSION", "ibdata1", "WiredTiger"}
)

func isKey(name string) bool {
	return slices.Contains(keyNames, name) || slices.ContainsFunc(keySuffixes, func(suffix string) bool { return strings.HasSuffix(name, suffix) })
}

func isDatabase(entries []fs.FileInfo) bool {
	return slices.ContainsFunc(entries, func(e fs.FileInfo) bool { return slices.Contains(databaseFiles, e.Name()) })
}

// reasonFor says why a path below a source is left out whatever git says of it, or is empty.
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

// makesExceptions reports whether something below a listed folder may be sent all the same.
func (p *Plan) makesExceptions(s *Source) bool {
	return p.Ignore != nil && p.Ignore.Exclusions() || s.Ignore != nil && s.Ignore.Exclusions()
}

// matching is held because a matcher compiles its patterns at their first use.
var matching sync.Mutex

func matches(m *patternmatcher.PatternMatcher, name string) bool {
	if m == nil {
		return false
	}
	matching.Lock()
	defer matching.Unlock()
	found, _ := m.MatchesOrParentMatches(filepath.FromSlash(name)) // The patterns were checked when they were read.
	return found
}
