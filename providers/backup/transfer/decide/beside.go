package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// Limits on the number of data stores, besides the home volume, whose backup pods start before the pause. The pods of the remaining stores
// start during the pause, one after the other.
const (
	// maxWithHome is the maximum number of runtime and service volumes that are copied together with the home.
	maxWithHome = 7
	// maxAfterHome is the maximum number of data stores whose pods start early, and then wait until the point in time of the home and the
	// volumes copied with it is fixed.
	maxAfterHome = 3
)

// ChooseWithHome marks the volumes of the runtime and the services that are copied in the same way as the home, and puts them first.
func ChooseWithHome(in Inventory, planned []v1alpha1.StoreProgress) []v1alpha1.StoreProgress {
	var with, rest []v1alpha1.StoreProgress
	for _, s := range planned {
		switch found := *in.Find(s.StoreReference); {
		case dumpedFirst(found):
			return planned // Mark no volume: the services that this server needs keep running until the server is dumped.
		case len(with) < maxWithHome && s.Component == names.RuntimeContainer && s.Name != "home" && found.Shared && len(found.Users) > 0:
			s.WithHome = true
			with = append(with, s)
		default:
			rest = append(rest, s)
		}
	}
	return slices.Concat(with, rest)
}

// BesideHome returns the additional stores whose pods start together with the home's pod, so that their startup does not extend the pause.
func BesideHome(in Inventory, further []v1alpha1.StoreProgress) []v1alpha1.StoreProgress {
	var with, after []v1alpha1.StoreProgress
	for _, s := range further {
		switch found := *in.Find(s.StoreReference); {
		case dumpedFirst(found):
			return nil // Start no pod early: this dump needs servers that are stopped afterwards.
		case s.WithHome:
			with = append(with, s)
		case len(after) < maxAfterHome && (found.Shared || knownToRun(in, found)):
			after = append(after, s)
		}
	}
	return slices.Concat(with, after)
}

// knownToRun reports whether a data store's server is known to be running. That is required for starting the store's pod early, because
// only the Task's main step can wait for a server.
func knownToRun(in Inventory, s runtimev1.FoundStore) bool {
	ready := func(v runtimev1.FoundStore) bool { return v.CoveredBy == s.Workload && v.Shared }
	return s.Declaration.External() || s.Host != "" && (s.Kind != datastores.Command || slices.ContainsFunc(in.Stores, ready))
}
