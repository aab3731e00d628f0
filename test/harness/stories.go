package harness

import (
	"path"
	"reflect"
	"runtime"
	"strings"
	"testing"
)

// Current is the platform of this test binary. Libraries of stories use it, and the binary's TestMain starts it.
var Current = &Suite{}

// Update tells stories to rewrite the pages and pictures that they would compare. A suite sets it by its flag -update.
var Update bool

// Stories are tests of a whole platform, which a library such as test/runners offers to the suites that start one. The function
// testEscape of the package security runs as the subtest security.Escape.
type Stories []func(*testing.T)

// Together runs stories side by side, and keeps what they create: see [Keep]. The next test begins when all have ended.
func Together(t *testing.T, lists ...Stories) {
	t.Helper()
	Keep(t)
	for _, list := range lists {
		for _, story := range list {
			t.Run(storyName(story), func(t *testing.T) {
				t.Parallel()
				story(t)
			})
		}
	}
}

// InTurn runs stories one after the other. Each finds the providers' settings as the first one did.
func InTurn(t *testing.T, lists ...Stories) {
	t.Helper()
	for _, list := range lists {
		for _, story := range list {
			t.Run(storyName(story), func(t *testing.T) {
				Current.restoreSettings(t, "runtime", "backup", "engine", "forgejo")
				story(t)
			})
		}
	}
}

func storyName(story func(*testing.T)) string {
	function := runtime.FuncForPC(reflect.ValueOf(story).Pointer()).Name()
	return strings.Replace(path.Base(function), ".test", ".", 1)
}
