package install

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
)

// defaultStoreSize is the chart's default for objectStore.size.
const defaultStoreSize = "50Gi"

var volumes = client.NewRef("", "v1", "persistentvolumes")

// storeClaim returns the object store's PersistentVolumeClaim, or nil if it is missing or being deleted.
func (at *cluster) storeClaim() *corev1.PersistentVolumeClaim {
	if len(at.storeClaims) == 0 || at.storeClaims[0].DeletionTimestamp != nil {
		return nil
	}
	return &at.storeClaims[0]
}

// storeClaimIsTerminating reports whether the claim was deleted, and remains only because the store's pod uses it.
func (at *cluster) storeClaimIsTerminating() bool {
	return len(at.storeClaims) > 0 && at.storeClaim() == nil
}

// storeVolume returns the newest PersistentVolume that the object store uses or has used, or nil.
func (at *cluster) storeVolume() *corev1.PersistentVolume {
	own := slices.DeleteFunc(slices.Clone(at.volumes), func(v corev1.PersistentVolume) bool {
		claim := v.Spec.ClaimRef
		discarded := v.Status.Phase != corev1.VolumeBound && v.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimRetain
		return claim == nil || claim.Namespace != names.SystemNamespace || claim.Name != names.ObjectStore || discarded
	})
	if len(own) == 0 {
		return nil
	}
	return new(slices.MaxFunc(own, func(a, b corev1.PersistentVolume) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) }))
}

// keptVolume returns the object store's volume if it has lost its claim, or is about to. Otherwise it returns nil.
func (at *cluster) keptVolume() *corev1.PersistentVolume {
	if v := at.storeVolume(); v != nil && (v.Status.Phase != corev1.VolumeBound || at.storeClaimIsTerminating()) {
		return v
	}
	return nil
}

// fitStoreClaim adapts the size and the class in the values to the existing claim or volume. It returns an error if --values asks for a
// change that Kubernetes would reject.
func (p *plan) fitStoreClaim(s *storeValues) error {
	claim, asked := p.at.storeClaim(), p.given.ObjectStore
	if claim == nil {
		if kept := p.at.keptVolume(); kept != nil { // A claim for more than the volume's capacity would get a new, empty volume.
			s.Size = kept.Spec.Capacity.Storage().String()
			s.StorageClassName = kept.Spec.StorageClassName
		}
		return nil
	}
	class, has := ptr.Deref(claim.Spec.StorageClassName, ""), claim.Spec.Resources.Requests.Storage()
	if asked.StorageClassName != "" && asked.StorageClassName != class {
		return fmt.Errorf("the object store's volume has the StorageClass %s, which cannot be changed, so nothing was changed: "+
			"remove objectStore.storageClassName from the values", class)
	}
	if s.StorageClassName != "" {
		s.StorageClassName = class
	}
	size, err := resource.ParseQuantity(cmp.Or(s.Size, defaultStoreSize))
	switch {
	case err != nil && asked.Size != "":
		return fmt.Errorf("objectStore.size is %q, which is not a size: write it like 100Gi", asked.Size)
	case size.Cmp(*has) == 0:
	case asked.Size == "":
		s.Size = has.String()
	case size.Cmp(*has) < 0:
		p.warn("Object store", "its volume keeps the size "+has.String()+", because a volume cannot shrink")
		s.Size = has.String()
	case !p.at.expandsVolumes(class):
		return fmt.Errorf("the StorageClass %s cannot expand the object store's volume from %s to %s, so nothing was changed: "+
			"remove objectStore.size from the values, or move backups to a bucket with --bucket", class, has, &size)
	}
	return nil
}

func (at *cluster) expandsVolumes(class string) bool {
	return slices.ContainsFunc(at.storageClasses, func(c storagev1.StorageClass) bool {
		return c.Name == class && ptr.Deref(c.AllowVolumeExpansion, false)
	})
}

// planStore compares the object store with the cluster. It makes Helm recreate missing objects, and warns about backups that cannot be read
// after the run.
func (o *Install) planStore(p *plan) {
	const subject = "Object store"
	at, volume := p.at, p.at.storeVolume()
	if !p.values.ObjectStore.on() {
		if volume != nil && (at.backups.ObjectStore != nil || !at.hasPlatform()) {
			p.warn(subject, "is off, so the backups in its volume "+volume.Name+" are kept, but cannot be listed or restored. To restore them, pass --object-store")
		}
		return
	}
	p.steading().Incomplete = at.storeClaim() == nil || len(at.storeDeployments) == 0
	if at.backups.ObjectStore != nil && at.storeClaim() == nil && volume == nil {
		p.warn(subject, "its volume was deleted, and the backups in it are lost. The store gets a new, empty volume")
	}
	if p.keys.generated && (at.keptVolume() != nil || volume != nil && len(at.tenants) > 0) {
		p.warn("Backup keys", "new keys cannot open the backups in the volume "+volume.Name+". "+addKeysAdvice)
	}
}

// keepVolumeSteps returns the step that lets the object store's volume outlive its claim.
func keepVolumeSteps(c *client.Client, at *cluster) []step {
	v := at.storeVolume()
	if v == nil || v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain {
		return nil
	}
	return []step{{"Keep the object store's volume " + v.Name, func(ctx context.Context) error {
		return c.Patch(ctx, volumes.Named("", v.Name), map[string]any{"spec": map[string]any{"persistentVolumeReclaimPolicy": corev1.PersistentVolumeReclaimRetain}})
	}}}
}

// storeVolumeSteps returns the steps that reserve a kept volume for the object store's new PersistentVolumeClaim, which has the same name.
func (o *Install) storeVolumeSteps(p *plan) (steps []step) {
	if !p.values.ObjectStore.on() {
		return nil
	}
	if p.at.storeClaimIsTerminating() {
		steps = append(keepVolumeSteps(o.Caller, p.at), step{"Restart the object store, because its PersistentVolumeClaim is being deleted", o.releaseStoreClaim})
	}
	v := p.at.keptVolume()
	if v == nil {
		return steps
	}
	return append(steps, step{"Reuse the volume " + v.Name + ", which has the object store's backups", func(ctx context.Context) error {
		return o.Caller.Patch(ctx, volumes.Named("", v.Name), map[string]any{"spec": map[string]any{"claimRef": map[string]any{"uid": nil, "resourceVersion": nil}}})
	}})
}

// releaseStoreClaim deletes the pod that keeps a deleted claim in place, and waits until the claim is gone.
func (o *Install) releaseStoreClaim(ctx context.Context) error {
	running, err := list[object](ctx, o.Caller, selected(pods.Named(names.SystemNamespace, ""), names.ObjectStorePods, ""))
	if err != nil {
		return err
	}
	return remove(ctx, o.Caller, o.progress, append(refsOf(pods, running), volumeClaims.Named(names.SystemNamespace, names.ObjectStore))...)
}
