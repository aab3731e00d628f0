package recipe

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/backup/bundle"
)

const blockSize = 4096

var zeroBlock [blockSize]byte

// An unpacker reads what a packer wrote. It creates entries only in folders that it has created itself, so a symlink cannot
// redirect a write.
type unpacker struct {
	top     *os.Root
	archive *tar.Reader
	// member is the next to be created, or nil at the end.
	member *tar.Header
	buffer []byte
}

func unpack(ctx context.Context, top *os.Root, archive *tar.Reader) error {
	u := &unpacker{top: top, archive: archive, buffer: make([]byte, copySize)}
	if err := u.fill(ctx, top, "."); err != nil {
		return err
	}
	if u.member != nil {
		return fmt.Errorf("%q does not follow its folder in the archive", u.member.Name)
	}
	return nil
}

func (u *unpacker) advance() (err error) {
	if u.member, err = u.archive.Next(); err == io.EOF { // A wrapped io.EOF is a broken connection.
		return nil
	}
	if err != nil {
		return err
	}
	return bundle.CheckMember(u.member)
}

// fill creates the members that follow, as long as they are in the folder.
func (u *unpacker) fill(ctx context.Context, dir *os.Root, dirName string) error {
	if err := u.advance(); err != nil {
		return err
	}
	for u.member != nil && path.Dir(path.Clean(u.member.Name)) == dirName {
		member, name := u.member, path.Clean(u.member.Name)
		if err := cmp.Or(context.Cause(ctx), u.create(dir, path.Base(name))); err != nil {
			return fmt.Errorf("cannot create %q: %w", name, err)
		}
		if err := u.descend(ctx, dir, name); err != nil {
			return err
		}
		// A folder gets its mode and time after its entries.
		if err := setAttributes(dir, path.Base(name), member); err != nil {
			return fmt.Errorf("cannot set the attributes of %q: %w", name, err)
		}
	}
	return nil
}

// descend moves past the current member and all that is below it.
func (u *unpacker) descend(ctx context.Context, parent *os.Root, name string) error {
	if u.member.Typeflag != tar.TypeDir {
		return u.advance()
	}
	dir, err := parent.OpenRoot(path.Base(name))
	if err != nil {
		return err
	}
	defer func() { _ = dir.Close() }()
	return u.fill(ctx, dir, name)
}

func (u *unpacker) create(dir *os.Root, name string) error {
	switch u.member.Typeflag {
	case tar.TypeDir:
		return dir.Mkdir(name, 0o700)
	case tar.TypeSymlink:
		return dir.Symlink(u.member.Linkname, name)
	case tar.TypeLink:
		return u.top.Link(u.member.Linkname, u.member.Name)
	case tar.TypeFifo:
		return withDescriptor(dir, ".", func(fd int) error { return unix.Mkfifoat(fd, name, 0o600) })
	case tar.TypeReg:
		file, err := dir.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		return errors.Join(u.copySparse(file), file.Close())
	default:
		return fmt.Errorf("it has the unknown type %q", u.member.Typeflag)
	}
}

// copySparse leaves a hole for each block of zeros, so that a sparse file fits where it fitted before.
func (u *unpacker) copySparse(file *os.File) error {
	for offset := int64(0); offset < u.member.Size; offset += copySize {
		chunk := u.buffer[:min(copySize, u.member.Size-offset)]
		if _, err := io.ReadFull(u.archive, chunk); err != nil {
			return err
		}
		for start := 0; start < len(chunk); {
			end := start
			for end < len(chunk) && !bytes.HasPrefix(chunk[end:], zeroBlock[:]) {
				end = min(end+blockSize, len(chunk))
			}
			if _, err := file.WriteAt(chunk[start:end], offset+int64(start)); err != nil {
				return err
			}
			start = end + blockSize
		}
	}
	return file.Truncate(u.member.Size)
}

func setAttributes(dir *os.Root, name string, member *tar.Header) error {
	if member.Typeflag == tar.TypeLink {
		return nil
	}
	// Only root can change a file's owner. Any other user keeps the files as their own.
	if err := dir.Lchown(name, member.Uid, member.Gid); err != nil && (os.Geteuid() == 0 || !errors.Is(err, fs.ErrPermission)) {
		return err
	}
	if err := setXattrs(dir, name, member); err != nil {
		return err
	}
	if member.Typeflag != tar.TypeSymlink {
		if err := dir.Chmod(name, member.FileInfo().Mode()); err != nil {
			return err
		}
	}
	modified, err := unix.TimeToTimespec(member.ModTime)
	if err != nil {
		return err
	}
	return withDescriptor(dir, ".", func(fd int) error {
		return unix.UtimesNanoAt(fd, name, []unix.Timespec{modified, modified}, unix.AT_SYMLINK_NOFOLLOW)
	})
}

func setXattrs(dir *os.Root, name string, member *tar.Header) error {
	if len(member.PAXRecords) == 0 || member.Typeflag != tar.TypeReg && member.Typeflag != tar.TypeDir {
		return nil
	}
	// An ACL comes last, since it can take away the right to set the others.
	for _, prefix := range []string{"user.", "system.posix_acl_"} {
		for record, value := range member.PAXRecords {
			if !strings.HasPrefix(record, xattrRecord+prefix) {
				continue
			}
			err := withDescriptor(dir, name, func(fd int) error { return unix.Fsetxattr(fd, record[len(xattrRecord):], []byte(value), 0) })
			if err != nil && !errors.Is(err, unix.ENOTSUP) {
				return err
			}
		}
	}
	return nil
}
