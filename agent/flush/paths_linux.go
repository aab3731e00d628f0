package flush

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/prometheus/procfs"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"
)

const (
	// Up to fewFiles are always flushed one by one, and more than maxFiles never.
	fewFiles, maxFiles = 16, 50_000
	// littleUnwritten is the amount of unwritten data, in KiB, for which syncfs returns in a fraction of a second.
	littleUnwritten = 32 << 10
	// concurrency is the number of simultaneous calls of fsync. The kernel serves them with one journal commit and one flush of the disk's
	// cache.
	concurrency = 64
)

// Paths flushes the given paths, which are relative to root, and their parent directories up to root. A path may have been removed.
func Paths(root string, names []string) error {
	all := map[string]bool{}
	for _, name := range names {
		for ; !all[filepath.Join(root, name)]; name = filepath.Dir(name) {
			all[filepath.Join(root, name)] = true
		}
	}
	return listed(root, slices.Collect(maps.Keys(all)))
}

// listed flushes paths below root, with the method that is faster at this moment.
func listed(root string, paths []string) error {
	if len(paths) > maxFiles || len(paths) > fewFiles && isQuietBesides(paths) {
		return fileSystem(root)
	}
	return oneByOne(root, paths)
}

// isQuietBesides reports whether the machine has little unwritten data in addition to the given paths. If these have already been written,
// syncfs waits for at most their size in other data.
func isQuietBesides(paths []string) bool {
	proc, err := procfs.NewDefaultFS()
	if err != nil {
		return true
	}
	memory, err := proc.Meminfo()
	if err != nil || memory.Dirty == nil || memory.Writeback == nil {
		return true
	}
	return *memory.Dirty+*memory.Writeback < littleUnwritten+diskUsage(paths)
}

// diskUsage returns the space, in KiB, that the paths occupy. It does not enter directories.
func diskUsage(paths []string) (total uint64) {
	for _, path := range paths {
		var stat unix.Stat_t
		if unix.Lstat(path, &stat) == nil {
			total += uint64(stat.Blocks) / 2 //nolint:gosec // The number of 512-byte blocks is not negative.
		}
	}
	return total
}

// fileSystem flushes the whole file system that contains a path.
func fileSystem(path string) error {
	f, err := os.Open(path) //nolint:gosec // The caller chooses the path.
	if err != nil {
		return err
	}
	return errors.Join(unlessUnsupported(os.NewSyscallError("syncfs", unix.Syncfs(int(f.Fd())))), f.Close())
}

// oneByOne flushes paths below root. It starts all writes before it waits for any, so that they share journal commits. If a path is
// unreadable, it flushes the whole file system instead.
func oneByOne(root string, paths []string) error {
	if len(paths) > 1 {
		for _, path := range paths {
			_ = withFile(path, func(fd int) error { return unix.SyncFileRange(fd, 0, 0, unix.SYNC_FILE_RANGE_WRITE) }) // Only a hint.
		}
	}
	var flushing errgroup.Group
	flushing.SetLimit(concurrency)
	for _, path := range paths {
		flushing.Go(func() error { return withFile(path, unix.Fsync) })
	}
	err := flushing.Wait()
	if errors.Is(err, fs.ErrPermission) {
		return fileSystem(root)
	}
	return err
}

// withFile calls use with a descriptor of the path. It skips a path that is missing, a symlink or a socket, because flushing the parent
// directory covers those.
func withFile(path string, use func(fd int) error) error {
	f, err := os.OpenFile(path, os.O_RDONLY|unix.O_NOFOLLOW|unix.O_NONBLOCK, 0) //nolint:gosec // The caller chooses the path.
	for _, skipped := range []error{fs.ErrNotExist, unix.ENOTDIR, unix.ELOOP, unix.ENXIO} {
		if errors.Is(err, skipped) {
			return nil
		}
	}
	if err != nil {
		return err
	}
	if err := errors.Join(unlessUnsupported(use(int(f.Fd()))), f.Close()); err != nil {
		return &fs.PathError{Op: "flush", Path: path, Err: err}
	}
	return nil
}
