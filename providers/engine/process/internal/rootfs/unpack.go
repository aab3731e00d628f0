package rootfs

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"

	"golang.org/x/sys/unix"
)

const (
	whiteout = ".wh."
	opaque   = ".wh..wh..opq"
	// capability is the only extended attribute that is preserved. Others could manipulate overlayfs.
	capability       = "security.capability"
	capabilityRecord = "SCHILY.xattr." + capability
)

// Unpack applies a layer of an OCI image to root, and reads the layer until EOF. Device files are skipped.
func Unpack(root string, layer io.Reader) error {
	return Within(root, func() error {
		archive, written := tar.NewReader(layer), map[string]bool{"/": true}
		for {
			h, err := archive.Next()
			if errors.Is(err, io.EOF) {
				_, err = io.Copy(io.Discard, layer)
				return err
			}
			if err != nil {
				return fmt.Errorf("cannot read a layer: %w", err)
			}
			if err := apply(h, archive, written); err != nil {
				return fmt.Errorf("cannot unpack %q: %w", h.Name, err)
			}
		}
	})
}

func apply(h *tar.Header, content io.Reader, written map[string]bool) error {
	name := path.Clean("/" + h.Name)
	folder, base := path.Dir(name), path.Base(name)
	for p := name; !written[p]; p = path.Dir(p) {
		written[p] = true
	}
	if base == opaque {
		return removeLower(folder, written)
	}
	if hidden, ok := strings.CutPrefix(base, whiteout); ok {
		return removeLower(path.Join(folder, hidden), written)
	}
	if err := MakeFolders(folder); err != nil {
		return err
	}
	if old, err := os.Lstat(name); err == nil && (!old.IsDir() || h.Typeflag != tar.TypeDir) {
		if err := os.RemoveAll(name); err != nil {
			return err
		}
	}
	return create(name, h, content)
}

// removeLower removes what earlier layers have put at or below top.
func removeLower(top string, written map[string]bool) error {
	if !written[top] {
		return os.RemoveAll(top)
	}
	if info, err := os.Lstat(top); err != nil || !info.IsDir() {
		return nil //nolint:nilerr // The path is missing or not a directory, so it has no entries to remove.
	}
	entries, err := os.ReadDir(top)
	for _, e := range entries {
		err = errors.Join(err, removeLower(path.Join(top, e.Name()), written))
	}
	return err
}

func create(name string, h *tar.Header, content io.Reader) (err error) {
	switch h.Typeflag {
	case tar.TypeLink:
		return os.Link(h.Linkname, name)
	case tar.TypeSymlink:
		return errors.Join(os.Symlink(h.Linkname, name), os.Lchown(name, h.Uid, h.Gid))
	case tar.TypeDir:
		err = MakeFolders(name)
	case tar.TypeFifo:
		err = unix.Mkfifo(name, 0o600)
	case tar.TypeReg, tar.TypeGNUSparse:
		err = createFile(name, content)
	default:
		return nil
	}
	if err != nil {
		return err
	}
	// Call Chown first, because it clears setuid bits and capabilities.
	err = errors.Join(os.Chown(name, h.Uid, h.Gid), os.Chmod(name, h.FileInfo().Mode()&^fs.ModeType), os.Chtimes(name, h.ModTime, h.ModTime))
	if value, ok := h.PAXRecords[capabilityRecord]; ok && err == nil {
		return unix.Setxattr(name, capability, []byte(value), 0)
	}
	return err
}

func createFile(name string, content io.Reader) error {
	f, err := os.Create(name) //nolint:gosec // The thread is confined.
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Close())
}
