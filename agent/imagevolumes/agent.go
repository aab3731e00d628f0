//go:build linux

package imagevolumes

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/moby/sys/atomicwriter"
	"golang.org/x/sys/unix"
)

// KeepAgent copies the agent to the home volume, so that a later pod needs no init container to provide it. It returns the copy's
// directory, relative to the volume. It fails if the volume is mounted noexec or is nearly full.
func KeepAgent(volume, program string) (folder string, _ error) {
	size, checksum, err := identify(program)
	if err != nil {
		return "", err
	}
	var disk unix.Statfs_t
	if err := unix.Statfs(volume, &disk); err != nil {
		return "", err
	}
	if disk.Flags&unix.ST_NOEXEC != 0 {
		return "", errors.New("the home volume is mounted noexec")
	}
	folder = path.Join(AgentFolder, fmt.Sprintf("%d-%08x", size, checksum))
	file := filepath.Join(volume, folder, "agent")
	if isComplete(file, size) {
		return folder, nil
	}
	const spare = 4
	if free := int64(disk.Bavail) * disk.Bsize; free < spare*size { //nolint:gosec // No volume has 2^63 blocks.
		return "", errors.New("the home's volume is nearly full")
	}
	removeOldAgents(filepath.Join(volume, AgentFolder))
	content, err := os.ReadFile(program) //nolint:gosec // The agent's own file.
	if err != nil {
		return "", err
	}
	return folder, writeProgram(file, content)
}

// identify returns a program's size and checksum. The checksum only distinguishes versions. It need not be cryptographic, because only
// the container that prepares the volumes can write the copy.
func identify(program string) (size int64, checksum uint32, _ error) {
	f, err := os.Open(program) //nolint:gosec // The agent's own file.
	if err != nil {
		return 0, 0, err
	}
	defer f.Close() //nolint:errcheck // The file is only read.
	hash := crc32.NewIEEE()
	size, err = io.Copy(hash, f)
	return size, hash.Sum32(), err
}

func isComplete(file string, size int64) bool {
	info, err := os.Lstat(file)
	return err == nil && info.Mode().IsRegular() && info.Size() == size
}

// writeProgram writes the file unless another pod does. All pods of a new environment call it at the same time, and each copy would have to
// be flushed to the disk.
func writeProgram(file string, content []byte) error {
	// Clear the umask, because containers that run as different users add and remove agent versions in this directory.
	before := syscall.Umask(0)
	err := os.MkdirAll(filepath.Dir(file), 0o777) //nolint:gosec // Containers mount it read-only.
	syscall.Umask(before)
	if err != nil {
		return err
	}
	dir, err := os.Open(filepath.Dir(file))
	if err != nil {
		return err
	}
	defer dir.Close() //nolint:errcheck // Nothing is written through this handle. Closing it releases the lock.
	// Ignore the error: some network file systems do not support locks, and the write is atomic.
	_ = syscall.Flock(int(dir.Fd()), syscall.LOCK_EX)
	if isComplete(file, int64(len(content))) {
		return nil
	}
	return atomicwriter.WriteFile(file, content, 0o755)
}

// removeOldAgents removes all copies of the agent except the newest two. A pod that is stopping may still run the previous version, and
// another pod may be writing the current version.
func removeOldAgents(dir string) {
	entries, _ := os.ReadDir(dir) // The directory is missing on a new volume.
	var versions []fs.FileInfo
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil {
			versions = append(versions, info)
		}
	}
	slices.SortFunc(versions, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, old := range versions[min(2, len(versions)):] {
		_ = os.RemoveAll(filepath.Join(dir, old.Name())) // A leftover only wastes space.
	}
}

// Filled returns the paths at which the caller's image has files for a volume. Emptying such a volume makes the next start fill it again.
func Filled(paths []string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(p string) bool {
		info, err := os.Stat(p)
		return err != nil || !info.IsDir() || empty(p)
	})
}

// Emptied returns the directories that are missing or empty.
func Emptied(folders []string) []string {
	return slices.DeleteFunc(slices.Clone(folders), func(folder string) bool { return !empty(folder) })
}
