package overlap

import (
	"context"
	"errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// rename clones the current data as the web UI does, without waiting for the backup, and deletes the source at once. It expects the clone
// to have the data.
func (r *run) rename() deletion {
	r.pollUntil(r.quiet)
	r.pollUntil(r.clones.verified)
	earlier := len(r.transfers.good)
	r.transfers.backUp()
	renamed := r.environment
	renamed.claim = harness.Environment(r.tenant, "renamed")
	renamed.claim.Spec = *r.claim.Spec.DeepCopy()
	renamed.claim.Spec.State = steading.StateRunning
	renamed.claim.Spec.From = &steading.BackupSource{Export: r.transfers.oldest().object.GetName(), Environment: r.claim.Name}
	removeCrash(&renamed.claim.Spec)
	r.suite.Create(r.t, renamed.claim)
	source := r.delete()

	harness.Eventually(r.t, "the backup of the deleted source has ended", func(context.Context) error {
		r.transfers.poll()
		return r.transfers.reached("finished")
	})
	if len(r.transfers.good) == earlier {
		r.t.Fatal("the backup that was requested before the deletion is not good")
	}
	harness.Eventually(r.t, "the clone has the data of the deleted source", func(context.Context) error {
		if !r.clones.verify(renamed, r.transfers.good[earlier]) {
			return errors.New(renamed.describe())
		}
		return nil
	})
	r.log.count("renames verified")
	r.clones.deleted = append(r.clones.deleted, renamed.delete())
	return source
}
