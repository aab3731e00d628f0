package decide

import (
	"cmp"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// NoVolume is the reason of an omission for a store that may lose its data when its server stops.
const NoVolume = datagaps.NoVolume

// An Inventory holds the data stores and hooks that a Task has found in an environment.
type Inventory struct {
	runtimev1.Inventory
	// Stopped is true if the environment is stopped.
	Stopped bool
	// Failing names the volume claims that were nearly full or read-only when they were last measured.
	Failing []string
}

// Find returns the data store that ref names, or nil.
func (in Inventory) Find(ref runtimev1.StoreReference) *runtimev1.FoundStore {
	if i := slices.IndexFunc(in.Stores, func(s runtimev1.FoundStore) bool { return s.StoreReference == ref }); i >= 0 {
		return &in.Stores[i]
	}
	return nil
}

// All returns a progress entry for every store, as if a transfer included them all.
func (in Inventory) All() (all []v1alpha1.StoreProgress) {
	for _, s := range in.Stores {
		all = append(all, v1alpha1.StoreProgress{StoreReference: s.StoreReference})
	}
	return all
}

// WithoutVolume reports whether a store has its data in memory, in an emptyDir, or in another server.
func WithoutVolume(s runtimev1.FoundStore) bool {
	return s.Capacity == 0 && s.Kind != datastores.Volume && s.Kind != datastores.Check
}

// dumpedFirst reports whether a store's dump needs servers that are stopped afterwards.
func dumpedFirst(s runtimev1.FoundStore) bool {
	return datastores.TraitsOf(s.Kind).Partial || WithoutVolume(s)
}

// groupOf returns the name of a store's group, which is its component or its service. The stores of a group are either all dumped or all
// copied as files.
func groupOf(s runtimev1.FoundStore) string {
	if s.Component != names.RuntimeContainer {
		return s.Component
	}
	return s.Component + "/" + cmp.Or(s.Workload, s.CoveredBy)
}

// affects reports whether restoring the first data store changes the data that the second store's server or check uses. That is always
// true within a component. A service is affected only by its own dumps and volumes.
func affects(restored, other runtimev1.FoundStore) bool {
	switch {
	case restored.Component != other.Component:
		return false
	case restored.Component != names.RuntimeContainer:
		return true
	case restored.Kind == datastores.Volume: // The Task of an earlier release does not set Users.
		return len(restored.Users) == 0 || slices.Contains(restored.Users, other.Workload)
	default:
		return restored.Workload == other.Workload
	}
}
