// Package rootfs reads and writes the files of images and workloads, whose names and symlinks cannot be trusted.
package rootfs

import (
	"fmt"
	"runtime"

	"golang.org/x/sys/unix"
)

// Keep the main goroutine on the main thread, so that Within never runs there. The main thread cannot exit, so a change of its root
// directory would be permanent.
func init() { runtime.LockOSThread() }

// Within runs f on a thread whose root directory is root. The kernel then resolves every ".." and symlink inside root, even if a workload
// renames files meanwhile. Goroutines that f starts are not confined.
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
