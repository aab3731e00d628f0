package export

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

func (x export) checksOnly() bool { return x.owner.Annotations[names.AnnotationCheckOnly] == "true" }

// check replaces all steps after the inventory, for an export with [names.AnnotationCheckOnly]. It tests the bucket from a pod, and lists
// the data that is lost if the environment is stopped and then backed up.
func (x export) check(ctx context.Context) error {
	if passed, err := x.Task.Prepare(ctx, []reconciliation.Job{x.TryBucket(ctx, true)}, nil); !passed {
		return err
	}
	ofClaim, err := x.OmissionsOfClaim(ctx)
	if err != nil {
		return err
	}
	planned := decide.ExportDump(decide.Inventory{Inventory: x.Inventory().Inventory, Stopped: true}, nil, false)
	x.Export.NotIncluded = slices.Concat(planned.NotIncluded, inMemory(x.Writer, planned.Stores).NotIncluded, ofClaim)
	x.Export.Encryption = x.Catalog.OwnKeys()
	x.Status.Finish(v1alpha1.Skipped, move.ReasonChecked, "the bucket is reachable; no backup was requested")
	return nil
}
