package surface

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/test/upgrade/released"
)

// thisTree, firstTree and lastTree are the roots of this source tree and of the releases'.
const thisTree = "../../.."

var firstTree, lastTree string

func TestMain(m *testing.M) {
	os.Exit(released.With(thisTree, released.First, func(first string) int {
		return released.With(thisTree, released.Last, func(last string) int {
			firstTree, lastTree = first, last
			return m.Run()
		})
	}))
}

// eachRelease runs a test with the tree of each release.
func eachRelease(t *testing.T, test func(t *testing.T, oldTree string)) {
	t.Helper()
	t.Run(released.First[:7], func(t *testing.T) { test(t, firstTree) })
	t.Run(released.Last[:7], func(t *testing.T) { test(t, lastTree) })
}

func read(t *testing.T, tree, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(tree, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}
