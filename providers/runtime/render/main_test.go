package render

import (
	"os"
	"testing"
)

// TestMain lets the test binary act as the render child.
func TestMain(m *testing.M) {
	ServeIfAsked()
	os.Exit(m.Run())
}
