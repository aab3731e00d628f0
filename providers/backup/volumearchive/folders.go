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

// A Selection is a part of an archive.
type Selection struct {
	// Paths are clean, and relative to the volume's root.
	Paths []string
	// Skips excludes entries below Paths, and may be nil. If it excludes a folder, it must exclude the folder's entries too.
	Skips func(name string) bool
}

// Stage unpacks a part of an archive into a temporary folder of a volume, and passes that folder to use, which may move files out of it.
func Stage(ctx context.Context, dir string, s Selection, use func(staged string) error, layers ...Layer) (_ Result, err error) {
	defer func() { err = errors.Join(err, removeStaging(dir)) }()
	staged := filepath.Join(dir, staging)
	if err := errors.Join(removeStaging(dir), os.Mkdir(staged, 0o700)); err != nil {
		return Result{}, err
	}
	result, err := extractAll(ctx, staged, s, layers)
	if err != nil {
		return result, fmt.Errorf("cannot unpack the directories next to their current versions: %w", err)
	}
	return result, use(staged)
}

// ReplaceFolders replaces some folders of a volume with their versions in the archive, and leaves the rest unchanged. No container may have
// mounted those folders. It unpacks all of them before it removes any file. It returns the folders that the archive does not have, which
// are left unchanged too.
func ReplaceFolders(ctx context.Context, dir string, folders []string, layers ...Layer) (absent []string, _ Result, err error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, Result{}, err
	}
	result, err := Stage(ctx, dir, Selection{Paths: folders}, func(staged string) error {
		absent = slices.DeleteFunc(slices.Clone(folders), func(folder string) bool { return isExtracted(staged, folder) })
		for _, folder := range folders {
			if !slices.Contains(absent, folder) {
				if err := replaceFolder(root, folder); err != nil {
					return fmt.Errorf("cannot replace %q: %w", folder, err)
				}
			}
		}
		return nil
	}, layers...)
	return absent, result, errors.Join(err, root.Close())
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
