package flock

import (
	"errors"
	"io"
	"os"
	"path/filepath"
)

// Keep marks a held lock as reserved beyond this process, for as long as the file record contains the base name of the lock file.
// [TryUnkept] does not take such a lock, so its owner can take it again with [Try].
func Keep(lock *os.File, record string) error {
	record, err := filepath.Abs(record)
	if err != nil {
		return err
	}
	if err := lock.Truncate(0); err != nil {
		return err
	}
	_, err = lock.WriteAt([]byte(record), 0)
	return errors.Join(err, lock.Sync())
}

// TryUnkept is like [Try], but also returns [ErrLocked] if [Keep] has reserved the lock.
func TryUnkept(path string) (*os.File, error) {
	lock, err := Try(path)
	if err != nil {
		return nil, err
	}
	record, _ := io.ReadAll(lock)          // The lock file is empty unless Keep was called.
	name, _ := os.ReadFile(string(record)) // The record is missing once its owner has been removed.
	if string(name) == filepath.Base(path) {
		_ = lock.Close()
		return nil, ErrLocked
	}
	return lock, nil
}
