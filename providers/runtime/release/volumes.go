package release

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/helm"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// volumesLookIntact reports whether the runtime's cached PersistentVolumeClaims match the volumes recorded in the Release's status. If so,
// it stores that record in the observation. Any difference must be confirmed with the API server, because the cache may be missing a
// PersistentVolumeClaim that exists.
func (e *external) volumesLookIntact(ctx context.Context, s *observation) bool {
	p, record := s.parameters, s.status.Volumes
	cached := &corev1.PersistentVolumeClaimList{}
	if p.Component != nil || record == nil || record.GetLoss() != "" || rollout.List(ctx, e.cache, p, cached) != nil {
		return false
	}
	claims := slices.DeleteFunc(cached.Items, func(c corev1.PersistentVolumeClaim) bool { return !isOf(p, c) })
	if !equality.Semantic.DeepEqual(volumetracking.Evaluate(record, volumetracking.Observed{Claims: claims, Faults: e.faults}), record) {
		return false
	}
	if s.status.UnfinishedRestore != nil || volumetracking.UnfinishedRestore(p.Identity.Tenant, claims) != nil {
		return false
	}
	s.volumes = record
	e.unlabelled = nil
	if p.Workspace != nil {
		e.noteSizes(claims)
	}
	return true
}

// observeVolumes compares the Release's PersistentVolumeClaims with the volumes recorded in its status. It must run before each deployment.
// Otherwise the deployment would recreate a missing PersistentVolumeClaim and start a pod on the empty volume.
func (e *external) observeVolumes(ctx context.Context, s *observation) error {
	s.volumes = s.status.Volumes
	e.unlabelled = nil
	claims, err := e.claimsOf(ctx, *s)
	if err != nil {
		return err
	}
	s.unfinished = volumetracking.UnfinishedRestore(s.parameters.Identity.Tenant, claims)
	if s.parameters.Workspace != nil {
		e.noteSizes(claims)
	}
	if st := s.state(); st == stateBusy || st == stateForeign {
		return nil // Do not evaluate: Helm may be removing a volume on purpose, which only its finished record shows.
	}
	s.unusedVolumes = nil
	for _, c := range claims {
		if retainedvolumes.IsUnused(&c) {
			s.unusedVolumes = append(s.unusedVolumes, c.Name)
		}
		if s.usable && c.Labels[names.LabelEnvironment] == "" && c.Status.Phase == corev1.ClaimBound {
			e.unlabelled = append(e.unlabelled, c)
		}
	}
	s.volumes = volumetracking.Evaluate(s.status.Volumes, volumetracking.Observed{Claims: claims, Faults: e.faults})
	if s.volumes.GetLoss() == "" || s.history.Last() == nil {
		return nil
	}
	return e.evaluateLoss(ctx, s, claims)
}

// claimsOf returns the Release's PersistentVolumeClaims. It makes no API request for a Release that has none.
func (e *external) claimsOf(ctx context.Context, s observation) ([]corev1.PersistentVolumeClaim, error) {
	p, record := s.parameters, s.status.Volumes
	if record == nil && (!s.usable || p.Workspace == nil && len(s.history) == 0) {
		return nil, nil
	}
	sets, claims := &appsv1.StatefulSetList{}, &corev1.PersistentVolumeClaimList{}
	if p.Component != nil {
		if err := e.cache.List(ctx, sets, client.InNamespace(p.Namespace), client.MatchingLabels{names.LabelComponent: p.Component.Name}); err != nil {
			return nil, errors.Wrapf(err, "cannot list the StatefulSets in namespace %s", p.Namespace)
		}
	}
	// Bypass the cache if the Release may have volumes. The cache lags, and does not contain a StatefulSet's PersistentVolumeClaims until
	// they are labeled.
	from := e.cache
	hasTemplates := func(set appsv1.StatefulSet) bool { return len(set.Spec.VolumeClaimTemplates) > 0 }
	if record != nil || p.Workspace != nil || slices.ContainsFunc(sets.Items, hasTemplates) {
		from = e.client
	}
	if err := from.List(ctx, claims, client.InNamespace(p.Namespace)); err != nil {
		return nil, errors.Wrapf(err, "cannot list the volume claims in namespace %s", p.Namespace)
	}
	return slices.DeleteFunc(claims.Items, func(c corev1.PersistentVolumeClaim) bool {
		recorded := record != nil && slices.ContainsFunc(record.Claims, func(v v1alpha1.RecordedVolume) bool { return v.Name == c.Name })
		return !recorded && !isOf(p, c) && !volumetracking.ClaimedBy(sets.Items, c.Name)
	}), nil
}

// isOf reports whether a PersistentVolumeClaim was deployed with a Release. The docker sidecar's volume is excluded, because no backup can
// restore it.
func isOf(p v1alpha1.ReleaseParameters, c corev1.PersistentVolumeClaim) bool {
	if p.Component != nil {
		return c.Labels[names.LabelComponent] == p.Component.Name
	}
	return c.Name == names.HomeClaim(p.Identity.Tenant) || c.Labels[names.LabelVolume] != "" && c.Labels[names.LabelComponent] == ""
}

// evaluateLoss evaluates the volumes again, this time against the volumes that Helm's last revision declares. A missing volume that the
// revision does not declare is not lost, because a change or a rollback removed it.
func (e *external) evaluateLoss(ctx context.Context, s *observation, claims []corev1.PersistentVolumeClaim) error {
	last := s.history.Last()
	h, err := e.cluster.helm(ctx, s.parameters)
	if err != nil {
		return err
	}
	declared, err := h.VolumesOf(last.Revision)
	if err != nil {
		return err
	}
	seen := volumetracking.Observed{Claims: claims, Faults: e.faults}
	for _, v := range s.volumes.Claims {
		if !declared.Wants(v.Name) {
			seen.Unwanted = append(seen.Unwanted, v.Name)
		}
	}
	if last.Power == steading.PowerStopped { // Accept a loss only while stopped: the next start then recreates the missing volumes.
		seen.AcceptLoss = s.parameters.AcceptLoss
	}
	s.volumes = volumetracking.Evaluate(s.status.Volumes, seen)
	s.unclaimed = slices.ContainsFunc(s.volumes.With(v1alpha1.VolumeGone), func(v v1alpha1.RecordedVolume) bool {
		return slices.Contains(declared.Claims, v.Name)
	})
	return nil
}

// volumesWithData returns the names of the PersistentVolumeClaims that the requested stack or component uses and that contain data.
func (s observation) volumesWithData() (claims []string) {
	if s.parameters.Component != nil {
		for _, v := range s.volumes.With("") {
			if !slices.Contains(s.unusedVolumes, v.Name) {
				claims = append(claims, v.Name)
			}
		}
		return claims
	}
	for _, v := range s.parameters.Workspace.GetStack().Volumes {
		if claim := names.VolumeClaim(s.parameters.Identity.Tenant, v.Name); !s.isMissing(claim) {
			claims = append(claims, claim)
		}
	}
	return claims
}

// isMissing reports whether the named PersistentVolumeClaim is not among the Release's intact volumes.
func (s observation) isMissing(claim string) bool {
	return !slices.ContainsFunc(s.volumes.With(""), func(v v1alpha1.RecordedVolume) bool { return v.Name == claim })
}

// forVolumes overrides a decision while a volume is lost or being deleted, and allows no deployment other than a stop. Any other deployment
// would terminate the pod that still holds the files of a deleted volume, or would start a pod on an empty volume.
func (s observation) forVolumes(v decision) decision {
	stopped := s.parameters.Power == steading.PowerStopped
	switch {
	case s.volumes.GetLoss() == "":
		return v
	case stopped && s.unclaimed && s.state() == stateApplied:
		return s.deployNow() // A restore needs an empty volume to fill.
	case v.act != rollback && (v.act != deploy || stopped):
		return v
	}
	held := decision{state: v1alpha1.ReleaseFailed, failed: s.status.FailedRequest}
	if deleting := s.volumes.Deleting(); len(deleting) > 0 {
		held.reason = steading.ReasonVolumeDeleting
		held.message = "the change is postponed, because volume claim " + deleting[0].Name + " is being deleted"
	} else {
		held.reason = steading.ReasonVolumeLost
		held.message = "no pods are started, because volume claim " + s.volumes.Lost()[0].Name + " was deleted"
	}
	return held
}

// labelClaims adds the Release's identity labels to the PersistentVolumeClaims of its StatefulSets, because only labeled
// PersistentVolumeClaims are watched.
func (e *external) labelClaims(ctx context.Context, p v1alpha1.ReleaseParameters) error {
	if len(e.unlabelled) == 0 {
		return nil
	}
	deployer, err := e.cluster.deployer(ctx, p)
	if err != nil {
		return err
	}
	labels := helm.IdentityLabels(p.Identity)
	if p.Component != nil {
		labels[names.LabelComponent] = p.Component.Name
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"labels": labels}})
	if err != nil {
		return err
	}
	for _, c := range e.unlabelled {
		if err := deployer.Patch(ctx, &c, client.RawPatch(types.MergePatchType, patch)); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot label volume claim %s", c.Name)
		}
	}
	return nil
}
