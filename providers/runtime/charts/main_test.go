package charts

import (
	"os"
	"testing"

	"github.com/steading-dev/steading/providers/runtime/render"
)

// TestMain lets the test binary act as the renderer's child process.
func TestMain(m *testing.M) {
	render.ServeIfAsked()
	os.Exit(m.Run())
}
