// Package decidetest provides an inventory for the tests of transfers.
package decidetest

import (
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// Inventory returns an inventory with a home, and a component named after each recipe. All components except openfga have a volume.
func Inventory(recipes ...string) (in runtimev1.Inventory) {
	in.Stores = append(in.Stores, volume(names.RuntimeContainer))
	for _, recipe := range recipes {
		server := runtimev1.FoundStore{
			StoreReference: runtimev1.StoreReference{Component: recipe, Name: "dump", Kind: recipe},
			Declaration:    steading.Store{Name: "dump", Recipe: recipe}, Host: recipe, Workload: recipe,
		}
		if recipe != datastores.OpenFGA {
			files := volume(recipe)
			if recipe != datastores.Keycloak {
				files.Covered = true
				files.CoveredBy = recipe
			}
			server.Capacity = files.Capacity
			in.Stores = append(in.Stores, files)
		}
		in.Stores = append(in.Stores, server)
	}
	return in
}

func volume(component string) runtimev1.FoundStore {
	return runtimev1.FoundStore{
		StoreReference: runtimev1.StoreReference{Component: component, Name: "files", Kind: datastores.Volume},
		Declaration:    steading.Store{Name: datastores.Volume, Recipe: datastores.Volume}, Capacity: 1,
	}
}
