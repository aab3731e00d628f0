//go:build node

package upgrade

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
)

// prepareRelease makes the only changes to the release's source tree. None of them affects a binary or a template.
func prepareRelease() error {
	return errors.Join(markPackages(), lowerRuntimeChart())
}

// markPackages gives each of the release's packages a different digest from this tree's, even if the binary is the same. On upgrade,
// Crossplane then creates a new package revision, and transfers the CRDs to it.
func markPackages() error {
	readmes, err := filepath.Glob(filepath.Join(oldTree, "package/*-*/README.md"))
	for _, file := range readmes {
		err = errors.Join(err, edit(file, func(text string) string { return text + "\nThis is " + from.Version + ".\n" }))
	}
	return err
}

// lowerRuntimeChart turns the version of the release's runtime chart into a prerelease, if this tree's chart has the same version. The
// images named agent, gate and unit are tagged with that version, so the node would otherwise keep running the release's images.
func lowerRuntimeChart() error {
	const file = "package/charts/runtime/Chart.yaml"
	ours, err := chartutil.LoadChartfile(filepath.Join(thisTree, file))
	if err != nil {
		return err
	}
	line := "\nversion: " + ours.Version
	return edit(filepath.Join(oldTree, file), strings.NewReplacer(line+"\n", line+"-released\n").Replace)
}

func edit(file string, change func(string) string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, []byte(change(string(text))), 0o600)
}

// withReleasedPlugin returns the same user with the plugin of the release.
func withReleasedPlugin(t *testing.T, u harness.PluginUser) harness.PluginUser {
	t.Helper()
	program, err := build.Options{RepoDir: oldTree, BuildFlags: toolchain.BuildFlags()}.Binary(t.Context(), "./kubectl/cmd/kubectl-steading")
	must(t, err)
	u.Program = filepath.Join(t.TempDir(), "kubectl-steading")
	must(t, os.WriteFile(u.Program, program, 0o700))
	return u
}
