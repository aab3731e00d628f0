package fullvolumes

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
)

const fillerFile = "filler"

// A volume is an entry of spec.volumes. The scenario reaches it through the kubelet's mount, because no container may be running.
type volume struct {
	Platform
	name string
	// size is the size in bytes that the compose file sets.
	size int64
}

// open returns the volume's top directory, which keeps the file system mounted. It returns [fs.ErrNotExist] if the volume is not mounted.
func (v *volume) open(ctx context.Context) (*os.File, error) {
	claim := &corev1.PersistentVolumeClaim{}
	if err := v.Admin.Get(ctx, client.ObjectKey{Namespace: v.Tenant + "-" + environment, Name: names.VolumeClaim(v.Tenant, v.name)}, claim); err != nil {
		return nil, err
	}
	mounts := filepath.Join(v.KubeletDir, "plugins/kubernetes.io/local-volume/mounts")
	dir, err := os.Open(filepath.Join(mounts, claim.Spec.VolumeName)) //nolint:gosec // The path belongs to the test's own node.
	if err != nil {
		return nil, err
	}
	var own, parent unix.Stat_t
	if unix.Fstat(int(dir.Fd()), &own) != nil || unix.Stat(mounts, &parent) != nil || own.Dev == parent.Dev {
		return nil, errors.Join(fs.ErrNotExist, dir.Close())
	}
	return dir, nil
}

// fill allocates all free blocks of the volume, and reports whether the volume was mounted.
func (v *volume) fill(ctx context.Context) (bool, error) {
	dir, err := v.open(ctx)
	if err != nil {
		return false, ignoreUnmounted(err)
	}
	defer func() { _ = dir.Close() }()
	fd, err := unix.Openat(int(dir.Fd()), fillerFile, unix.O_WRONLY|unix.O_CREAT|unix.O_CLOEXEC, 0o644)
	if err != nil {
		return false, err
	}
	defer func() { _ = unix.Close(fd) }()
	for offset, step := int64(0), int64(1<<30); step >= 4096; {
		switch err := unix.Fallocate(fd, 0, offset, step); {
		case err == nil:
			offset += step
		case errors.Is(err, unix.ENOSPC):
			step /= 2
		case !errors.Is(err, unix.EINTR):
			return false, err
		}
	}
	return true, nil
}

// nearlyFull reports whether the volume is mounted, and has less than a tenth of its space free.
func (v *volume) nearlyFull(ctx context.Context) (bool, error) {
	dir, err := v.open(ctx)
	if err != nil {
		return false, ignoreUnmounted(err)
	}
	usage, err := statfs.Measure(dir.Name())
	return usage.FreeBytes < usage.Bytes/10, errors.Join(err, dir.Close())
}

func (v *volume) removeFiller(ctx context.Context) error {
	dir, err := v.open(ctx)
	if err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(filepath.Join(dir.Name(), fillerFile)), dir.Close())
}

func ignoreUnmounted(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
