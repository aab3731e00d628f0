package overwrite

import (
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
)

// partial reports whether the restore replaces only some of the environment's data, and leaves the other workloads alone. A bundle without
// the home is the safety copy of such a restore. A refresh with hooks is never partial, because no workload may read its data before the
// hooks have masked it.
func (d *Restorer) partial() bool {
	chosen := d.Scope != loadbundle.Scope{} || !d.Refresh && !decide.Includes(d.Status.Stores, refresh.Home)
	masks := d.Refresh && len(d.afterRestoreHooks()) > 0
	return d.InPlace && chosen && !masks && decide.Confined(d.Inventory(), d.Status.Stores)
}

// extent returns the workloads that the restore pauses.
func (d *Restorer) extent() decide.Extent {
	if !d.partial() || d.Inventory().Stopped {
		return decide.Extent{}
	}
	return d.partialExtent()
}

func (d *Restorer) partialExtent() decide.Extent {
	var rerun []string
	if d.Refresh {
		rerun = refresh.OneOffs(d.Runtime.Spec.ForProvider.Workspace.Containers(), d.Status.Stores, d.loader().ImageVolumes())
	}
	return decide.RestoreExtent(d.Inventory(), d.Status.Stores, d.Tenant(), rerun)
}

// affected returns the inventory of the data that the restore may change.
func (d *Restorer) affected() decide.Inventory {
	if !d.partial() {
		return d.Inventory()
	}
	var also []runtimev1.StoreReference
	if d.Refresh { // A refresh also changes folders of the home.
		also = append(also, refresh.Home)
	}
	return decide.Affected(d.Inventory(), d.Status.Stores, d.partialExtent().Scope, also...)
}
