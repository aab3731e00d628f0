package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/internal/bytesize"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/disposable"
	"github.com/steading-dev/steading/internal/retention"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// FirstBackups describes the Tenants that use the default backup schedule, and have no backup from it yet.
type FirstBackups struct {
	Tenants []string
	// Storage is the total spec.size.storage in bytes of the environments that the schedule includes. Their backups are at most that large.
	Storage int64
}

// FindFirstBackups returns which of the tenants start to be backed up, on a platform that has backup storage or is about to get it.
func FindFirstBackups(ctx context.Context, c *client.Client, tenants []steading.Tenant) (first FirstBackups, _ error) {
	tenants = slices.DeleteFunc(slices.Clone(tenants), func(t steading.Tenant) bool {
		return backupdefaults.Explicit(t.Spec.Backup).Schedule != "" || t.DeletionTimestamp != nil
	})
	if len(tenants) == 0 {
		return first, nil
	}
	environments, err := listIfServed[steading.Environment](ctx, cluster{Caller: c}, client.Environments)
	if err != nil {
		return first, err
	}
	exports, err := listIfServed[backupv1.TenantExport](ctx, cluster{Caller: c}, client.TenantExports)
	started := map[string]bool{}
	for _, b := range retention.BackupsOf(exports) {
		if b.Scheduled && b.Obsolescence != nil && b.Obsolescence.DefaultsApply {
			started[b.Export.Namespace] = true
		}
	}
	for _, t := range tenants {
		if namespace := names.TenantNamespace(t.Name); !started[namespace] {
			first.Tenants = append(first.Tenants, t.Name)
			first.Storage += storageToBackUp(environments, namespace)
		}
	}
	return first, err
}

func storageToBackUp(environments []steading.Environment, namespace string) (total int64) {
	for _, e := range environments {
		onCluster := e.Status.Namespace != "" && e.Status.Caps != nil
		if e.Namespace == namespace && onCluster && !disposable.Is(&e) && e.Status.DefaultBackupsSkipped == "" {
			total += e.Status.Caps.Storage.Value()
		}
	}
	return total
}

// Describe names the tenants, and states whether their backups fit. store is nil if the backups go to a destination whose free space is
// unknown. fits is false if the store may be too small.
func (f FirstBackups) Describe(store *bundles.Store) (text string, fits bool) {
	text = "the environments of " + strings.Join(f.Tenants, ", ") + " start to be backed up each night"
	size := ". Their volumes hold at most " + bytesize.Format(f.Storage)
	switch {
	case f.Storage == 0:
		return text, true
	case store == nil:
		return text + size + ": check that the backup storage has room", true
	case f.Storage <= store.Free:
		return fmt.Sprintf("%s%s, and the object store has room, with %s free", text, size, bytesize.Format(store.Free)), true
	default:
		return fmt.Sprintf("%s%s, and the object store has only %s free. If the volumes are that full, enlarge the store, use a bucket, "+
			"or set a Tenant's spec.backup.schedule to none", text, size, bytesize.Format(store.Free)), false
	}
}

// withFirstBackups adds the tenants that start to be backed up to a finding.
func (c cluster) withFirstBackups(ctx context.Context, f finding, tenants []steading.Tenant) finding {
	config, err := client.Get[backupv1.ClusterProviderConfig](ctx, c.Caller, backupSettingsRef())
	if err != nil {
		return f // The check of the bucket reports a missing or unreadable config.
	}
	first, err := FindFirstBackups(ctx, c.Caller, tenants)
	if err != nil {
		return warning("%s\n%s", f.text, readFailed("the Environments and their backups", err).text)
	}
	if first.Storage == 0 {
		return f
	}
	var store *bundles.Store
	if config.Spec.Destination.Bucket == "" {
		store, _ = bundles.InspectStore(ctx, c.Caller.Config) // Ignore the error: the check of the object store reports it.
	}
	text, fits := first.Describe(store)
	f.text += "\n" + text
	if !fits {
		return warning("%s", f.text)
	}
	return f
}
