package render

import (
	"os"
	"testing"
)

// TestMain lets the test binary act as the renderer's child process.
func TestMain(m *testing.M) {
	ServeIfAsked()
	os.Exit(m.Run())
}
