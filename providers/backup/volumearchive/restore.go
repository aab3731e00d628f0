package volumearchive

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// A Result describes what a restore could not restore.
type Result struct {
	// OwnersLost counts the ownership changes that the file system has rejected.
	OwnersLost int
}

// Restore replaces the entire contents of a folder. If the volume has no room for files that a later pass removes, it reads the layers
// again and skips those files.
func Restore(ctx context.Context, dir string, layers ...Layer) (Result, error) {
	r := &restoration{dir: dir, layers: layers}
	result, err := r.run(ctx)
	if r.emptied && (errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT)) {
		if lasting, unread := lastingMembers(ctx, layers); unread == nil {
			r.lasting = lasting
			result, err = r.run(ctx)
		}
	}
	if err != nil && r.emptied {
		err = fmt.Errorf("the old files were removed, and the restored files are incomplete: %w", err)
	}
	return result, err
}

type restoration struct {
	dir    string
	layers []Layer
	// lasting holds the sequence numbers of the members to restore, or is nil to restore all. Folder members are always applied, because
	// they list the entries that remain.
	lasting map[int]bool
	emptied bool
}

func (r *restoration) run(ctx context.Context) (Result, error) {
	u, err := newUnpacker(r.dir, func(string) bool { return true })
	if err != nil {
		return Result{}, err
	}
	defer u.close()
	number := 0
	err = eachMember(ctx, r.layers, func(name string, member *tar.Header, content io.Reader) error {
		if number++; number == 1 {
			if err := Empty(r.dir); err != nil {
				return fmt.Errorf("cannot remove the old files: %w", err)
			}
			r.emptied = true
		}
		if r.lasting != nil && !r.lasting[number] && !isDir(member) {
			return nil
		}
		return u.apply(name, member, content)
	})
	if err == nil && number > 0 {
		err = errors.Join(u.leaveFor("."), u.setTop(), unix.Syncfs(u.open[0].fd))
	}
	return u.Result, err
}

// setTop sets the owner and mode of the volume's top folder. The kubelet treats a top folder without the pod's fsGroup and the setgid bit
// as a new volume, and opens every file to that group. setTop therefore changes nothing if it would clear the setgid bit. It also succeeds
// if the file system rejects the change.
func (u *unpacker) setTop() error {
	top, now := u.open[0], unix.Stat_t{}
	if err := unix.Fstat(top.fd, &now); err != nil || now.Mode&unix.S_ISGID != 0 && top.member.Mode&unix.S_ISGID == 0 {
		return err
	}
	err := unix.Fchown(top.fd, top.member.Uid, top.member.Gid)
	if err == nil {
		err = unix.Fchmod(top.fd, uint32(top.member.Mode&0o7777))
	}
	if refused(err) {
		return nil
	}
	return err
}

// MayRestore returns an error if a restore could not remove the old files or create new ones. It changes no existing file.
func MayRestore(dir string) error {
	const advice = "; an NFS server has to export the volume with no_root_squash"
	probe, err := os.CreateTemp(dir, ".steading-probe")
	if errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) { // A full volume is fine: the restore frees up space.
		return nil
	}
	if err != nil {
		return fmt.Errorf("cannot write to the volume: %w%s", err, advice)
	}
	var own unix.Stat_t
	err = unix.Fstat(descriptor(probe), &own)
	chown := probe.Chown(int(own.Uid)+1, -1)
	if err := errors.Join(err, probe.Close(), os.Remove(probe.Name())); err != nil || !refused(chown) {
		return err
	}
	return filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		var stat unix.Stat_t
		switch {
		case filepath.Dir(name) == filepath.Clean(dir) && isForeign(entry.Name()) && entry.IsDir():
			return filepath.SkipDir
		case err == nil && !entry.IsDir(), unix.Lstat(name, &stat) == nil && stat.Uid == own.Uid:
			return nil
		case err != nil || unix.Access(name, unix.W_OK|unix.X_OK) != nil:
			return fmt.Errorf("the volume does not allow removing the old files in %q%s", strings.TrimPrefix(name, dir), advice)
		}
		return nil
	})
}

// Extract unpacks one file or folder into an empty folder, at the path that it has in the volume. The targets of its hard links are
// unpacked too, which requires reading the layers again. So are the logs that SQLite keeps next to a file of that name. The error is
// [fs.ErrNotExist] if the volume has no such path.
func Extract(ctx context.Context, dir, name string, layers ...Layer) (Result, error) {
	name = path.Join(".", path.Clean("/"+name))
	result, err := extractAll(ctx, dir, Selection{Paths: []string{name}}, layers)
	if err == nil && !isExtracted(dir, name) {
		err = &fs.PathError{Op: "find", Path: name, Err: fs.ErrNotExist}
	}
	return result, err
}

// extractAll is [Extract] for a [Selection]. It ignores the paths that the volume does not have.
func extractAll(ctx context.Context, dir string, s Selection, layers []Layer) (Result, error) {
	others := map[string]bool{}
	wanted := func(n string) bool {
		return others[n] || (s.Skips == nil || !s.Skips(n)) && slices.ContainsFunc(s.Paths, func(name string) bool {
			rest, extends := strings.CutPrefix(n, name)
			return name == "." || strings.HasPrefix(name, n+"/") || extends && (rest == "" || rest[0] == '/' || slices.Contains(sqliteLogs, rest))
		})
	}
	const maxReadings = 8
	for range maxReadings {
		result, missing, err := extract(ctx, dir, wanted, layers)
		if err != nil || len(missing) == 0 {
			return result, err
		}
		for _, target := range missing {
			for ; target != "."; target = path.Dir(target) {
				others[target] = true
			}
		}
		if err := Empty(dir); err != nil {
			return Result{}, err
		}
	}
	return Result{}, errors.New("the targets of the archive's hard links are missing")
}

func extract(ctx context.Context, dir string, wanted func(string) bool, layers []Layer) (_ Result, missing []string, _ error) {
	u, err := newUnpacker(dir, wanted)
	if err != nil {
		return Result{}, nil, err
	}
	defer u.close()
	if err = eachMember(ctx, layers, u.apply); err == nil {
		err = u.leaveFor(".")
	}
	if err != nil || len(u.missing) > 0 {
		return u.Result, slices.Compact(u.missing), err
	}
	return u.Result, nil, unix.Syncfs(u.open[0].fd)
}

// isExtracted reports whether a path exists in a folder, and does not lead through a symlink.
func isExtracted(dir, name string) bool {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return false
	}
	defer func() { _ = root.Close() }()
	missing, err := firstMissing(root, name)
	return missing == "" && err == nil
}
