package release

import (
	"os"
	"testing"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/render"
)

var id, now = fixture.Identity, fixture.Now

// TestMain lets the test binary act as the renderer's child process.
func TestMain(m *testing.M) {
	render.ServeIfAsked()
	os.Exit(m.Run())
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
