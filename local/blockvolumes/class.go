package blockvolumes

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// provisionerName is the provisioner of the StorageClasses that this package serves.
const provisionerName = "steading.dev/loop"

// The parameters of a StorageClass.
const fsTypeParameter, minSizeParameter = "fsType", "minSize"

// ClassName is the name of the StorageClass with ext4 volumes that every real node has.
const ClassName = "block"

// A FileSystem is the type of a volume's file system.
type FileSystem string

const (
	// Ext4 can grow only if the kubelet has the capability CAP_SYS_RESOURCE.
	Ext4 FileSystem = "ext4"
	// XFS volumes have at least 300Mi, which is the minimum of mkfs.xfs.
	XFS FileSystem = "xfs"
)

const smallestXFS = 300 << 20

// StorageClass returns a class of block volumes. Smaller requests are rounded up to minSize, which is a quantity or "".
func StorageClass(name string, fs FileSystem, minSize string) *storagev1.StorageClass {
	class := &storagev1.StorageClass{
		ObjectMeta:           metav1.ObjectMeta{Name: name},
		Provisioner:          provisionerName,
		Parameters:           map[string]string{fsTypeParameter: string(fs), minSizeParameter: cmp.Or(minSize, "0")},
		VolumeBindingMode:    new(storagev1.VolumeBindingWaitForFirstConsumer),
		AllowVolumeExpansion: new(true),
	}
	if fs == Ext4 {
		class.MountOptions = []string{"errors=remount-ro"}
	}
	return class
}

func fileSystemOf(class *storagev1.StorageClass) FileSystem {
	return cmp.Or(FileSystem(class.Parameters[fsTypeParameter]), Ext4)
}

// sizeOf returns the capacity in bytes that a claim gets from a class.
func sizeOf(claim *corev1.PersistentVolumeClaim, class *storagev1.StorageClass) (int64, error) {
	least, err := resource.ParseQuantity(cmp.Or(class.Parameters[minSizeParameter], "0"))
	if err != nil {
		return 0, fmt.Errorf("the parameter %s of StorageClass %s is invalid: %w", minSizeParameter, class.Name, err)
	}
	size := max(claim.Spec.Resources.Requests.Storage().Value(), least.Value())
	if fileSystemOf(class) == XFS {
		size = max(size, smallestXFS)
	}
	const mebi = 1 << 20
	return (size + mebi - 1) / mebi * mebi, nil
}
