package blockvolumes

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

const imageSuffix = ".img"

// Disks holds the loop devices of a directory. Each disk has a sparse file NAME.img, and a symlink NAME to its device. A PersistentVolume
// refers to the symlink, because its path is immutable, and the device's number changes when a plane resumes.
type Disks struct {
	dir     string
	devices map[string]*os.File
}

// Open attaches the images in a directory. It must be called before the kubelet starts, because a symlink from an earlier run may lead to
// another program's device.
func Open(dir string) (*Disks, error) {
	d := &Disks{dir: dir, devices: map[string]*os.File{}}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, entry := range entries {
		if name, isImage := strings.CutSuffix(entry.Name(), imageSuffix); isImage {
			if err := d.attach(name); err != nil {
				return nil, errors.Join(err, d.Close())
			}
		}
	}
	return d, nil
}

// Close releases all devices, and keeps their images.
func (d *Disks) Close() error {
	var errs []error
	for name := range d.devices {
		errs = append(errs, d.release(name))
	}
	return errors.Join(errs...)
}

// provide creates a disk, or enlarges it. It never shrinks a disk.
func (d *Disks) provide(name string, size int64) error {
	image, err := os.OpenFile(d.image(name), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	info, err := image.Stat()
	if err == nil && info.Size() < size {
		err = image.Truncate(size)
	}
	if err := errors.Join(err, image.Close()); err != nil {
		return err
	}
	if device := d.devices[name]; device != nil {
		return unix.IoctlSetInt(int(device.Fd()), unix.LOOP_SET_CAPACITY, 0)
	}
	return d.attach(name)
}

func (d *Disks) attach(name string) error {
	if err := os.RemoveAll(d.link(name)); err != nil {
		return err
	}
	device, err := attach(d.image(name))
	if err != nil {
		return err
	}
	if err := os.Symlink(device.Name(), d.link(name)); err != nil {
		return errors.Join(err, device.Close())
	}
	d.devices[name] = device
	return nil
}

func (d *Disks) release(name string) error {
	device := d.devices[name]
	delete(d.devices, name)
	return errors.Join(os.RemoveAll(d.link(name)), device.Close())
}

func (d *Disks) remove(name string) error {
	return errors.Join(d.release(name), os.RemoveAll(d.image(name)))
}

func (d *Disks) link(name string) string { return filepath.Join(d.dir, name) }

func (d *Disks) image(name string) string { return d.link(name) + imageSuffix }
