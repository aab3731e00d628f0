//go:build long

package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// The archive is built with a release's compiler flags, so this test compiles all of the plugin's dependencies again.
func TestPluginArchiveRunsAndMatchesItsManifest(t *testing.T) {
	dir := t.TempDir()
	p := Plugin{RepoDir: "../..", Version: "v1.2.3", URL: "https://example.com/download/", Platforms: []string{runtime.GOOS + "/" + runtime.GOARCH}}
	if err := p.Save(t.Context(), dir); err != nil {
		t.Fatal(err)
	}
	install := exec.Command("sh", "-ec", "cat checksums.txt; sha256sum -c checksums.txt; tar xzf *.tar.gz; test -s LICENSE; ./kubectl-steading --version")
	install.Dir = dir
	out, err := install.CombinedOutput()
	if err != nil || !strings.HasSuffix(string(out), "version v1.2.3\n") {
		t.Fatalf("%v: %s", err, out)
	}
	checksum := strings.Fields(string(out))
	manifest, err := os.ReadFile(filepath.Join(dir, "steading.yaml"))
	for _, want := range []string{checksum[0], "uri: https://example.com/download/v1.2.3/" + checksum[1], "bin: kubectl-steading\n"} {
		if !strings.Contains(string(manifest), want) {
			t.Errorf("the manifest lacks %q: %v\n%s", want, err, manifest)
		}
	}
}
