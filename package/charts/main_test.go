package charts

import (
	"os"
	"testing"

	renderer "github.com/steading-dev/steading/providers/runtime/render"
)

// TestMain lets the test binary act as the renderer subprocess, as the provider's binary does.
func TestMain(m *testing.M) {
	renderer.ServeIfAsked()
	os.Exit(m.Run())
}
