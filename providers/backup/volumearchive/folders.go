package volumearchive

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
)

// ReplaceFolders replaces some folders of a volume with their versions in the archive, and leaves the rest unchanged. No container may have
// mounted those folders. It unpacks all of them before it removes any file. It returns the folders that the archive does not have, which
// are left unchanged too.
func ReplaceFolders(ctx context.Context, dir string, folders []string, layers ...Layer) (absent []string, _ Result, err error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, Result{}, err
	}
	defer func() { err = errors.Join(err, removeStaging(dir), root.Close()) }()
	if err := errors.Join(removeStaging(dir), root.Mkdir(staging, 0o700)); err != nil {
		return nil, Result{}, err
	}
	absent, result, err := extractAll(ctx, filepath.Join(dir, staging), folders, layers)
	if err != nil {
		return nil, result, fmt.Errorf("cannot unpack the directories next to their current versions: %w", err)
	}
	for _, folder := range folders { // A file in place of a folder may hold the source's secrets, and must not be moved with its parent.
		if info, err := root.Lstat(path.Join(staging, folder)); err == nil && !info.IsDir() && !slices.Contains(absent, folder) {
			absent = append(absent, folder)
			if err := root.Remove(path.Join(staging, folder)); err != nil {
				return nil, result, err
			}
		}
	}
	for _, folder := range folders {
		if !slices.Contains(absent, folder) {
			if err := replaceFolder(root, folder); err != nil {
				return nil, result, fmt.Errorf("cannot replace %q: %w", folder, err)
			}
		}
	}
	return absent, result, nil
}

// replaceFolder moves a staged folder into place. If its parent is missing, the staged parent is moved instead, which preserves the
// parent's owner and mode.
func replaceFolder(root *os.Root, folder string) error {
	if _, err := root.Lstat(path.Join(staging, folder)); errors.Is(err, fs.ErrNotExist) {
		return nil // The folder was moved with the parent of an earlier folder.
	}
	missing, err := firstMissing(root, folder)
	if err != nil {
		return err
	}
	if missing == "" {
		parent, err := root.Open(path.Dir(folder))
		if err != nil {
			return err
		}
		if err := errors.Join(removeAll(descriptor(parent), path.Base(folder)), parent.Close()); err != nil {
			return err
		}
	}
	moved := cmp.Or(missing, folder)
	return root.Rename(path.Join(staging, moved), moved)
}
