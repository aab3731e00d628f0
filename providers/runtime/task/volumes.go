package task

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// This file handles deleted volumes. Kubernetes does not let a new pod mount a PersistentVolumeClaim that is being deleted, so only a
// database dump can save its data. The volume is destroyed when the last pod that uses it terminates.

// lostOf returns the lost volumes of a Release. It evaluates the current PersistentVolumeClaims, because the Release's status may not
// reflect them yet.
func lostOf(r v1alpha1.Release, claims []corev1.PersistentVolumeClaim) []v1alpha1.RecordedVolume {
	return volumetracking.Evaluate(r.Status.AtProvider.Volumes, volumetracking.Observed{Claims: claims}).Lost()
}

// deletingOf returns the name of one of the workload's PersistentVolumeClaims that is being deleted, or "".
func (w workload) deletingOf(claims []corev1.PersistentVolumeClaim) string {
	for _, c := range claims {
		if c.DeletionTimestamp != nil && w.volumeOf(c.Name) != "" {
			return c.Name
		}
	}
	return ""
}

// noteLosses adds the lost volumes to in.lost. If a restore has to wait for their replacements, it returns a message about that.
func (e *external) noteLosses(releases []v1alpha1.Release, in *contents) (waiting string) {
	for _, r := range releases {
		for _, v := range lostOf(r, in.claims) {
			in.lost = append(in.lost, v.Name)
		}
	}
	if !in.restores {
		return ""
	}
	return e.awaitReplacements(releases, *in)
}

// awaitReplacements makes a restore wait until each lost volume has an empty replacement that no pod uses.
func (e *external) awaitReplacements(releases []v1alpha1.Release, in contents) (waiting string) {
	for _, w := range in.workloads {
		switch claim := w.deletingOf(in.claims); {
		case claim == "":
		case w.replicas > 0:
			e.refuseToStop(claim)
			return ""
		default:
			waiting = "waiting for volume " + claim + " to be deleted"
		}
	}
	for _, r := range releases {
		o, lost := r.Status.AtProvider, lostOf(r, in.claims)
		stopped := o.State == v1alpha1.ReleaseDeployed && o.Deployed != nil && o.Deployed.Power == steading.PowerStopped
		if len(lost) > 0 && (!stopped || len(o.Volumes.Lost()) < len(lost)) {
			waiting = "waiting for the environment to stop, since volume " + lost[0].Name + " is lost"
		}
	}
	return waiting
}

func (e *external) refuseToStop(claim string) {
	e.end(v1alpha1.ReasonCannotRun, "volume "+claim+" is being deleted, and a restore would terminate the pod that still has its files: "+
		"copy the files out of the pod, restart the environment, and restore again")
}

// omitMissing moves the volumes that will be missing from a backup from found.Stores to found.NotIncluded. For a restore, the replacement
// of a lost volume stays in found.Stores, so that it is populated.
func (in contents) omitMissing(found *v1alpha1.Inventory) {
	omit := func(claim, reason, message string) {
		found.NotIncluded = append(found.NotIncluded, v1alpha1.Omission{Name: "volume " + claim, Reason: reason, Message: message})
	}
	for _, claim := range in.lost {
		omit(claim, string(steading.ReasonVolumeLost), "the volume was deleted, and has not been restored")
	}
	var kept []v1alpha1.FoundStore
	for _, s := range found.Stores {
		deleting := slices.ContainsFunc(in.claims, func(c corev1.PersistentVolumeClaim) bool {
			return c.Name == s.VolumeClaim && c.DeletionTimestamp != nil
		})
		dumped := s.Covered && slices.ContainsFunc(in.workloads, func(w workload) bool { return w.ref() == s.CoveredBy && w.replicas > 0 && w.ready > 0 })
		switch lost := slices.Contains(in.lost, s.VolumeClaim); {
		case lost && !in.restores, deleting && dumped:
		case deleting:
			omit(s.VolumeClaim, string(steading.ReasonVolumeDeleting), "the volume is being deleted, so only the pod that mounts it can still read it")
		default:
			kept = append(kept, s)
		}
	}
	found.Stores = kept
}

// stoppable returns the workloads that a pause may stop. It excludes the workloads that use a volume that is being deleted. If there are
// such workloads, a backup continues while they run, but a restore is aborted.
func (e *external) stoppable(ctx context.Context, all workloads) (workloads, error) {
	stops := func(w workload) bool { return w.replicas > 0 && !e.up(w) }
	if !slices.ContainsFunc(all, stops) {
		return all, nil
	}
	claims := &corev1.PersistentVolumeClaimList{}
	if err := e.list(ctx, claims); err != nil {
		return nil, err
	}
	pins := func(w workload) bool { return stops(w) && w.deletingOf(claims.Items) != "" }
	if i := slices.IndexFunc(all, pins); i >= 0 && e.want.Hold.Closed {
		e.refuseToStop(all[i].deletingOf(claims.Items))
	}
	return slices.DeleteFunc(slices.Clone(all), pins), nil
}

// markReplacements annotates the new PersistentVolumeClaims of the lost volumes that the restore has recovered, from files or from a dump.
// The Releases then no longer treat those volumes as lost.
func (e *external) markReplacements(ctx context.Context) error {
	releases, err := e.releases(ctx)
	if err != nil {
		return err
	}
	for _, r := range releases {
		for _, lost := range r.Status.AtProvider.Volumes.Lost() {
			if !e.fills(lost.Name) {
				continue
			}
			claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: e.boundary.Namespace, Name: lost.Name}}
			patch := client.MergeFrom(claim.DeepCopy())
			claim.Annotations = map[string]string{names.AnnotationReplaces: string(lost.UID)}
			if err := e.deployer.Patch(ctx, claim, patch); err != nil {
				return errors.Wrapf(err, "cannot record the restore on volume claim %s", lost.Name)
			}
		}
	}
	return nil
}

// fills reports whether the restore has data for the named PersistentVolumeClaim.
func (e *external) fills(claim string) bool {
	all := e.seen.Inventory.Stores
	i := slices.IndexFunc(all, func(s v1alpha1.FoundStore) bool { return s.VolumeClaim == claim })
	return i >= 0 && slices.ContainsFunc(e.want.Expected, func(ref v1alpha1.StoreReference) bool {
		s := find(all, ref)
		return ref == all[i].StoreReference || s != nil && all[i].CoveredBy != "" && s.Workload == all[i].CoveredBy && !s.Declaration.External()
	})
}
