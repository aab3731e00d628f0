package helm

import (
	"os"
	"testing"

	"github.com/steading-dev/steading/providers/runtime/release/internal/fixture"
	"github.com/steading-dev/steading/providers/runtime/render"
)

var id = fixture.Identity

// TestMain lets the test binary act as the renderer's child process.
func TestMain(m *testing.M) {
	render.ServeIfAsked()
	os.Exit(m.Run())
}
