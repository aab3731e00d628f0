package harness

import "testing"

// failf marks a test as failed, and repeats the message when the test ends. An end-to-end test logs many lines after a failed step, and
// the summary of a run shows only the last ones.
func failf(t *testing.T, format string, args ...any) {
	t.Helper()
	t.Errorf(format, args...)
	t.Cleanup(func() { t.Logf("failed above: "+format, args...) })
}
