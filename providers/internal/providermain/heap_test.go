package providermain

import (
	"runtime/debug"
	"testing"
)

// TestGOGCOverridesTheDefaultHeapGrowth checks that GOGC is respected if set, and is 50 otherwise.
func TestGOGCOverridesTheDefaultHeapGrowth(t *testing.T) {
	for env, want := range map[string]int{"": heapGrowth, "300": 100} {
		t.Setenv("GOGC", env)
		before := debug.SetGCPercent(100)
		keepHeapSmall()
		if have := debug.SetGCPercent(before); have != want {
			t.Errorf("GOGC=%q: it may grow by %d %%, want %d", env, have, want)
		}
	}
}
