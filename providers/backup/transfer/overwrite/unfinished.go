package overwrite

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
)

// load runs the step Load. The same write of the Task that requests a change of a store also requests the record of that change. A clone
// needs no such record, because it stays stopped until its Origin is complete.
func (d *Restorer) load(ctx context.Context, loader loadbundle.Loader) error {
	err := loader.Load(ctx)
	if !d.InPlace {
		return err
	}
	d.Task.Want().Overwrites = d.overwritten()
	if err != nil {
		// A store that has refused the restore is unchanged. Ignore an error, which only leaves that store in the record.
		_ = d.Task.WriteOverwrites(ctx)
	}
	return err
}

// overwritten describes the stores that the restore may have changed. It returns nil if there are none.
func (d *Restorer) overwritten() *runtimev1.UnfinishedRestore {
	var stores []runtimev1.StoreReference
	for _, s := range d.Status.Stores {
		if s.State != v1alpha1.StoreWaiting || s.Damage != "" { // All stores of a damaged server are emptied together.
			stores = append(stores, s.StoreReference)
		}
	}
	if len(stores) == 0 {
		return nil
	}
	export, source, _ := names.BundleOf(d.Status.Bundle)
	id := fmt.Sprintf("%s%.4x", runtimev1.UnfinishedRestorePrefix, sha256.Sum256([]byte(d.Status.Task)))
	r := &runtimev1.UnfinishedRestore{ID: id, Export: export, SafetyExport: d.SafetyExport, Stores: stores}
	if d.Refresh {
		r.Stores = slices.Concat(d.loader().ForTask(stores, d.loader().ImageVolumes()), d.volumesOf(stores))
		r.Refresh = &runtimev1.UnfinishedRefresh{Source: source, Hooks: d.afterRestoreHooks()}
	}
	return r
}

// volumesOf returns the volumes that hold the data of restored dumps. They keep that data if the store is removed from the claim.
func (d *Restorer) volumesOf(stores []runtimev1.StoreReference) (volumes []runtimev1.StoreReference) {
	in := d.Inventory()
	for _, v := range in.Stores {
		covers := func(s runtimev1.StoreReference) bool {
			dump := in.Find(s)
			return dump.Workload == v.CoveredBy && !dump.Declaration.External()
		}
		if v.Covered && !slices.Contains(stores, v.StoreReference) && slices.ContainsFunc(stores, covers) {
			volumes = append(volumes, v.StoreReference)
		}
	}
	return volumes
}

// afterRestoreHooks returns the names of the components and containers whose afterRestore hook this attempt runs.
func (d *Restorer) afterRestoreHooks() []string {
	declared := d.Task.Want().DeclaredHooks
	return slices.DeleteFunc(slices.Sorted(maps.Keys(declared)), func(name string) bool { return len(declared[name].AfterRestore) == 0 })
}

// withoutUnmasked reduces the safety copy of an environment whose refresh did not finish, so that no backup contains unmasked data. The
// environment has not run since that refresh's safety copy, so only the external buckets that the refresh has not changed need a new copy.
func (d *Restorer) withoutUnmasked(atRisk decide.Dump) (decide.Dump, error) {
	earlier := d.Inventory().UnfinishedRestore
	if !earlier.KeepsStopped() || d.From.SkipSafetyCopy {
		return atRisk, nil
	}
	if cmp.Or(d.SafetyExport, earlier.SafetyExport) == "" {
		return decide.Dump{}, offerToSkip(failure.New(steading.ReasonRestoreUnfinished, "a refresh did not finish, so the data may not be masked"))
	}
	buckets := decide.BucketsDump(d.Inventory(), d.Status.Stores)
	buckets.Stores = slices.DeleteFunc(buckets.Stores, func(s v1alpha1.StoreProgress) bool { return slices.Contains(earlier.Stores, s.StoreReference) })
	if len(buckets.Stores) == 0 {
		d.SafetyExport = cmp.Or(d.SafetyExport, earlier.SafetyExport)
	}
	return buckets, nil
}
