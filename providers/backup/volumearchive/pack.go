package volumearchive

import (
	"archive/tar"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// largeFile is the size above which a live pass skips a file that is still being written.
	largeFile = 1 << 20
	// A file larger than hugeFile, such as a database, counts as being written for busyPeriod after each change. Live passes copy it at most
	// once, because every copy but the last is wasted.
	hugeFile   = 16 << 20
	busyPeriod = 5 * time.Second
)

// errReplaced indicates that an entry has been replaced since its folder was listed.
var errReplaced = errors.New("the file was replaced")

// An inode identifies one state of a file with several hard links.
type inode struct {
	device, number uint64
	changed        unix.Timespec
}

// A link records the first path at which a pass encountered an inode.
type link struct {
	name string
	// written is true if this pass wrote the file, and false if an earlier pass contains it. sure is true if the file's next change will be
	// detected.
	written, sure bool
}

// A folder is a directory that a walk currently has open.
type folder struct {
	member
	fd      int
	written bool
}

// A walk visits a folder and then its contents, depth first. If out is nil, it only compares the entries with the index in walk.known, and
// writes nothing.
type walk struct {
	*Packer
	cancelled func() error
	known     *Index
	salt      string
	out       io.Writer
	mode      Mode
	// If listed is true, changed folders are written with their lists of names. If insist is true, the top folder is written even if it is
	// unchanged. If hasty is true, the walk stops at the first change.
	listed, insist, hasty bool
	// sampler receives the changed large files, if it is set.
	sampler *sampler

	open           []*folder
	links          map[inode]link
	buffer, header []byte
	protecting     time.Duration

	marks                         []mark
	state                         mark
	weight, changed, changedLarge int64
	wrote                         bool
	tally                         tally
}

func (w *walk) run() error {
	top, err := os.Open(w.dir)
	if err != nil {
		return err
	}
	return errors.Join(w.folder(descriptor(top), "."), top.Close())
}

// weightOf returns the approximate size of an entry in an archive.
func weightOf(stat *unix.Stat_t) int64 {
	if kindOf(stat) != unix.S_IFREG {
		return 3 * tarBlock
	}
	return 3*tarBlock + min(stat.Size, max(stat.Blocks*512, tarBlock))
}

// count adds an entry's weight to the totals. same is true if the archive already contains the entry's current state.
func (w *walk) count(weight int64, same bool) error {
	if w.weight += weight; same {
		return nil
	}
	if weight > largeFile {
		w.changedLarge += weight
	}
	w.changed += weight
	if w.hasty {
		return errChanged
	}
	return nil
}

// visit returns the mark of an entry, and adds the mark to the walk's state.
func (w *walk) visit(name string, stat *unix.Stat_t) mark {
	m := markOf(w.salt, name, stat)
	w.state = mark{w.state[0] ^ m[0], w.state[1] ^ m[1]}
	return m
}

// remember records that the archive now contains an entry's current state.
func (w *walk) remember(m mark) {
	if w.out != nil && w.tracks {
		w.marks = append(w.marks, m)
	}
}

func (w *walk) settled(stat *unix.Stat_t) bool {
	if w.mode == Live {
		return settled(stat, liveGrain)
	}
	return settled(stat, grain)
}

func (w *walk) folder(fd int, name string) error {
	var before, after unix.Stat_t
	err := unix.Fstat(fd, &before)
	sure := w.settled(&before)
	list, listing := w.list(fd, name)
	if err := errors.Join(err, listing, unix.Fstat(fd, &after)); err != nil {
		return w.failed(name, err)
	}
	m, steady := w.visit(name, &before), before.Ctim == after.Ctim
	same := steady && w.known.has(m)
	w.tally.add(&before)
	if err := w.count(weightOf(&before), same); err != nil {
		return err
	}
	f := &folder{fd: fd, member: member{kind: tar.TypeDir, name: strings.TrimSuffix("./"+name, "/.") + "/", stat: &before}}
	var names []byte
	if !same && w.listed {
		for _, entry := range list {
			names = append(append(names, entry...), 0)
		}
		names = append(names, 0)
		f.kind, f.size = typeListedDir, int64(len(names))
	}
	w.open = append(w.open, f)
	defer func() { w.open = w.open[:len(w.open)-1] }()
	if w.out != nil && (!same || w.insist && name == ".") {
		if err = w.writeFolders(); err == nil {
			err = w.write(names, padding(f.size))
		}
		if err != nil {
			return w.failed(name, err)
		}
	}
	if same || steady && sure {
		w.remember(m)
	}
	for _, entry := range list {
		if err := w.entry(fd, entry[0] == 'D', entry[1:], path.Join(name, entry[1:])); err != nil {
			return err
		}
	}
	return nil
}

// list returns a folder's entry names in the format of a typeListedDir member. The names must be sorted, or GNU tar would not find them and
// would delete their files. Sockets and devices are skipped, since they hold no data.
func (w *walk) list(fd int, name string) (list []string, _ error) {
	err := eachEntry(fd, func(entry fs.DirEntry) error {
		switch {
		case entry.Type()&(fs.ModeSocket|fs.ModeDevice) != 0 || w.excluded(name, entry.Name()):
		case entry.IsDir():
			list = append(list, "D"+entry.Name())
		default:
			list = append(list, "Y"+entry.Name())
		}
		return nil
	})
	slices.SortFunc(list, func(a, b string) int { return strings.Compare(a[1:], b[1:]) })
	return list, err
}

func (w *walk) excluded(dir, base string) bool {
	return dir == "." && isForeign(base) || slices.ContainsFunc(w.exclude, func(pattern string) bool {
		subject := base
		if pattern = strings.TrimSuffix(pattern, "/"); strings.Contains(pattern, "/") {
			subject = path.Join(dir, base)
		}
		matches, _ := path.Match(strings.TrimPrefix(pattern, "/"), subject)
		return matches
	})
}

// failed wraps the error for an entry. It returns no error for an entry that was deleted or replaced during the walk, because the entry's
// folder has then changed too, and the next pass lists that folder again.
func (w *walk) failed(name string, err error) error {
	switch {
	case err == nil, errors.Is(err, errChanged):
		return err
	case name != "." && (errors.Is(err, errReplaced) || errors.Is(err, unix.ENOENT)) && !errors.As(err, new(writeError)):
		return w.count(1, false)
	default:
		return fmt.Errorf("cannot copy %q: %w", name, err)
	}
}

// replaced returns errReplaced for the errors of a system call that encountered an entry of another type.
func replaced(err error) error {
	if errors.Is(err, unix.ELOOP) || errors.Is(err, unix.ENOTDIR) || errors.Is(err, unix.ENXIO) || errors.Is(err, unix.EINVAL) {
		return errReplaced
	}
	return err
}

func (w *walk) entry(parent int, isFolder bool, base, name string) error {
	if err := w.cancelled(); err != nil {
		return err
	}
	if !isFolder {
		return w.failed(name, w.leaf(parent, base, name))
	}
	fd, err := openDir(parent, base)
	if err != nil {
		return w.failed(name, replaced(err))
	}
	return errors.Join(w.folder(fd, name), unix.Close(fd))
}

func inodeOf(stat *unix.Stat_t) inode { return inode{stat.Dev, stat.Ino, stat.Ctim} }

// leaf visits anything but a folder.
func (w *walk) leaf(parent int, base, name string) error {
	stat := &unix.Stat_t{}
	if err := unix.Fstatat(parent, base, stat, unix.AT_SYMLINK_NOFOLLOW); err != nil {
		return err
	}
	m, weight := w.visit(name, stat), weightOf(stat)
	first, linked := w.links[inodeOf(stat)]
	if linked {
		weight = 3 * tarBlock
	} else {
		w.tally.add(stat)
	}
	// A file that is written again becomes a new file in a restore, so its other hard links must be written again too.
	same := w.known.has(m) && !first.written
	if err := w.count(weight, same); err != nil {
		return err
	}
	if w.sampler != nil && !same && weight > largeFile && weight >= stat.Size { // The holes of a sparse file are not in the archive.
		w.sampler.add(parent, base, stat.Size)
	}
	if same || w.out == nil {
		w.copied(name, stat, link{name, false, same})
		return nil
	}
	entry, sure := member{name: "./" + name, stat: stat}, w.settled(stat)
	switch kind := kindOf(stat); {
	case linked:
		entry.kind, entry.link, sure = tar.TypeLink, "./"+first.name, first.sure
	case kind == unix.S_IFREG:
		return w.file(parent, base, name)
	case kind == unix.S_IFIFO:
		entry.kind = tar.TypeFifo
	case kind == unix.S_IFLNK:
		n, err := unix.Readlinkat(parent, base, w.buffer)
		if err != nil {
			return replaced(err)
		}
		entry.kind, entry.link = tar.TypeSymlink, string(w.buffer[:n])
	default:
		return errReplaced
	}
	w.copied(name, stat, link{name, true, sure})
	return w.writeHeader(entry)
}

// copied records that the archive contains an entry.
func (w *walk) copied(name string, stat *unix.Stat_t, as link) {
	if as.sure {
		w.remember(markOf(w.salt, name, stat))
	}
	if _, linked := w.links[inodeOf(stat)]; !linked && stat.Nlink > 1 && kindOf(stat) == unix.S_IFREG {
		w.links[inodeOf(stat)] = as
	}
}

// openFile opens a file for reading, without following a symlink or blocking on a FIFO.
func openFile(parent int, base string) (int, error) {
	const flags = unix.O_RDONLY | unix.O_NONBLOCK | unix.O_NOFOLLOW | unix.O_NOCTTY | unix.O_CLOEXEC
	fd, err := unix.Openat(parent, base, flags|unix.O_NOATIME, 0)
	if errors.Is(err, unix.EPERM) {
		return unix.Openat(parent, base, flags, 0)
	}
	return fd, err
}

func (w *walk) file(parent int, base, name string) error {
	fd, err := openFile(parent, base)
	if err != nil {
		return replaced(err)
	}
	defer func() { _ = unix.Close(fd) }()
	stat := &unix.Stat_t{}
	if err := unix.Fstat(fd, stat); err != nil {
		return err
	}
	sure, postpones := w.settled(stat), w.mode == Live && (!w.keepBusy || w.passes > 0)
	switch {
	case kindOf(stat) != unix.S_IFREG:
		return errReplaced
	case postpones && stat.Size > hugeFile && !w.huge[stat.Ino] && !settled(stat, busyPeriod):
		w.postpone(stat)
		return nil
	case postpones && stat.Size > largeFile && (!sure || w.huge[stat.Ino]):
		return nil
	case stat.Size > hugeFile:
		w.huge[stat.Ino] = true
	}
	w.hasLarge = w.hasLarge || weightOf(stat) > largeFile
	sure = sure && w.protect(fd)
	entry := member{kind: tar.TypeReg, name: "./" + name, stat: stat, size: stat.Size}
	if err := entry.recordXattrs(fd, w.buffer); err != nil {
		return err
	}
	whole, err := w.writeFile(fd, entry)
	if err == nil && !whole && w.mode == AtRest {
		err = errors.New("the file shrank while it was read: a process is still writing to the volume")
	}
	w.copied(name, stat, link{name, true, sure && whole})
	return err
}

// protect flushes the file's dirty pages, and reports whether a later write to the file will update its ctime.
func (w *walk) protect(fd int) bool {
	if !w.tracks {
		return false
	}
	began := time.Now()
	err := protect(fd)
	// Once flushing single files has taken more than two seconds in total, sync the whole file system. That is faster for many new files.
	if took := time.Since(began); took > 100*time.Microsecond {
		if w.protecting += took; w.protecting > 2*time.Second && w.mode != Frozen {
			w.protecting, _ = 0, unix.Syncfs(fd)
		}
	}
	return err == nil
}

// writeFile writes a file to the archive, and skips its holes. It pads a file that has shrunk with zeros, since the header is already
// written.
func (w *walk) writeFile(fd int, entry member) (whole bool, _ error) {
	extents := []extent{{0, entry.size}}
	if w.tracks { // Untracked file systems, such as some ZFS versions, report new data as holes.
		extents = extentsOf(fd, entry.size)
	}
	var sparseMap []byte
	if extents[0] != (extent{0, entry.size}) {
		sparseMap = entry.makeSparse(extents)
	}
	if err := w.writeHeader(entry, sparseMap); err != nil {
		return false, err
	}
	whole = true
	for _, e := range extents {
		for at := e.start; at < e.end; {
			chunk := w.buffer[:min(copySize, e.end-at)]
			n, err := unix.Pread(fd, chunk, at)
			if err = errors.Join(err, w.cancelled()); err != nil {
				return false, writeError{err}
			}
			if n == 0 {
				clear(chunk)
				n, whole = len(chunk), false
			}
			if err := w.write(chunk[:n]); err != nil {
				return false, err
			}
			at += int64(n)
		}
	}
	return whole, w.write(padding(entry.size))
}

// writeFolders writes the parent folders of the current entry that this pass has not written yet.
func (w *walk) writeFolders() error {
	for _, f := range w.open {
		if f.written {
			continue
		}
		if err := f.recordXattrs(f.fd, w.buffer); err != nil {
			return writeError{err}
		}
		f.written, w.wrote, w.header = true, true, f.appendHeader(w.header[:0])
		if err := w.write(w.header); err != nil {
			return err
		}
	}
	return nil
}

func (w *walk) writeHeader(entry member, content ...[]byte) error {
	if err := w.writeFolders(); err != nil {
		return err
	}
	w.header = entry.appendHeader(w.header[:0])
	if err := w.write(w.header); err != nil {
		return err
	}
	return w.write(content...)
}

// A writeError is an error of any cause that has left the archive incomplete.
type writeError struct{ error }

func (e writeError) Unwrap() error { return e.error }

func (w *walk) write(parts ...[]byte) error {
	for _, part := range parts {
		if _, err := w.out.Write(part); err != nil {
			return writeError{err}
		}
	}
	return nil
}
