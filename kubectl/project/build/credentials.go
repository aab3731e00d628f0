package build

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/moby/patternmatcher"

	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// separateCredentials splits the files of a context into those for the build, and the credentials that git does not track and no exception
// among the patterns of the ignore file names.
func (c localContext) separateCredentials(ctx context.Context, all []file, patterns []string) (files, credentials []file, _ error) {
	var index syncdir.Index
	keyFolders := map[string]string{}
	for _, f := range all {
		key := c.outermostKey(f, keyFolders)
		include := key == "" || slices.ContainsFunc(patterns, func(p string) bool { return strings.HasPrefix(p, "!") && namesKey(p[1:], key, f.name) })
		if !include {
			var err error
			include, err = index.Tracks(ctx, f.path)
			if err != nil {
				return nil, nil, err
			}
		}
		if include {
			files = append(files, f)
		} else if !f.info.IsDir() {
			f.key = key
			credentials = append(credentials, f)
		}
	}
	return files, credentials, nil
}

// outermostKey returns the name of the outermost credential at or above a file, such as .aws for .aws/config, or "". known caches the results.
// The parent directories are checked too, because the list omits an ignored directory from which a file is re-included.
func (c localContext) outermostKey(f file, known map[string]string) string {
	key, found := known[f.name]
	if found || f.name == "" {
		return key
	}
	if parent := path.Dir(f.name); parent != "." {
		key, found = known[parent]
		if !found {
			above := file{path: filepath.Dir(f.path), name: parent}
			above.info, _ = os.Lstat(above.path)
			if above.info != nil { // If the directory is gone, reading the file fails later.
				key = c.outermostKey(above, known)
			}
		}
	}
	if key == "" && c.isCredential(f) {
		key = f.name
	}
	if f.info.IsDir() {
		known[f.name] = key
	}
	return key
}

func (c localContext) isCredential(f file) bool {
	if strings.Contains("/"+f.name, "/.git/") {
		return holdsGitCredential(f)
	}
	return syncdir.IsCredential(f.path, f.info) || len(c.secretFiles) > 0 && slices.Contains(c.secretFiles, filepath.Join(c.folder, f.name))
}

var (
	// gitSettings matches the files of a git directory that can record a remote's URL or a setting.
	gitSettings = regexp.MustCompile(`/(config|config[.]worktree|FETCH_HEAD|logs/.*|[^/]*credentials[^/]*)$`)
	// gitCredential matches a URL with a user or a token, and a setting whose value can be a secret.
	gitCredential = regexp.MustCompile(`(?im)https?://[^/\s]*@|^\s*(extraheader|[\w-]*(pass|token|secret)[\w-]*)\s*=|^\s*helper\s*=\s*"?!`)
)

// holdsGitCredential reports whether a file in a git directory has a stored credential. The other files stay, because many builds run git
// to find their version.
func holdsGitCredential(f file) bool {
	if !f.info.Mode().IsRegular() || !gitSettings.MatchString(f.name) {
		return false
	}
	text, _ := os.ReadFile(f.path) // A file that cannot be read cannot be sent either.
	return gitCredential.Match(text)
}

// namesKey reports whether a pattern selects a file by the name of a credential. key is the outermost credential at or above the file. A
// pattern such as src or src/* does not name src/.env.
func namesKey(pattern, key, name string) bool {
	pattern = strings.TrimPrefix(path.Join("/", pattern), "/")
	for pattern != "" && strings.Trim(path.Base(pattern), "*?.") == "" {
		pattern, _ = path.Split(pattern)
		pattern = strings.TrimSuffix(pattern, "/")
	}
	matches := func(name string) bool {
		found, _ := patternmatcher.MatchesOrParentMatches(name, []string{pattern}) // An invalid pattern names nothing.
		return found
	}
	return pattern != "" && matches(name) && !matches(path.Dir(key))
}
