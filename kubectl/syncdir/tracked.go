package syncdir

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
)

// Tracked returns the set of the files whose content a commit would store as it is, in the repository that contains dir. The paths start
// with the result of [RootOf]. The set omits files whose local changes git skips, and files that a filter such as git-crypt transforms.
func Tracked(ctx context.Context, dir string) (map[string]bool, error) {
	root := RootOf(dir)
	if !isRepository(root) {
		return nil, fmt.Errorf("%s is not in a git repository: run git init, and add the project's files with git add", dir)
	}
	listed, err := git(ctx, root, nil, "ls-files", "-z", "-v", "--", ":(attr:!filter)")
	tracked := map[string]bool{}
	for _, line := range listed {
		if name, isPlain := strings.CutPrefix(line, "H "); isPlain {
			tracked[filepath.Join(root, name)] = true
		}
	}
	return tracked, err
}

// HasPrivateKey reports whether a file's content includes a private key in PEM format, or an age identity.
func HasPrivateKey(content []byte) bool { return pemKey.Match(content) || ageIdentity.Match(content) }
