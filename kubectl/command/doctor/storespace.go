package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/retention"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// targetPercent is the usage that the suggested deletion leads to. It leaves room for new backups before the next warning.
const targetPercent = 60

// checkStoreSpace never reports a failure. checkBucket does so if the store is down.
func (c cluster) checkStoreSpace(ctx context.Context) finding {
	store, err := bundles.InspectStore(ctx, c.Caller.Config)
	switch {
	case errors.Is(err, bundles.ErrNoStore), errors.Is(err, bundles.ErrStoreTooOld):
		return absent("%v", err)
	case err != nil:
		return readFailed("the space of the object store", err)
	case !store.NearlyFull():
		return good("%s", describeSpace(store))
	}
	exports, err := client.List[backupv1.TenantExport](ctx, c.Caller, client.Ref{Resource: client.TenantExports})
	if err != nil {
		return warning("%s; %s", describeSpace(store), readFailed("TenantExports", err).text)
	}
	dependents, err := c.dependents(ctx)
	if err != nil {
		return warning("%s; %s", describeSpace(store), readFailed("the environments, restores and clones", err).text)
	}
	return warning("%s. %s", describeSpace(store), adviseOnSpace(store, retention.ForAdvice(time.Now(), exports, dependents)))
}

// describeSpace returns the free space, and the tenants' sizes with the largest first.
func describeSpace(store *bundles.Store) string {
	text := fmt.Sprintf("%d%% full, with %s of %s free", store.Percent(), bytesize.Format(store.Free), bytesize.Format(store.Capacity))
	if store.NearlyFull() {
		text += ": " + store.Limit
	}
	sizes := store.Tenants()
	if len(sizes) == 0 {
		return text
	}
	var each []string
	for _, tenant := range slices.SortedFunc(maps.Keys(sizes), func(a, b string) int { return cmp.Or(cmp.Compare(sizes[b], sizes[a]), cmp.Compare(a, b)) }) {
		each = append(each, tenant+" "+bytesize.Format(sizes[tenant]))
	}
	return text + "; backups by tenant: " + strings.Join(each, ", ")
}

// adviseOnSpace returns the remedies for a nearly full store. A command comes last, so that it can be copied up to the end of the line.
func adviseOnSpace(store *bundles.Store, state *retention.State) string {
	enlarge := store.Remedy
	chosen, size := state.FreeSpace(store.Bundles, store.Capacity/100*(100-targetPercent)-store.Free+store.Shortfall)
	if advice := adviseOnShortfall(store, size); advice != "" {
		return advice
	}
	if len(chosen) == 0 {
		return "No backup in the store has been superseded by a newer one. For more space, " + enlarge + ". To choose backups to delete, run kubectl steading bundles list"
	}
	return fmt.Sprintf("For more space, %s. %s", enlarge, adviseDeleting(state, chosen, size))
}
