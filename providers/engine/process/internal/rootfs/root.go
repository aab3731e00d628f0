// Package rootfs reads and writes the files of images and workloads, whose names and symlinks cannot be trusted.
package rootfs

import (
	"fmt"
	"runtime"

	"golang.org/x/sys/unix"
)

// The main thread cannot exit, so it must never change its root directory.
func init() { runtime.LockOSThread() }

// Within runs f on a thread whose root directory is root. The kernel then keeps every ".." and symlink inside, whatever a workload
// renames meanwhile. Goroutines that f starts are not confined.
func Within(root string, f func() error) error {
	done := make(chan error, 1)
	go func() {
		runtime.LockOSThread() // Never unlocked, so that the thread ends with this goroutine.
		if err := enter(root); err != nil {
			done <- fmt.Errorf("cannot enter %s: %w", root, err)
			return
		}
		done <- f()
	}()
	return <-done
}

func enter(root string) error {
	if err := unix.Unshare(unix.CLONE_FS); err != nil {
		return err
	}
	if err := unix.Chdir(root); err != nil {
		return err
	}
	return unix.Chroot(".")
}
