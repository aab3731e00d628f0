package loadbundle

import (
	"slices"

	"github.com/steading-dev/steading/agent/service"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// The VOLUMEs of the services' images are directories of the home. A refresh has the home among its stores in order to replace those
// directories, and changes nothing else on it.

// AddImageVolumes adds the bundle's home to the artifacts of a refresh. Only the Task's inventory shows whether the home is needed.
func (s *Source) AddImageVolumes(r *reconciliation.Run) (err error) {
	i := slices.IndexFunc(s.Artifacts, func(a bundle.Artifact) bool { return catalog.StoreOf(a) == refresh.Home })
	if i < 0 {
		return nil
	}
	s.Wanted = append(s.Wanted, s.Artifacts[i])
	s.Differences, err = checkVersions(r, s.Manifest, s.Wanted, s.asked.SkipVersionCheck)
	return err
}

// ImageVolumes returns the VOLUMEs that a refresh replaces if the bundle has them.
func (l Loader) ImageVolumes() []runtimev1.ImageVolume {
	if !l.Refresh || !decide.Includes(l.Status.Stores, refresh.Home) {
		return nil
	}
	all := refresh.ImageVolumes(l.Claim.Spec, l.Run.Inventory().ImageVolumes, l.Status.Stores)
	return slices.DeleteFunc(all, func(v runtimev1.ImageVolume) bool { return !l.includesService(v.Service) })
}

// ForTask returns the stores under the names that the Task uses. It replaces the home of a refresh with the VOLUMEs of each service, so that
// a home that is lost or partially restored does not count as repaired. Before the inventory is taken, the services are unknown.
func (l Loader) ForTask(stores []runtimev1.StoreReference, volumes []runtimev1.ImageVolume) []runtimev1.StoreReference {
	i := slices.IndexFunc(stores, l.refreshesHome)
	if i < 0 {
		return stores
	}
	var replaced []runtimev1.StoreReference
	for _, v := range volumes {
		replaced = append(replaced, runtimev1.StoreReference{Component: refresh.Home.Component, Name: v.Service, Kind: datastores.ImageVolumes})
	}
	if len(replaced) == 0 {
		replaced = append(replaced, runtimev1.StoreReference{Component: refresh.Home.Component, Name: refresh.Home.Name, Kind: datastores.ImageVolumes})
	}
	return slices.Concat(stores[:i], slices.Compact(replaced), stores[i+1:])
}

// Inventory returns the Task's inventory. In a refresh, only the services whose VOLUMEs are replaced count as users of the home, so that
// replacing those directories stops no other server.
func (l Loader) Inventory() decide.Inventory {
	in := l.Run.Inventory()
	var users []string
	for _, v := range l.ImageVolumes() {
		users = append(users, v.Workload)
	}
	if len(users) == 0 || slices.Contains(users, "") { // The Task of an earlier release does not name the workloads.
		return in
	}
	in.Stores = slices.Clone(in.Stores)
	if home := in.Find(refresh.Home); home != nil {
		home.Users = users
	}
	return in
}

// refreshesHome reports whether a store is the home, of which only some directories are replaced.
func (l Loader) refreshesHome(store runtimev1.StoreReference) bool {
	return l.Refresh && store == refresh.Home
}

// refreshedFolders returns the directories of the home that a refresh loads from a bundle.
func (l Loader) refreshedFolders(m bundle.Manifest) (folders []string, _ error) {
	saved, err := SpecOf(m)
	for _, v := range l.ImageVolumes() {
		if refresh.WasOnHome(saved, v) {
			folders = append(folders, service.KeptFolder(v.Service, v.Path))
		}
	}
	return folders, err
}

// skipUnchangedHome removes the home from a refresh that replaces none of its directories.
func (l Loader) skipUnchangedHome(m bundle.Manifest) error {
	folders, err := l.refreshedFolders(m)
	if err != nil || !l.Refresh || len(folders) > 0 {
		return err
	}
	l.skip(refresh.Home)
	if len(l.Status.Stores) == 0 {
		return NothingToRefresh(m)
	}
	return nil
}

// NothingToRefresh returns the error for a refresh that would replace no data.
func NothingToRefresh(m bundle.Manifest) error {
	return failure.New(failure.ClaimDiffers, "backup %s has the requested data only on the home or in the synced directory, which a refresh keeps. "+
		"Give each database a volume in both environments, and back up %s again", m.Export, m.Environment)
}
