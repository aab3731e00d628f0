//go:build long

package lifetime

import "testing"

func TestAYearWithEachEnvironmentSimulatedSeparately(t *testing.T) {
	simulateYear(t, false)
}
