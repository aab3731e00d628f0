package export

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/lastworking"
	"github.com/steading-dev/steading/providers/backup/transfer/writebundle"
)

// inMemory returns how an export with the planned stores treats the in-memory servers. The decision rests on the definitions with which
// the pods last worked, because a later change may have been rolled back, or may be waiting for the pause to end.
func inMemory(w writebundle.Writer, planned []v1alpha1.StoreProgress) decide.InMemory {
	release, in := w.Runtime.Spec.ForProvider, w.Inventory()
	containers := release.Workspace.Containers()
	if spec, differs, err := lastworking.Spec(w.Claim.Spec, release, in.Inventory); err == nil && differs {
		containers = slices.Clone(spec.Containers())
	}
	return decide.PlanInMemory(in, containers, planned, func(volume string) bool {
		return slices.Contains(in.Failing, names.VolumeClaim(release.Identity.Tenant, volume))
	})
}
