//go:build long

package placement

import "testing"

func TestTwoWritersStayWithinTheQuotaInManyRandomRuns(t *testing.T) {
	playStories(t, storiesOfCI, 2000)
}
