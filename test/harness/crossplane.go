package harness

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/local"
)

// CrossplaneFolder returns a directory that contains Crossplane's CLI under the name that users type.
func CrossplaneFolder(t *testing.T) string {
	t.Helper()
	tools, err := local.BuildTools(t.Context(), func(line string) { t.Log(line) }, local.Crank)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.Symlink(tools.Path(local.Crank), filepath.Join(dir, "crossplane")); err != nil {
		t.Fatal(err)
	}
	return dir
}
