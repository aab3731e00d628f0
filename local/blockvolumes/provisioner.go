// Package blockvolumes provisions the volumes of a real node from loop devices, which the kubelet formats, mounts and resizes. Like the
// volumes of most clusters, each is a small file system that can fill up.
//
// The provisioner runs in the plane's process instead of a pod, so that the devices stay attached exactly as long as the node runs.
package blockvolumes

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/local/internal/apt"
)

const (
	selectedNode  = "volume.kubernetes.io/selected-node"
	provisionedBy = "pv.kubernetes.io/provisioned-by"
)

var formatters = map[FileSystem]apt.Need{
	Ext4: {Program: "/usr/sbin/mkfs.ext4", Package: "e2fsprogs"},
	XFS:  {Program: "/usr/sbin/mkfs.xfs", Package: "xfsprogs"},
}

// A Provisioner creates, expands and deletes the volumes of the classes that [StorageClass] returns.
type Provisioner struct {
	Client client.WithWatch
	Disks  *Disks
	// Node is the name of the node, and Dir is the path at which the node sees the directory of Disks.
	Node, Dir string
	// Log gets a line for each new error, and for each package that is installed.
	Log func(string)
}

// Run serves the claims until ctx is done.
func (p Provisioner) Run(ctx context.Context) {
	var logged string
	for {
		err := p.watch(ctx)
		if err != nil && ctx.Err() == nil && err.Error() != logged {
			logged = err.Error()
			p.Log("block volumes: " + logged)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Second):
		}
	}
}

// watch reconciles after each change of a claim or a volume, until a watch is closed or a reconcile fails.
func (p Provisioner) watch(ctx context.Context) error {
	claims, err := p.Client.Watch(ctx, &corev1.PersistentVolumeClaimList{})
	if err != nil {
		return err
	}
	defer claims.Stop()
	volumes, err := p.Client.Watch(ctx, &corev1.PersistentVolumeList{})
	if err != nil {
		return err
	}
	defer volumes.Stop()
	for open := true; open; {
		if err := p.reconcile(ctx); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case _, open = <-claims.ResultChan():
		case _, open = <-volumes.ResultChan():
		}
	}
	return nil
}

func (p Provisioner) reconcile(ctx context.Context) error {
	classes, claims := &storagev1.StorageClassList{}, &corev1.PersistentVolumeClaimList{}
	if err := errors.Join(p.Client.List(ctx, classes), p.Client.List(ctx, claims)); err != nil {
		return err
	}
	var errs []error
	for _, claim := range claims.Items {
		i := slices.IndexFunc(classes.Items, func(c storagev1.StorageClass) bool { return c.Name == ptr.Deref(claim.Spec.StorageClassName, "") })
		if i < 0 || classes.Items[i].Provisioner != provisionerName || claim.DeletionTimestamp != nil {
			continue
		}
		if err := p.serve(ctx, &claim, &classes.Items[i]); err != nil {
			errs = append(errs, fmt.Errorf("cannot provide claim %s: %w", client.ObjectKeyFromObject(&claim), err))
		}
	}
	return errors.Join(append(errs, p.reclaim(ctx))...)
}

func (p Provisioner) serve(ctx context.Context, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass) error {
	switch size, err := sizeOf(claim, class); {
	case err != nil:
		return err
	case claim.Spec.VolumeName == "" && claim.Annotations[selectedNode] == p.Node:
		return p.provision(ctx, claim, class, size)
	case claim.Status.Phase == corev1.ClaimBound && p.Disks.devices[claim.Spec.VolumeName] != nil &&
		size > max(claim.Status.Capacity.Storage().Value(), claim.Status.AllocatedResources.Storage().Value()):
		return p.expand(ctx, claim, size)
	default:
		return nil
	}
}

func (p Provisioner) provision(ctx context.Context, claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass, size int64) error {
	name, fs := "pvc-"+string(claim.UID), fileSystemOf(class)
	formatter, known := formatters[fs]
	if !known {
		return fmt.Errorf("StorageClass %s has the %s %q: use %s or %s", class.Name, fsTypeParameter, fs, Ext4, XFS)
	}
	if err := apt.Provide(ctx, p.Log, "block volumes", formatter); err != nil {
		return err
	}
	if err := p.Disks.provide(name, size); err != nil {
		return err
	}
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{p.Node}}
	return client.IgnoreAlreadyExists(p.Client.Create(ctx, &corev1.PersistentVolume{
		ObjectMeta: metav1.ObjectMeta{Name: name, Annotations: map[string]string{provisionedBy: provisionerName}},
		Spec: corev1.PersistentVolumeSpec{
			StorageClassName:              class.Name,
			ClaimRef:                      &corev1.ObjectReference{Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
			Capacity:                      storage(size),
			AccessModes:                   claim.Spec.AccessModes,
			VolumeMode:                    claim.Spec.VolumeMode,
			MountOptions:                  class.MountOptions,
			PersistentVolumeReclaimPolicy: ptr.Deref(class.ReclaimPolicy, corev1.PersistentVolumeReclaimDelete),
			PersistentVolumeSource:        corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: path.Join(p.Dir, name), FSType: new(string(fs))}},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
			}},
		},
	}))
}

// expand enlarges a claim's device, and hands the file system over to the kubelet, as the CSI resizer does.
func (p Provisioner) expand(ctx context.Context, claim *corev1.PersistentVolumeClaim, size int64) error {
	volume := &corev1.PersistentVolume{}
	if err := p.Client.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, volume); err != nil {
		return err
	}
	if err := p.Disks.provide(volume.Name, size); err != nil {
		return err
	}
	volume.Spec.Capacity = storage(size)
	if err := p.Client.Update(ctx, volume); err != nil {
		return err
	}
	claim.Status.AllocatedResources = storage(size)
	claim.Status.AllocatedResourceStatuses = map[corev1.ResourceName]corev1.ClaimResourceStatus{corev1.ResourceStorage: corev1.PersistentVolumeClaimNodeResizePending}
	claim.Status.Conditions = []corev1.PersistentVolumeClaimCondition{{
		Type: corev1.PersistentVolumeClaimFileSystemResizePending, Status: corev1.ConditionTrue, LastTransitionTime: metav1.Now(),
	}}
	return p.Client.Status().Update(ctx, claim)
}

// reclaim deletes the released volumes, and the disks that have no volume.
func (p Provisioner) reclaim(ctx context.Context) error {
	volumes := &corev1.PersistentVolumeList{}
	if err := p.Client.List(ctx, volumes); err != nil {
		return err
	}
	var errs []error
	for _, v := range volumes.Items {
		released := v.Status.Phase == corev1.VolumeReleased && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
		if released && v.Annotations[provisionedBy] == provisionerName && v.DeletionTimestamp == nil {
			errs = append(errs, client.IgnoreNotFound(p.Client.Delete(ctx, &v)))
		}
	}
	for name := range p.Disks.devices {
		if !slices.ContainsFunc(volumes.Items, func(v corev1.PersistentVolume) bool { return v.Name == name }) {
			errs = append(errs, p.Disks.remove(name))
		}
	}
	return errors.Join(errs...)
}

func storage(size int64) corev1.ResourceList {
	return corev1.ResourceList{corev1.ResourceStorage: *resource.NewQuantity(size, resource.BinarySI)}
}
