package lifetime

import (
	"math"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/catalog"
)

// advice returns the bundles in doctor's command for leftovers, or in its command for a full store.
func (p *platform) advice(storeIsFull bool) (ids []string) {
	p.Helper()
	exports := p.exports()
	read, err := catalog.RetentionState(p.Context(), p.api, retention.Tenant{Name: "acme"}, exports, p.now())
	p.must(err)
	state := retention.ForAdvice(p.now(), exports, read.Dependents)
	chosen := state.Leftovers(p.tenant, p.usageEvents())
	if storeIsFull {
		stored := map[string]bool{}
		for _, id := range p.store.bundles() {
			stored[id] = true
		}
		chosen, _ = state.FreeSpace(stored, math.MaxInt64)
	}
	for _, b := range chosen {
		ids = append(ids, b.Bundle)
	}
	return ids
}

// hasNotice reports whether a backup's date is that of a notice.
func hasNotice(e *v1alpha1.EnvironmentExport) bool {
	return e.Notice != nil && e.Notice.Until.Time.Equal(e.End())
}
