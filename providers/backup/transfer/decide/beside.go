package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// So many further stores get their pod before the pause. The others get it in the pause, one after the other.
const (
	// maxWithHome counts the volumes of the runtime and the services.
	maxWithHome = 7
	// maxAfterHome counts the stores that wait until those have their moment.
	maxAfterHome = 3
)

// ChooseWithHome marks the volumes of the runtime and the services that are copied as the home is, and puts them first.
func ChooseWithHome(in Inventory, planned []v1alpha1.StoreProgress) []v1alpha1.StoreProgress {
	var with, rest []v1alpha1.StoreProgress
	for _, s := range planned {
		switch found := *in.Find(s.StoreReference); {
		case dumpedFirst(found):
			return planned // Services that its server depends on run until it is dumped.
		case len(with) < maxWithHome && s.Component == names.RuntimeContainer && s.Name != "home" && found.Shared && len(found.Users) > 0:
			s.WithHome = true
			with = append(with, s)
		default:
			rest = append(rest, s)
		}
	}
	return slices.Concat(with, rest)
}

// BesideHome returns those of the further stores whose pods start with the home's, so that the pause does not wait for their start.
func BesideHome(in Inventory, further []v1alpha1.StoreProgress) []v1alpha1.StoreProgress {
	var with, after []v1alpha1.StoreProgress
	for _, s := range further {
		switch found := *in.Find(s.StoreReference); {
		case dumpedFirst(found):
			return nil // Other servers run during its dump than afterwards, so the order matters.
		case s.WithHome:
			with = append(with, s)
		case len(after) < maxAfterHome && (found.Shared || knownToRun(in, found)):
			after = append(after, s)
		}
	}
	return slices.Concat(with, after)
}

// knownToRun reports whether a store's server runs. Only the Task's own step waits for a server.
func knownToRun(in Inventory, s runtimev1.FoundStore) bool {
	ready := func(v runtimev1.FoundStore) bool { return v.CoveredBy == s.Workload && v.Shared }
	return s.Declaration.External() || s.Host != "" && (s.Kind != stores.Command || slices.ContainsFunc(in.Stores, ready))
}
