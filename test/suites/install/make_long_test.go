//go:build node && long

package install

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/local"
)

func TestMakeInstallInstallsFromSource(t *testing.T) {
	c := newClusterWith(t, oldestHelm, func(context.Context, *local.Registry, func(string)) error { return nil })
	clone, err := local.ModuleDir(t.Context())
	must(t, err)
	goProgram, err := exec.LookPath("go")
	must(t, err)
	// Give the operator's shell this machine's Go settings, so that it uses the same caches.
	settings, err := exec.CommandContext(t.Context(), "go", "env", "GOCACHE", "GOMODCACHE", "GOPROXY", "GOFLAGS").Output()
	must(t, err)
	s := strings.Split(string(settings), "\n")
	c.env = append(c.env, "GOCACHE="+s[0], "GOMODCACHE="+s[1], "GOPROXY="+s[2], "GOFLAGS="+s[3], "CLONE="+clone, "PLATFORMS=linux/"+runtime.GOARCH)
	removeNewKeyFiles(t, clone)

	c.run(t, "PATH="+filepath.Dir(goProgram)+`:$PATH make -C "$CLONE" install REGISTRY=$HOST/you BASE= \
  INSTALLFLAGS="--yes --tenant acme --plain-http --crossplane-chart $(echo $PWD/crossplane-*.tgz) --crossplane-values $PWD/crossplane.yaml"`,
		"/you/charts/steading", "blocks a packet", "is ready")
	c.run(t, "go/bin/kubectl-steading install", "Nothing was changed")
	c.run(t, "go/bin/kubectl-steading uninstall --dry-run", "Uninstall Crossplane")
}

// removeNewKeyFiles removes the files with backup keys that the test adds to a directory, when the test ends.
func removeNewKeyFiles(t *testing.T, dir string) {
	t.Helper()
	list := func() []string {
		files, err := filepath.Glob(filepath.Join(dir, "backup-keys-*.yaml"))
		must(t, err)
		return files
	}
	before := list()
	t.Cleanup(func() {
		for _, file := range list() {
			if !slices.Contains(before, file) {
				must(t, os.Remove(file))
			}
		}
	})
}
