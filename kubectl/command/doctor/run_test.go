package doctor

import (
	"slices"
	"testing"
)

func TestCommandThatDeletesBundlesIsNotWrapped(t *testing.T) {
	const command = "kubectl steading bundles delete acme/a/dev.1 acme/b/dev.2"
	if got, want := wrapFinding("to free up space, run "+command, 20), []string{"to free up space,", "run", command}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
