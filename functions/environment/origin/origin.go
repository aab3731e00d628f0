// Package origin composes the Origin, which restores spec.from.
package origin

import (
	"cmp"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Emit adds the Origin of an environment that starts from a backup.
func Emit(e *observed.Environment, out *compose.Output) error {
	if !restores(e) || e.Spec.From == nil && e.Origin == nil {
		return nil
	}
	p := backupv1.OriginParameters{Identity: e.ID, Claim: e.Claim, From: source(e), Revision: revision(e)}
	if e.Origin != nil {
		p.Revision = e.Origin.Spec.ForProvider.Revision // Only [Revise] changes the revision.
	}
	desired := &backupv1.Origin{
		TypeMeta:   observed.TypeMeta(backupv1.GroupVersion, backupv1.OriginKind),
		ObjectMeta: e.ChildMeta(),
		Spec:       backupv1.OriginSpec{ForProvider: p},
	}
	return e.Add(out, observed.ChildOrigin, desired, e.Origin, true)
}

// AwaitsBundle reports whether admission has to wait until the Origin has accepted the backup bundle to restore.
func AwaitsBundle(e *observed.Environment) bool {
	return restores(e) && e.Boundary == nil && progress(e).Bundle == ""
}

// AwaitsData reports whether the environment must stay stopped until its restore is complete. It would otherwise start empty, or with data
// that its afterRestore hooks have not processed.
func AwaitsData(e *observed.Environment) bool {
	return restores(e) && progress(e).Phase != backupv1.Complete
}

// Phase returns the phase of an environment that is deployed and is waiting for its data.
func Phase(e *observed.Environment) steading.EnvironmentPhase {
	if failed(e) {
		return steading.EnvironmentFailed
	}
	return steading.EnvironmentProvisioning
}

// Conditions returns the condition Restored, which reports whether the data of spec.from is restored, followed by SourceDiffers if it
// applies.
func Conditions(e *observed.Environment) []xpv2.Condition {
	const t = steading.ConditionRestored
	p := progress(e)
	switch {
	case accepted(e):
		return []xpv2.Condition{compose.False(t, steading.ReasonDataKept, "the restore failed, and the partially restored data was accepted")}
	case !restores(e) && restored(e).Status == corev1.ConditionFalse:
		return []xpv2.Condition{compose.False(t, steading.ReasonDataKept, "")}
	case !restores(e):
		return nil
	case p.Phase == backupv1.Complete:
		all := []xpv2.Condition{compose.True(t, p.Reason, p.Message)}
		if reason, message := p.DescribeDifferences(); reason != "" {
			all = append(all, compose.True(steading.ConditionSourceDiffers, reason, message))
		}
		return all
	case failed(e):
		return []xpv2.Condition{compose.False(t, steading.ReasonRestoreFailed, failure(e))}
	case p.Phase == backupv1.Failed:
		return []xpv2.Condition{compose.False(t, steading.ReasonRestoring, "the claim has changed, so the restore starts again")}
	case p.Phase == "":
		return []xpv2.Condition{compose.False(t, steading.ReasonRestoring, "")}
	default:
		return []xpv2.Condition{compose.NotReady(t, e.Origin)}
	}
}

// restores reports whether the environment starts from a backup. It is false on a machine, and if the environment had a namespace before
// spec.from was set. Once the restore may have written data, removing spec.from does not cancel it.
func restores(e *observed.Environment) bool {
	c := restored(e)
	unfinished := c.Status == corev1.ConditionFalse
	switch {
	case e.OnMachine(), accepted(e), unfinished && c.Reason == steading.ReasonDataKept:
		return false
	case e.Spec.From == nil:
		return e.Boundary != nil && (unfinished || e.Origin != nil && c.Status != corev1.ConditionTrue)
	default:
		return e.Origin != nil || unfinished || e.Boundary == nil && !e.Planned()
	}
}

// source returns spec.from, or its last value if it was removed.
func source(e *observed.Environment) steading.BackupSource {
	if e.Spec.From == nil && e.Origin != nil {
		return e.Origin.Spec.ForProvider.From
	}
	return *cmp.Or(e.Spec.From, &steading.BackupSource{})
}

func restored(e *observed.Environment) xpv2.Condition {
	return e.Status.GetCondition(steading.ConditionRestored)
}

func progress(e *observed.Environment) backupv1.Progress {
	switch {
	case e.Origin != nil:
		return e.Origin.Status.AtProvider
	case e.Spec.From == nil:
		return backupv1.Progress{Phase: backupv1.Failed, Message: "spec.from was removed before its restore had finished"}
	default:
		return backupv1.Progress{}
	}
}
