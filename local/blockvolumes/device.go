package blockvolumes

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

const (
	loopControl = "/dev/loop-control"
	loopMajor   = 7
)

// attach opens a new loop device for an image. The kernel detaches the device once it is neither open nor mounted, so a crash of this
// process leaves none behind.
func attach(image string) (*os.File, error) {
	backing, err := os.OpenFile(image, os.O_RDWR, 0) //nolint:gosec // The provisioner has created the file.
	if err != nil {
		return nil, err
	}
	defer func() { _ = backing.Close() }()
	config := &unix.LoopConfig{Fd: uint32(backing.Fd()), Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR}} //nolint:gosec // Descriptors are small.
	for attempt := 1; ; attempt++ {
		device, err := openFreeDevice()
		if err != nil {
			return nil, fmt.Errorf("cannot get a loop device: %w", err)
		}
		err = unix.IoctlLoopConfigure(int(device.Fd()), config)
		if err == nil {
			return device, nil
		}
		_ = device.Close()
		// EBUSY means that another process has taken the device first.
		if !errors.Is(err, unix.EBUSY) || attempt == 10 {
			return nil, fmt.Errorf("cannot attach %s to %s: %w", image, device.Name(), err)
		}
	}
}

func openFreeDevice() (*os.File, error) {
	control, err := os.Open(loopControl)
	if err != nil {
		return nil, err
	}
	defer func() { _ = control.Close() }()
	number, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
	if err != nil {
		return nil, err
	}
	path := fmt.Sprint("/dev/loop", number)
	// A container's /dev has only the devices that existed at its start. Ignore the error: the device file usually exists.
	_ = unix.Mknod(path, unix.S_IFBLK|0o600, int(unix.Mkdev(loopMajor, uint32(number)))) //nolint:gosec // Device numbers are small.
	return os.OpenFile(path, os.O_RDWR, 0)                                               //nolint:gosec // The kernel has chosen the number.
}
