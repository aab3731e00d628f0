//go:build node

package node

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/tutorial"
)

// testTutorial goes from a compose file to the application's answer, and through an edit and a backup and a restore of its database. It runs the
// page's blocks in one shell.
func testTutorial(t *testing.T) {
	dir, registry := t.TempDir(), suite.Registry.Host()
	script := tutorial.Script(t, tutorial.PushPostgres(t, registry), registry+"/local/busybox:1")
	script = strings.Replace(script, "stop globex/web", "stop globex/web --dry-run=server", 1) // Another test needs the environment, and then stops it.
	file := filepath.Join(dir, "tutorial.sh")
	must(t, os.WriteFile(file, []byte(script), 0o600))
	tutorial.Judge(t, typed(t, "TMPDIR="+dir+" XDG_CACHE_HOME="+dir+" XDG_CONFIG_HOME="+dir+" timeout 20m bash -e "+file))
}
