package webui

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
)

const (
	// maxDeleted is how many deleted environments the list shows.
	maxDeleted = 20
	// deletedAge is how long a tenant's deleted environments are cached. Listing backups is expensive, and each key that a user types into
	// the filter renders the list again.
	deletedAge = time.Minute
)

// A deletedEnvironment is an environment that the user can restore from a backup.
type deletedEnvironment struct {
	Tenant, Name, Person string
	// AsOf is the date of the newest backup's data. Until is when that backup expires, or zero.
	AsOf, Until time.Time
}

// Form returns the path of the form that restores the environment.
func (d deletedEnvironment) Form() string { return cloneFormOf(d.Tenant, d.Name) }

// A deletedCache holds one user's deleted environments by tenant.
type deletedCache struct {
	mu      sync.Mutex
	tenants map[string]deletedEntry
}

type deletedEntry struct {
	environments []deletedEnvironment
	readAt       time.Time
	// existing holds the sorted names of the environments that existed at that time. A deletion or a restore changes them.
	existing []string
}

// listDeleted returns the deleted environments that a request's filter selects, the most recent first. Tenants that it cannot read within
// the timeout are left for the next call.
func (s *server) listDeleted(ctx context.Context, req request) []deletedEnvironment {
	f := req.filter
	if !s.frame.Changes || req.kind != environments || req.claim != nil || req.form != nil || f.State != "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	now := s.store.loaded(ctx)
	if now.loading {
		return nil
	}
	var all []deletedEnvironment
	for _, tenant := range now.writableTenants() {
		if f.Tenant == "" || f.Tenant == tenant {
			all = append(all, s.deletedOf(ctx, tenant, now)...)
		}
	}
	words := f.words()
	all = slices.DeleteFunc(all, func(d deletedEnvironment) bool { return !containAll(words, d.Tenant+"/"+d.Name, d.Person, "deleted") })
	slices.SortStableFunc(all, func(a, b deletedEnvironment) int { return b.AsOf.Compare(a.AsOf) })
	return all
}

func (s *server) deletedOf(ctx context.Context, tenant string, now snapshot) []deletedEnvironment {
	var existing []string
	for _, c := range ofTenant(now.claims[environments], tenant) {
		existing = append(existing, c.Name)
	}
	slices.Sort(existing)
	entry := s.deleted.get(tenant)
	if time.Since(entry.readAt) >= deletedAge || !slices.Equal(entry.existing, existing) {
		var read []deletedEnvironment
		err := s.usages.take(ctx, func() (err error) {
			read, err = readDeleted(ctx, s.caller, tenant, existing)
			return err
		})
		if err == nil {
			entry.environments = read
		}
		if ctx.Err() == nil { // Cache other errors too, because a platform may have no backups.
			s.deleted.set(tenant, deletedEntry{entry.environments, time.Now(), existing})
		}
	}
	return slices.DeleteFunc(slices.Clone(entry.environments), func(d deletedEnvironment) bool { return slices.Contains(existing, d.Name) })
}

func readDeleted(ctx context.Context, c *client.Client, tenant string, existing []string) ([]deletedEnvironment, error) {
	namespace := names.TenantNamespace(tenant)
	backups, err := cloneableBackups(ctx, c, namespace, "")
	if err != nil {
		return nil, err
	}
	backups = slices.DeleteFunc(backups, func(b client.Backup) bool { return slices.Contains(existing, b.Environment) })
	var all []deletedEnvironment
	for _, b := range restorable(ctx, c, namespace, backups) {
		if !slices.ContainsFunc(all, func(d deletedEnvironment) bool { return d.Name == b.Environment }) {
			all = append(all, deletedEnvironment{Tenant: tenant, Name: b.Environment, Person: b.Person(), AsOf: b.AsOf, Until: b.ExpiresAt})
		}
	}
	return all, ctx.Err() // The caller's role is not known if the access reviews were cancelled.
}

func (d *deletedCache) get(tenant string) deletedEntry {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.tenants[tenant]
}

func (d *deletedCache) set(tenant string, entry deletedEntry) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.tenants == nil {
		d.tenants = map[string]deletedEntry{}
	}
	d.tenants[tenant] = entry
}
