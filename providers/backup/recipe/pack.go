package recipe

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

type inode struct{ device, number uint64 }

// A packer writes a folder and then what is in it, depth first.
type packer struct {
	archive *tar.Writer
	exclude []string
	// links has the first path of each file that has several hard links.
	links  map[inode]string
	buffer []byte
}

// pack an entry of parent. Its name is relative to the volume.
func (p *packer) pack(ctx context.Context, parent *os.Root, name string) error {
	if p.excluded(name) || ctx.Err() != nil {
		return context.Cause(ctx)
	}
	info, err := parent.Lstat(path.Base(name))
	if err == nil {
		err = p.write(parent, name, info)
	}
	switch {
	case errors.Is(err, fs.ErrNotExist): // It was deleted meanwhile.
		return nil
	case err != nil:
		return fmt.Errorf("cannot copy %q: %w", name, err)
	case !info.IsDir():
		return nil
	}
	dir, err := parent.OpenRoot(path.Base(name))
	if err != nil {
		return fmt.Errorf("cannot copy %q: %w", name, err)
	}
	defer func() { _ = dir.Close() }()
	return eachName(dir, func(child string) error { return p.pack(ctx, dir, path.Join(name, child)) })
}

// excluded matches a pattern with a slash against the path from the top, and any other against the last name.
func (p *packer) excluded(name string) bool {
	return name == lostAndFound || name != "." && slices.ContainsFunc(p.exclude, func(pattern string) bool {
		subject := name
		if pattern = strings.TrimSuffix(pattern, "/"); !strings.Contains(pattern, "/") {
			subject = path.Base(name)
		}
		matches, _ := path.Match(strings.TrimPrefix(pattern, "/"), subject)
		return matches
	})
}

func (p *packer) write(parent *os.Root, name string, info fs.FileInfo) (err error) {
	stat, _ := info.Sys().(*syscall.Stat_t)
	member := &tar.Header{
		Name: "./" + name, Mode: int64(stat.Mode & 0o7777), Uid: int(stat.Uid), Gid: int(stat.Gid), ModTime: info.ModTime(), Format: tar.FormatPAX,
	}
	id := inode{stat.Dev, stat.Ino}
	switch kind := info.Mode().Type(); {
	case kind == fs.ModeDir:
		member.Typeflag, member.Name = tar.TypeDir, strings.TrimSuffix(member.Name, "/.")+"/"
		return p.writeContent(parent, path.Base(name), member)
	case kind == fs.ModeSymlink:
		member.Typeflag = tar.TypeSymlink
		if member.Linkname, err = parent.Readlink(path.Base(name)); err != nil {
			return err
		}
	case kind == fs.ModeNamedPipe:
		member.Typeflag = tar.TypeFifo
	case !kind.IsRegular(): // Sockets and devices hold no data.
		return nil
	case p.links[id] != "":
		member.Typeflag, member.Linkname = tar.TypeLink, p.links[id]
	default:
		member.Typeflag, member.Size = tar.TypeReg, info.Size()
		if err = p.writeContent(parent, path.Base(name), member); err == nil && stat.Nlink > 1 {
			p.links[id] = member.Name
		}
		return err
	}
	return p.archive.WriteHeader(member)
}

func (p *packer) writeContent(parent *os.Root, name string, member *tar.Header) error {
	file, err := parent.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	if member.PAXRecords, err = p.xattrs(descriptor(file)); err != nil {
		return err
	}
	if err := p.archive.WriteHeader(member); err != nil {
		return err
	}
	n, err := io.CopyBuffer(p.archive, io.LimitReader(file, member.Size), p.buffer)
	if err == nil && n < member.Size {
		return errors.New("it shrank while it was read: something still writes to the volume")
	}
	return err
}

func (p *packer) xattrs(fd int) (map[string]string, error) {
	records := map[string]string{}
	n, err := unix.Flistxattr(fd, nil)
	if n == 0 || errors.Is(err, unix.ENOTSUP) {
		return records, nil
	}
	if n, err = unix.Flistxattr(fd, p.buffer); err != nil {
		return nil, err
	}
	for name := range strings.SplitSeq(string(p.buffer[:n]), "\x00") {
		if !portableXattr(name) {
			continue
		}
		if n, err = unix.Fgetxattr(fd, name, p.buffer); err != nil {
			return nil, err
		}
		records[xattrRecord+name] = string(p.buffer[:n])
	}
	return records, nil
}

// portableXattr is true for users' attributes and ACLs. The others, such as SELinux labels, belong to the node.
func portableXattr(name string) bool {
	return (strings.HasPrefix(name, "user.") || strings.HasPrefix(name, "system.posix_acl_")) && !strings.Contains(name, "=")
}
