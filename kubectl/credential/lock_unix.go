//go:build unix

package credential

import (
	"errors"
	"os"
	"syscall"
)

// lock waits until no other process holds the file. Closing it lets go.
func lock(f *os.File) error {
	for {
		err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX) //nolint:gosec,nolintlint // Descriptors are small.
		if !errors.Is(err, syscall.EINTR) {
			return err
		}
	}
}
