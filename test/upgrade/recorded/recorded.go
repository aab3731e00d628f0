package recorded

import (
	"path/filepath"

	"github.com/steading-dev/steading/test/upgrade/released"
)

// Dir returns the folder with a release's data, relative to the root of the repository.
func Dir(r released.Release) string {
	return filepath.Join("test/upgrade/recorded/testdata", r.Version)
}

// Formats returns how many formats of bundles a release wrote. They are numbered from 1.
func Formats(r released.Release) (n int) {
	for _, since := range []string{"v0.2.0", "v0.3.0", "v0.7.0"} {
		if r.Since(since) {
			n++
		}
	}
	return n
}
