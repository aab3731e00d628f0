package rootfs

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// Pack writes a folder below root as a tar archive, without devices, sockets and pipes. The same files give the same bytes.
// A missing folder gives an empty archive.
func Pack(ctx context.Context, root, folder string, to io.Writer) error {
	return Within(root, func() error {
		archive, links := tar.NewWriter(to), map[inode]string{}
		if err := os.Chdir(folder); errors.Is(err, fs.ErrNotExist) {
			return archive.Close()
		} else if err != nil {
			return err
		}
		err := filepath.Walk(".", func(name string, info fs.FileInfo, err error) error {
			if err := cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			return add(archive, name, info, links)
		})
		if err != nil {
			return err
		}
		return archive.Close()
	})
}

type inode struct{ device, number uint64 }

func add(archive *tar.Writer, name string, info fs.FileInfo, links map[inode]string) (err error) {
	s := stat(info)
	h := &tar.Header{Name: name, Mode: int64(s.Mode & 0o7777), Uid: int(s.Uid), Gid: int(s.Gid), ModTime: info.ModTime()}
	switch file := (inode{s.Dev, s.Ino}); {
	case info.IsDir():
		h.Typeflag = tar.TypeDir
	case info.Mode()&fs.ModeSymlink != 0:
		h.Typeflag = tar.TypeSymlink
		if h.Linkname, err = os.Readlink(name); err != nil {
			return err
		}
	case !info.Mode().IsRegular():
		return nil
	case s.Nlink > 1 && links[file] != "":
		h.Typeflag, h.Linkname = tar.TypeLink, links[file]
	default:
		if s.Nlink > 1 {
			links[file] = name
		}
		return addFile(archive, h)
	}
	return archive.WriteHeader(h)
}

func addFile(archive *tar.Writer, h *tar.Header) error {
	f, content, err := OpenRegular(h.Name)
	if err != nil {
		return err
	}
	defer content.Close() //nolint:errcheck // Nothing is written through this handle.
	h.Typeflag, h.Size = tar.TypeReg, f.Size
	var value [64]byte
	if n, err := unix.Lgetxattr(h.Name, capability, value[:]); err == nil {
		h.PAXRecords = map[string]string{capabilityRecord: string(value[:n])}
	}
	if err := archive.WriteHeader(h); err != nil {
		return err
	}
	_, err = io.CopyN(archive, content, h.Size)
	return err
}

// Copy copies a folder below root to another root.
func Copy(ctx context.Context, root, folder, to string) error {
	r, w := io.Pipe()
	go func() { w.CloseWithError(Pack(ctx, root, folder, w)) }()
	return errors.Join(Unpack(to, r), r.Close())
}
