package release

import (
	"context"
	"slices"
	"strings"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// observeCrashes sets w.Volumes if a container of a workspace is crashing. It bypasses the cache, which has no managed fields, and may not
// show the size that the last deployment has requested.
func (e *external) observeCrashes(ctx context.Context, mg *v1alpha1.Release, w *rollout.Workloads) error {
	p, st := mg.Spec.ForProvider, mg.Status.AtProvider
	if p.Workspace == nil || st.Volumes == nil || len(w.CrashingPods()) == 0 {
		return nil
	}
	claims := &corev1.PersistentVolumeClaimList{}
	if err := rollout.List(ctx, e.client, p, claims); err != nil {
		return err
	}
	w.Volumes = map[string]rollout.Volume{}
	for _, recorded := range volumetracking.Evaluate(st.Volumes, volumetracking.Observed{Claims: claims.Items, Faults: e.faults}).With("") {
		name, isNamed := strings.CutPrefix(recorded.Name, names.VolumeClaim(p.Identity.Tenant, ""))
		wasBound := slices.Contains(st.Deployed.GetVolumes(), recorded.Name)
		if recorded.Name == names.HomeClaim(p.Identity.Tenant) {
			name, wasBound = "", st.Deployed != nil
		} else if !isNamed {
			continue
		}
		v := rollout.Volume{Expanding: recorded.NotGrown != nil && recorded.NotGrown.Reason == string(steading.ReasonResizing)}
		if recorded.Fault != nil {
			v.Fault = xpv2.ConditionReason(recorded.Fault.Reason)
		}
		// The status of a volume that was bound before the change has no other reason to change than an expansion.
		i := slices.IndexFunc(claims.Items, func(c corev1.PersistentVolumeClaim) bool { return c.UID == recorded.UID })
		if changed := volumetracking.LastChange(&claims.Items[i]); wasBound && recorded.NotGrown == nil && !changed.Before(w.ChangeBegan) {
			v.Expanded = changed
		}
		w.Volumes[name] = v
	}
	return nil
}
