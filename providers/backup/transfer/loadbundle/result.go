package loadbundle

import (
	"context"
	"fmt"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// AsOf returns a message suffix with the point in time of the restored bundle. The data is already restored, so on an error it returns "".
func AsOf(ctx context.Context, r *reconciliation.Run) string {
	b, err := r.Catalog.Bundle(ctx, r.Status.Bundle)
	if err != nil {
		return ""
	}
	return " as of " + catalog.AsOf(b.Manifest).UTC().Format(time.RFC3339)
}

// finish writes the result of a restore that has succeeded.
func (l Loader) finish(asOf string) {
	status, in := l.Status, l.Inventory()
	export, environment, _ := names.BundleOf(status.Bundle)
	for _, s := range status.Stores {
		if in.Stopped && decide.WithoutVolume(*in.Find(s.StoreReference)) {
			const why = "it has no volume, and its server is being stopped: if the data is missing after the next start, create a TenantRestore while the environment runs"
			status.NotIncluded = append(status.NotIncluded, runtimev1.Omission{Name: s.Describe(), Reason: decide.NoVolume, Message: why})
		}
		switch {
		case s.Emptied && l.NoSafetyCopy:
			status.Note("%s was restored into empty volumes (%s), and the old files are gone", s.Describe(), s.Damage)
		case s.Emptied:
			status.Note("%s was restored into empty volumes (%s); the safety copy has the old files", s.Describe(), s.Damage)
		}
	}
	reason, message := datagaps.Result(fmt.Sprintf("restored from environment %s in backup %s%s", environment, export, asOf), *status.Progress)
	if !l.isCopy() && len(status.NotIncluded) > 0 {
		reason = steading.ReasonPartiallyRestored
	}
	status.Finish(v1alpha1.Complete, reason, message)
}
