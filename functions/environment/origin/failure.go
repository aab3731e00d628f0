package origin

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// A failed restore is resolved in one of two ways: it is retried after the claim changes, or a user accepts the data as it is.

// Revise updates the revision of an unfinished Origin after the claim has changed, which retries a failed restore. Revise waits until the
// given children have reported on the change, so that the next attempt does not run against the old deployment.
func Revise(e *observed.Environment, out compose.Output, deploying []string) error {
	desired, ok := out.Children[observed.ChildOrigin].Object.(*backupv1.Origin)
	if !ok || progress(e).Phase == backupv1.Complete {
		return nil
	}
	answered, err := e.HaveReported(out, deploying...)
	if answered {
		desired.Spec.ForProvider.Revision = revision(e)
	}
	return err
}

// revision returns a digest of the settings whose change may fix a failed restore. It includes the restart annotation, so that a user can
// retry after fixing a cause outside the claim.
func revision(e *observed.Environment) string {
	spec := e.Spec
	from := source(e) // Hash only the options of spec.from, because the backup to restore cannot change.
	spec.From = &steading.BackupSource{
		KeySecretRef: from.KeySecretRef, SkipVersionCheck: from.SkipVersionCheck, SkipSafetyCopy: from.SkipSafetyCopy,
	}
	spec.State = ""
	spec.Schedule = steading.Schedule{}
	spec.People = steading.People{}
	raw, _ := json.Marshal([]any{spec, e.AskedRestart()}) //nolint:errchkjson // The spec was read from JSON.
	return fmt.Sprintf("%.8x", sha256.Sum256(raw))
}

// failed reports whether the restore has failed and will not be retried.
func failed(e *observed.Environment) bool {
	return progress(e).Phase == backupv1.Failed && (!canStartAgain(e) || e.Origin.Status.Tried.Revision == revision(e))
}

// canStartAgain reports whether a failed restore can be retried. It is false for a restore that failed before v0.5.0, because its Origin
// has no recorded revision.
func canStartAgain(e *observed.Environment) bool {
	return e.Origin != nil && e.Origin.Status.Tried.Revision != ""
}

// acceptanceValue returns the annotation value that accepts a failed restore. The value is derived from the composite's UID, so no manifest
// can contain it in advance.
func acceptanceValue(e *observed.Environment) string { return fmt.Sprintf("failed-%.8s", e.ID.UID) }

func accepted(e *observed.Environment) bool {
	return e.Annotations[names.AnnotationAcceptRestore] == acceptanceValue(e) && (e.Origin == nil || failed(e))
}

// failure returns a message with the cause of a failed restore and the remedies.
func failure(e *observed.Environment) string {
	why := progress(e).Message
	if e.Labels[names.LabelRehearsal] != "" { // Omit the remedies: a rehearsal is never repaired.
		return why
	}
	again := backupv1.RetryAdvice
	if canStartAgain(e) {
		again = "; to try again, correct the claim or restart the environment"
	}
	return fmt.Sprintf("%s%s. To start with partially restored data, which hooks may not have sanitized, run kubectl annotate --overwrite environment %s -n %s %s=%s",
		why, again, e.Claim.Name, e.Claim.Namespace, names.AnnotationAcceptRestore, acceptanceValue(e))
}
