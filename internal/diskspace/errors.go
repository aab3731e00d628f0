package diskspace

import (
	"errors"
	"syscall"
)

// RejectsWrites reports whether an error means that a file system is full, over its quota, or read-only.
func RejectsWrites(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || errors.Is(err, syscall.EROFS)
}
