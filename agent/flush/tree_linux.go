package flush

import (
	"errors"
	"io/fs"
	"path/filepath"
	"syscall"
	"time"
)

const (
	// maxScanned limits the search for changed files. In a larger tree, the search would take longer than syncfs.
	maxScanned = 200_000
	// timestampLag is how much a file's timestamp may precede the time of the change. Some file systems round to seconds.
	timestampLag = 2 * time.Second
)

var errTooMany = errors.New("too many files")

// Tree flushes the files and directories at or below root that have changed since the given time. It does not enter other file systems.
func Tree(root string, since time.Time) error {
	if isQuietBesides(nil) {
		return fileSystem(root)
	}
	paths, err := changed(root, since.Add(-timestampLag))
	if err != nil {
		return fileSystem(root)
	}
	return listed(root, paths)
}

// changed returns the files and directories whose ctime is not before the given time. No program can set the ctime. It fails if the list
// would be incomplete.
func changed(root string, since time.Time) (paths []string, _ error) {
	var top syscall.Stat_t
	if err := syscall.Stat(root, &top); err != nil {
		return nil, err
	}
	root, err := filepath.EvalSymlinks(root)
	if err != nil {
		return nil, err
	}
	scanned := 0
	err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		var stat syscall.Stat_t
		if err == nil {
			err = syscall.Lstat(path, &stat)
		}
		scanned++
		switch {
		case errors.Is(err, fs.ErrNotExist): // The path has just been removed.
		case errors.Is(err, fs.ErrPermission) && path == filepath.Join(root, "lost+found"):
		case err != nil:
			return err
		case scanned > maxScanned, len(paths) > maxFiles:
			return errTooMany
		case entry.IsDir() && stat.Dev != top.Dev:
			return fs.SkipDir
		case (entry.IsDir() || entry.Type().IsRegular()) && !time.Unix(stat.Ctim.Unix()).Before(since):
			paths = append(paths, path)
		}
		return nil
	})
	return paths, err
}
