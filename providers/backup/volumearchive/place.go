package volumearchive

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// staging is the folder at a volume's root in which a path is unpacked. Each file is then moved into place atomically by a rename.
const staging = ".steading-restore"

// RestorePath restores one file or folder while the volume is in use. If the path exists, the backed-up version is restored next to it
// under a name with a suffix, and that suffix is returned. With overwrite, the path is replaced instead, and files that are not in the
// archive stay in their folders.
func RestorePath(ctx context.Context, dir, name string, overwrite bool, layers ...Layer) (suffix string, _ Result, err error) {
	name = path.Join(".", path.Clean("/"+name))
	root, err := os.OpenRoot(dir)
	if err != nil {
		return "", Result{}, err
	}
	defer func() { err = errors.Join(err, removeStaging(dir), root.Close()) }()
	if err := errors.Join(removeStaging(dir), root.Mkdir(staging, 0o700)); err != nil {
		return "", Result{}, err
	}
	result, err := Extract(ctx, filepath.Join(dir, staging), name, layers...)
	if err != nil {
		return "", result, err
	}
	suffix, err = place(root, name, overwrite)
	return suffix, result, err
}

// place moves a staged path to its destination, and returns the suffix that it has added to the name.
func place(root *os.Root, name string, overwrite bool) (suffix string, _ error) {
	missing, err := firstMissing(root, name)
	if err != nil {
		return "", err
	}
	if missing != "" && missing != name {
		return "", root.Rename(path.Join(staging, missing), missing)
	}
	var logs []string
	if isSQLite(root, path.Join(staging, name)) {
		logs = sqliteLogs
	}
	if overwrite {
		if err := replace(root, name); err != nil {
			return "", err
		}
		return "", moveLogs(root, name, name, logs)
	}
	for n := 1; exists(root, name+suffix, logs); n++ {
		suffix = ".restored"
		if n > 1 {
			suffix = fmt.Sprint(suffix, "-", n)
		}
	}
	if err := moveLogs(root, name, name+suffix, logs); err != nil {
		return "", err
	}
	return suffix, root.Rename(path.Join(staging, name), name+suffix)
}

// exists reports whether a path exists, or one of its logs.
func exists(root *os.Root, name string, logs []string) bool {
	return slices.ContainsFunc(append([]string{""}, logs...), func(log string) bool {
		_, err := root.Lstat(name + log)
		return err == nil
	})
}

// removeStaging removes the staging folder, and syncs the file system so that the renames are durable.
func removeStaging(dir string) error {
	top, err := os.Open(dir) //nolint:gosec // The caller chooses the path.
	if err != nil {
		return err
	}
	return errors.Join(removeAll(descriptor(top), staging), unix.Syncfs(descriptor(top)), top.Close())
}

// firstMissing returns the first element of a path that does not exist, as a path from the root, or "" if the whole path exists.
func firstMissing(root *os.Root, name string) (string, error) {
	at := "."
	for part := range strings.SplitSeq(name, "/") {
		at = path.Join(at, part)
		switch info, err := root.Lstat(at); {
		case errors.Is(err, fs.ErrNotExist):
			return at, nil
		case err != nil:
			return "", err
		case at != name && !info.IsDir():
			return "", fmt.Errorf("%q is a directory in the backup, but is now a file or a link: move it aside", at)
		}
	}
	return "", nil
}

// replace moves a staged path into place. It preserves each existing folder, since a container may have mounted it.
func replace(root *os.Root, name string) error {
	staged := path.Join(staging, name)
	old, err := root.Lstat(staged)
	if err != nil {
		return err
	}
	now, err := root.Lstat(name)
	switch {
	case err == nil && now.IsDir() && old.IsDir():
		return replaceEntries(root, name)
	case err == nil && now.IsDir():
		if err := root.Remove(name); err != nil {
			return fmt.Errorf("%q is a file in the backup, but is now a non-empty directory: move it aside", name)
		}
	case err == nil && old.IsDir():
		if err := root.Remove(name); err != nil {
			return err
		}
	}
	if err := removeNewerLogs(root, name); err != nil {
		return err
	}
	return root.Rename(staged, name)
}

func replaceEntries(root *os.Root, folder string) error {
	staged, err := root.Open(path.Join(staging, folder))
	if err != nil {
		return err
	}
	all, err := staged.Readdirnames(0)
	slices.Sort(all) // A SQLite database must precede its logs.
	for _, name := range all {
		name = path.Join(folder, name)
		if err == nil && name != staging { // Skip a staging folder that the backup contains from an earlier restore.
			err = replace(root, name)
		}
	}
	return errors.Join(err, staged.Close())
}
