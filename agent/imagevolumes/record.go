//go:build linux

package imagevolumes

import (
	"bufio"
	"crypto/sha256"
	"encoding/gob"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"io/fs"
	"os"
	"syscall"
)

// A record lists the image's files in the home at the last start, by relative path. It is stored in Go's gob format, which allows arbitrary
// bytes in a name.
type record map[string]entry

// An entry is one file, link or folder of the image.
type entry struct {
	// Stamp changes whenever the image's file may have changed. Comparing it avoids reading all files of a large home at each start.
	Stamp uint64
	Sum   sum
	// Theirs is true if the home already had its own file at this path. Such a file is never updated from the image.
	Theirs bool
}

// A sum is a hash of a file's type, content and execute bit. It is zero for a directory. Other permissions are excluded, because the
// kubelet may change them.
type sum [16]byte

func sumOf(file string, info fs.FileInfo) (sum, error) {
	h := sha256.New()
	switch {
	case info.IsDir():
		return sum{}, nil
	case info.Mode().IsRegular():
		f, err := os.Open(file) //nolint:gosec // The user's own file, read with the user's permissions.
		if err != nil {
			return sum{}, err
		}
		defer f.Close() //nolint:errcheck // Nothing is written through this handle.
		if _, err := io.Copy(h, f); err != nil {
			return sum{}, err
		}
	default:
		target, err := os.Readlink(file)
		if err != nil {
			return sum{}, err
		}
		h.Write([]byte(target))
	}
	h.Write([]byte((info.Mode() & (fs.ModeType | 0o100)).String()))
	return sum(h.Sum(nil)), nil
}

// stampOf returns a fingerprint of a file's metadata. It includes the time at which the node unpacked the file, because reproducible images
// give all files the same modification time.
func stampOf(info fs.FileInfo) uint64 {
	h, s := fnv.New64a(), statOf(info)
	_, _ = fmt.Fprint(h, info.Size(), info.Mode(), s.Mtim, s.Ctim, s.Ino)
	return h.Sum64()
}

func statOf(info fs.FileInfo) *syscall.Stat_t {
	return info.Sys().(*syscall.Stat_t) //nolint:forcetypeassert // Sys always returns this type on Linux.
}

// readRecord reads a record file. It returns nil if the file is missing or unreadable, and all files of the home then count as modified by
// the user.
func readRecord(file string) record {
	f, err := os.Open(file) //nolint:gosec // The agent chooses this path.
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	r := record{}
	if gob.NewDecoder(bufio.NewReader(f)).Decode(&r) != nil {
		return nil
	}
	return r
}

// write replaces the record file atomically, by writing to the temporary path and renaming the file.
func (r record) write(file, temporary string) error {
	f, err := os.Create(temporary) //nolint:gosec // The agent chooses this path.
	if err != nil {
		return err
	}
	if err := errors.Join(gob.NewEncoder(f).Encode(r), f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(temporary, file)
}
