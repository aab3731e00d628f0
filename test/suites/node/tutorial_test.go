//go:build node

package node

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/steading-dev/steading/test/scenarios/tutorial"
)

// testTutorial runs the code blocks of the tutorial in one shell. They deploy a compose file, request the application, make an edit, and
// back up and restore the database.
func testTutorial(t *testing.T) {
	dir, registry := t.TempDir(), suite.Registry.Host()
	script := tutorial.Script(t, "../../..", tutorial.PushPostgres(t, registry), registry+"/local/busybox:1")
	file := filepath.Join(dir, "tutorial.sh")
	must(t, os.WriteFile(file, []byte(script), 0o600))
	tutorial.Judge(t, typed(t, "TMPDIR="+dir+" XDG_CACHE_HOME="+dir+" XDG_CONFIG_HOME="+dir+" timeout 20m bash -e "+file))
}
