package task

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// markOverwritten records the stores that a restore is about to change. It precedes the stages that change data, so the record is correct
// regardless of how the restore ends.
func (e *external) markOverwritten(ctx context.Context, _ workloads) (string, error) {
	mayChange := e.want.Hold != nil || e.want.RestoreSecrets
	if !mayChange || e.seen.Inventory == nil || equality.Semantic.DeepEqual(e.want.Overwrites, e.seen.Overwrites) {
		return "", nil
	}
	if err := e.recordUnfinished(ctx, mergeUnfinished(e.seen.Inventory.UnfinishedRestore, e.want.Overwrites)); err != nil {
		return "", err
	}
	e.seen.Overwrites = e.want.Overwrites.DeepCopy()
	e.seen.RestoredFrom = "" // The completion has to be recorded even if the same backup was restored before.
	return "", nil
}

// mergeUnfinished adds a restore to the record of earlier ones. Both may be nil. The result names the earlier safety copy, because the later
// safety copy contains partially restored data. It remains the record of a refresh until that refresh's data is replaced.
func mergeUnfinished(earlier, current *v1alpha1.UnfinishedRestore) *v1alpha1.UnfinishedRestore {
	if current == nil {
		return earlier
	}
	merged := current.DeepCopy()
	if earlier.KeepsStopped() && !current.KeepsStopped() {
		merged.Export = earlier.Export
		merged.Refresh = earlier.Refresh.DeepCopy()
	}
	if earlier != nil {
		merged.SafetyExport = earlier.SafetyExport
		for _, s := range earlier.Stores {
			if !slices.Contains(merged.Stores, s) {
				merged.Stores = append(merged.Stores, s)
			}
		}
	}
	return merged
}

// clearOverwritten removes the stores of a completed restore from the record. The restore of one service or component does not repair the
// other stores of an earlier, unfinished restore.
func (e *external) clearOverwritten(ctx context.Context) error {
	if e.want.Overwrites == nil {
		return nil
	}
	all, left := e.seen.Inventory.Stores, e.seen.Inventory.UnfinishedRestore.DeepCopy()
	if left != nil {
		left.Stores = slices.DeleteFunc(left.Stores, func(ref v1alpha1.StoreReference) bool {
			if ref.Kind == datastores.ImageVolumes {
				return e.replacesImageVolumes(ref)
			}
			partial := find(all, ref)
			return partial == nil || slices.ContainsFunc(all, func(s v1alpha1.FoundStore) bool {
				return slices.Contains(e.want.Overwrites.Stores, s.StoreReference) && replacesDataOf(s, *partial)
			})
		})
		if !slices.ContainsFunc(left.Stores, func(ref v1alpha1.StoreReference) bool { return !e.isHome(ref) }) {
			left.Refresh = nil // The home was left incomplete by another restore, because a refresh does not replace it.
		}
	}
	return e.recordUnfinished(ctx, left)
}

// replacesImageVolumes reports whether the restore has replaced the data in a service's VOLUMEs, or whether the service no longer has any.
func (e *external) replacesImageVolumes(ref v1alpha1.StoreReference) bool {
	in := e.seen.Inventory
	i := slices.IndexFunc(in.ImageVolumes, func(v v1alpha1.ImageVolume) bool { return v.Service == ref.Name })
	return i < 0 || slices.ContainsFunc(e.want.Overwrites.Stores, func(s v1alpha1.StoreReference) bool {
		dump := find(in.Stores, s)
		return s == ref || e.isHome(s) || dump != nil && dump.Host != "" && dump.Workload == in.ImageVolumes[i].Workload
	})
}

func (e *external) isHome(ref v1alpha1.StoreReference) bool {
	s := find(e.seen.Inventory.Stores, ref)
	return s != nil && s.VolumeClaim == names.HomeClaim(e.want.Identity.Tenant)
}

// replacesDataOf reports whether restoring one store replaces the data of another. A backup can contain a database as a dump or as files.
func replacesDataOf(restored, other v1alpha1.FoundStore) bool {
	switch {
	case restored.StoreReference == other.StoreReference:
		return true
	case restored.Declaration.External(), other.Declaration.External():
		return false
	case other.VolumeClaim != "":
		return other.Covered && other.CoveredBy == restored.Workload
	case other.Capacity == 0: // A service without its own volume stores its data in the home.
		return slices.Contains(restored.Users, other.Workload)
	default:
		return restored.CoveredBy == other.Workload
	}
}

// recordUnfinished writes the record to the home's PersistentVolumeClaim. It removes a record that is nil or has no stores.
func (e *external) recordUnfinished(ctx context.Context, r *v1alpha1.UnfinishedRestore) error {
	var value *string
	if r != nil && len(r.Stores) > 0 {
		raw, err := json.Marshal(r)
		if err != nil {
			return err
		}
		value = new(string(raw))
	}
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{"annotations": map[string]*string{names.AnnotationUnfinishedRestore: value}}})
	if err == nil {
		home := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: e.boundary.Namespace, Name: names.HomeClaim(e.want.Identity.Tenant)}}
		err = e.deployer.Patch(ctx, home, client.RawPatch(types.MergePatchType, patch))
	}
	return errors.Wrap(err, "cannot record the restore's progress on the home volume's PersistentVolumeClaim")
}
