package catalog

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/internal/clockskew"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// A listing holds the files in a tenant's folder.
type listing struct {
	// keys is sorted.
	keys     bundle.Listing
	modified map[string]time.Time
	entries  []bundle.Entry
}

// list lists the tenant's folder. It fails if the local clock and the bucket's disagree, because no date could then be trusted.
func (c *Catalog) list(ctx context.Context) (*listing, error) {
	modified, err := c.Buckets.ListModified(ctx, c.Tenant.Tenant)
	if err := cmp.Or(c.Bucket.CheckClock(), err); err != nil {
		return nil, err
	}
	keys := bundle.Listing(slices.Sorted(maps.Keys(modified)))
	return &listing{keys: keys, modified: modified, entries: keys.Entries()}, nil
}

// modifiedIn returns the modification times of a bundle's files.
func (l *listing) modifiedIn(id string) (times []time.Time) {
	first, _ := slices.BinarySearch(l.keys, id+"/")
	for _, key := range l.keys[first:] {
		if !strings.HasPrefix(key, id+"/") {
			break
		}
		times = append(times, l.modified[key])
	}
	return times
}

// addTo records in s which bundles are stored, and gives each imported bundle the notice that the import has promised.
func (l *listing) addTo(s *retention.State) {
	s.Stored = bundle.Stored(l.entries)
	for _, b := range s.Backups {
		if at, imported := l.modified[bundle.Key(b.Bundle, bundle.ImportedFile)]; imported && !clockskew.InFuture(at, s.Now) {
			retention.GiveNotice(b.EnvironmentExport, at)
		}
	}
}
