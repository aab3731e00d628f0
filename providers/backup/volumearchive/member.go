package volumearchive

import (
	"archive/tar"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

const (
	tarBlock = 512
	// longestName, largestID and largestSize are the largest values that fit into the fixed fields of a header.
	longestName = 100
	largestID   = 1<<21 - 1
	largestSize = 1<<33 - 1
	// maxExtents keeps the map of a sparse file within what readers accept.
	maxExtents = 10_000
)

var zeros [4096]byte

// A member is an entry of an archive in the PAX format. Package tar reads sparse members and listed folders, but cannot write them.
type member struct {
	kind       byte
	name, link string
	stat       *unix.Stat_t
	// size is the length of the content after the header.
	size    int64
	records []byte
}

// record adds a PAX record, which begins with its own length.
func (m *member) record(key, value string) {
	size := len(key) + len(value) + len(" =\n")
	digits := len(strconv.Itoa(size + len(strconv.Itoa(size))))
	m.records = fmt.Appendf(m.records, "%d %s=%s\n", size+digits, key, value)
}

// appendHeader adds the member's records and its header to b.
func (m *member) appendHeader(b []byte) []byte {
	m = new(*m) // Copy m, so that the records added below affect only this header.
	s := m.stat
	m.record("mtime", paxTime(s.Mtim))
	if len(m.name) > longestName {
		m.record("path", m.name)
	}
	if len(m.link) > longestName {
		m.record("linkpath", m.link)
	}
	fitted := func(key string, n, largest int64) int64 {
		if n > largest {
			m.record(key, strconv.FormatInt(n, 10))
			return 0
		}
		return n
	}
	own := block{
		kind: m.kind, name: m.name, link: m.link, mode: int64(s.Mode & 0o7777), time: min(max(s.Mtim.Sec, 0), largestSize),
		uid: fitted("uid", int64(s.Uid), largestID), gid: fitted("gid", int64(s.Gid), largestID), size: fitted("size", m.size, largestSize),
	}
	b = block{kind: tar.TypeXHeader, name: "./PaxHeader", size: int64(len(m.records))}.append(b)
	return own.append(append(append(b, m.records...), padding(int64(len(m.records)))...))
}

func paxTime(t unix.Timespec) string {
	if t.Sec < 0 && t.Nsec > 0 {
		return fmt.Sprintf("-%d.%09d", -(t.Sec + 1), 1e9-t.Nsec)
	}
	return fmt.Sprintf("%d.%09d", t.Sec, t.Nsec)
}

func padding(size int64) []byte { return zeros[:-size&(tarBlock-1)] }

// A block is a header as POSIX lays it out.
type block struct {
	kind                       byte
	name, link                 string
	mode, uid, gid, size, time int64
}

func (h block) append(to []byte) []byte {
	to = append(to, zeros[:tarBlock]...)
	b := to[len(to)-tarBlock:]
	copy(b[:100], h.name)
	octal(b[100:108], h.mode)
	octal(b[108:116], h.uid)
	octal(b[116:124], h.gid)
	octal(b[124:136], h.size)
	octal(b[136:148], h.time)
	copy(b[148:156], "        ")
	b[156] = h.kind
	copy(b[157:257], h.link)
	copy(b[257:], "ustar\x0000")
	if h.kind == typeListedDir { // GNU tar recognizes this type only in a GNU-format header.
		copy(b[257:], "ustar  \x00")
	}
	var sum int64
	for _, c := range b {
		sum += int64(c)
	}
	octal(b[148:155], sum)
	return to
}

// octal fills a field with digits and a zero byte.
func octal(field []byte, n int64) {
	field[len(field)-1] = 0
	for i := len(field) - 2; i >= 0; i, n = i-1, n>>3 {
		field[i] = '0' + byte(n&7)
	}
}

// An extent is a part of a file that is not a hole.
type extent struct{ start, end int64 }

// extentsOf returns the extents of a file. On ext4 and btrfs, the first call also waits for a write in progress.
func extentsOf(fd int, size int64) (all []extent) {
	if hole, err := unix.Seek(fd, 0, unix.SEEK_HOLE); err != nil || hole >= size {
		return []extent{{0, size}}
	}
	for at := int64(0); at < size; at = all[len(all)-1].end {
		start, err := unix.Seek(fd, at, unix.SEEK_DATA)
		if errors.Is(err, unix.ENXIO) || err == nil && start >= size {
			return append(all, extent{size, size})
		}
		end, noEnd := unix.Seek(fd, start, unix.SEEK_HOLE)
		if err != nil || noEnd != nil || start < at || end <= start || len(all) == maxExtents {
			return append(all, extent{at, size})
		}
		// Align the extent to tar blocks: GNU tar reads each extent except the last in whole blocks.
		all = append(all, extent{start &^ (tarBlock - 1), min(end+int64(len(padding(end))), size)})
	}
	return all
}

// makeSparse turns a file into a sparse member of GNU's format 1.0, and returns the map that its content begins with.
func (m *member) makeSparse(extents []extent) []byte {
	m.record("GNU.sparse.major", "1")
	m.record("GNU.sparse.minor", "0")
	m.record("GNU.sparse.name", m.name)
	m.record("GNU.sparse.realsize", strconv.FormatInt(m.size, 10))
	m.name, m.size = "./GNUSparseFile.0/"+path.Base(m.name), 0
	m.name = m.name[:min(len(m.name), longestName)]
	list := fmt.Appendln(nil, len(extents))
	for _, e := range extents {
		list, m.size = fmt.Appendf(list, "%d\n%d\n", e.start, e.end-e.start), m.size+e.end-e.start
	}
	list = append(list, padding(int64(len(list)))...)
	m.size += int64(len(list))
	return list
}

// recordXattrs adds the attributes of an open file.
func (m *member) recordXattrs(fd int, buffer []byte) error {
	names, err := portableXattrs(fd, buffer)
	for _, name := range names {
		n, err := unix.Fgetxattr(fd, name, buffer)
		if errors.Is(err, unix.ENODATA) { // Skip an attribute that was removed after it was listed.
			continue
		}
		if err != nil {
			return err
		}
		m.record(xattrRecord+name, string(buffer[:n]))
	}
	return err
}

// portableXattrs returns the names of a file's user attributes and ACLs. It omits other extended attributes, such as SELinux labels,
// because they are specific to the Kubernetes node.
func portableXattrs(fd int, buffer []byte) (names []string, _ error) {
	n, err := unix.Flistxattr(fd, nil)
	if n == 0 || errors.Is(err, unix.ENOTSUP) {
		return nil, nil
	}
	if n, err = unix.Flistxattr(fd, buffer); err != nil {
		return nil, err
	}
	for name := range strings.SplitSeq(string(buffer[:n]), "\x00") {
		if (strings.HasPrefix(name, "user.") || strings.HasPrefix(name, "system.posix_acl_")) && !strings.Contains(name, "=") {
			names = append(names, name)
		}
	}
	return names, nil
}
