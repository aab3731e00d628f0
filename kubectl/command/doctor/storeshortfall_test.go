package doctor

import (
	"strings"
	"testing"

	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

func TestDeletionIsAdvisedOnlyIfItMakesRoom(t *testing.T) {
	exports, stored := history("a", "b", "c")
	store := &bundles.Store{Bundles: stored}
	store.Capacity, store.Remedy = 100, "enlarge the disk"
	store.Folders = map[string]int64{"acme": 30, "owners_downloads": 50}
	for shortfall, want := range map[int64]string{
		15: "run kubectl steading bundles delete a b",
		25: "run kubectl steading bundles list",
		35: "Deleting backups cannot make room. For more space, enlarge the disk",
	} {
		store.Shortfall = shortfall
		if got := adviseOnSpace(store, stateOf(exports)); !strings.HasSuffix(got, want) {
			t.Errorf("with a shortfall of %d: got %q, want it to end with %q", shortfall, got, want)
		}
	}
}
