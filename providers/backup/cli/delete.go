package cli

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/recovery"
)

type deleteCommand struct {
	Bundles []string
}

// A deletion holds one tenant's bundles in the order in which they are deleted.
type deletion struct {
	tenant  string
	buckets bucket.Set
	bundles []string
}

// run deletes nothing if a remaining bundle depends on one of the named bundles. A missing bundle fails the command only at the end, so
// that an interrupted command can be repeated.
func (x deleteCommand) run(ctx context.Context, c *session) error {
	d, err := c.destination(ctx)
	if err != nil {
		return err
	}
	deletions, missing, err := x.plan(ctx, d)
	if err != nil {
		return err
	}
	for _, one := range deletions {
		for _, id := range one.bundles {
			if err := bundle.Delete(ctx, one.buckets, id); err != nil {
				return err
			}
			c.printf("deleted %s", id)
		}
		if platform, err := c.cluster(); err == nil && c.KitFile == "" {
			_ = platform.RequestReview(ctx, one.tenant) // Ignore the error: the hourly review notices the deletion too.
		}
	}
	if len(missing) > 0 {
		return fmt.Errorf("there is no bundle %s: use a name that kubectl steading bundles list prints", strings.Join(missing, " or "))
	}
	return nil
}

// plan returns a deletion for each tenant, and the quoted names of the bundles that do not exist.
func (x deleteCommand) plan(ctx context.Context, d *recovery.Destination) (all []deletion, missing []string, _ error) {
	byTenant := map[string][]string{}
	for _, id := range x.Bundles {
		tenant, _, _ := strings.Cut(id, "/")
		byTenant[tenant] = append(byTenant[tenant], id)
	}
	for _, tenant := range slices.Sorted(maps.Keys(byTenant)) {
		buckets, err := d.Holding(tenant)
		if err != nil {
			return nil, nil, err
		}
		entries, err := bundle.List(ctx, buckets, tenant)
		if err != nil {
			return nil, nil, err
		}
		var found []string
		for _, id := range byTenant[tenant] {
			if slices.ContainsFunc(entries, func(e bundle.Entry) bool { return e.ID == id }) {
				found = append(found, id)
			} else {
				missing = append(missing, strconv.Quote(id))
			}
		}
		ordered, err := bundle.DeletionOrder(ctx, buckets, found)
		if err != nil {
			return nil, nil, fmt.Errorf("nothing was deleted: %w", err)
		}
		all = append(all, deletion{tenant, buckets, ordered})
	}
	return all, missing, nil
}
