package install

import (
	"context"
	"fmt"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/command/doctor"
	bundles "github.com/steading-dev/steading/providers/backup/cli"
)

// hasBackupStorage reports whether the platform has backup storage once the values are applied.
func hasBackupStorage(v *values, at *cluster) bool {
	return v.Settings.Backup.on() || at.backups.on() || v.ObjectStore.on()
}

// noteFirstBackups names the existing tenants that get the platform's default backups, if the run upgrades or reconfigures the platform.
func (o *Install) noteFirstBackups(ctx context.Context, p *plan) error {
	if !hasBackupStorage(p.values, p.at) || !p.steading().NeedsApply() {
		return nil
	}
	tenants := slices.DeleteFunc(slices.Clone(p.at.tenants), func(t steading.Tenant) bool { return t.Name == smokeTenant })
	first, err := doctor.FindFirstBackups(ctx, o.Caller, tenants)
	if err != nil {
		return fmt.Errorf("cannot determine which tenants start to be backed up: %w", err)
	}
	if len(first.Tenants) == 0 {
		return nil
	}
	var store *bundles.Store
	if first.Storage > 0 && p.at.backups.ObjectStore != nil && !p.buckets.settings.on() {
		store, _ = bundles.InspectStore(ctx, o.Caller.Config) // Ignore the error: the plan then asks the operator to check the space.
	}
	const subject = "New backups"
	if text, fits := first.Describe(store); fits {
		p.notes.Add(subject, text)
	} else {
		p.warn(subject, text)
	}
	return nil
}
