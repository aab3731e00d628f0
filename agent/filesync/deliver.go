//go:build linux

package filesync

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/internal/diskspace"
)

// Run performs the delivery, and logs each conflict. The caller must be root. A delivery without changes succeeds on a full volume.
//
// If the volume rejects writes and the path has been delivered before, Run returns an [imagevolumes.OutdatedError].
func (d Delivery) Run(log io.Writer) error {
	delivered := Arrived(d.Volume, path.Clean(d.SubPath))
	switch err := d.run(log); {
	case diskspace.RejectsWrites(err) && delivered:
		return imagevolumes.OutdatedError{Path: d.SubPath}
	case isFull(err):
		return fmt.Errorf("the volume is too full for the project's files in %s: increase its size with x-steading.size at the top of the compose file", d.SubPath)
	case err != nil:
		return fmt.Errorf("cannot copy the project's files in %s to the volume: %w", d.SubPath, err)
	default:
		return nil
	}
}

func isFull(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

func (d Delivery) run(log io.Writer) error {
	d.SubPath = path.Clean(d.SubPath)
	if from, err := filepath.EvalSymlinks(d.From); err == nil {
		d.From = from
	}
	before := readListing(d.listingFile())
	now, err := d.scan(before)
	if err != nil {
		return err
	}
	r, err := beginRound(d.Volume, 0o777, &record{file: filepath.Join(d.Volume, recordFile)})
	if err != nil {
		return err
	}
	changed, err := d.update(r, before, now)
	if err == nil {
		err = r.complete(d.mountPoints())
	}
	err = errors.Join(err, r.end())
	for _, name := range r.conflicts {
		_, _ = fmt.Fprintf(log, "a file has changed both in the project and in the environment; the environment's version is now %s\n", name)
	}
	if err != nil || maps.Equal(before, now) {
		return err
	}
	if err := now.write(d.listingFile()); changed || !isFull(err) {
		return err
	}
	return nil
}

// update applies the differences between two listings to the volume, and reports whether any was still missing there.
func (d Delivery) update(r *round, before, now listing) (changed bool, _ error) {
	if maps.EqualFunc(before, now, listed.matches) && r.stat(d.SubPath) != nil {
		return false, nil
	}
	if _, err := r.record.open(); err != nil {
		return false, err
	}
	removed, added := d.removals(r, before, now), d.additions(r, before, now)
	if len(removed)+len(added) == 0 {
		return false, nil
	}
	// Mark the paths first, so that a rollback after an interruption does not take them for unchanged.
	for _, name := range slices.Concat(removed, added) {
		before[name] = listed{Incomplete: true}
	}
	if err := before.write(d.listingFile()); err != nil {
		return true, err
	}
	for _, name := range slices.Backward(removed) {
		if err := r.remove(name, true); err != nil {
			return true, err
		}
	}
	for _, name := range added {
		if err := d.put(r, name, now[name].Entry); err != nil {
			return true, err
		}
	}
	return true, nil
}

// removals returns the sorted paths that have left the container's copy. It omits the paths that any container mounts.
func (d Delivery) removals(r *round, before, now listing) (all []string) {
	for name, was := range before {
		_, stays := now[name]
		_, isMounted := r.revisions[name]
		if !stays && !isMounted && !d.covers(name) && (was.Incomplete || r.record.entries[name].Entry == was.Entry) {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return all
}

// additions returns the sorted paths that are new or have changed in the container's copy, and that the volume has not received yet.
func (d Delivery) additions(r *round, before, now listing) (all []string) {
	isMissing := r.stat(d.SubPath) == nil
	for name, is := range now {
		was := before[name]
		if isMissing || was.Incomplete || was.Entry != is.Entry && r.record.entries[name].Entry != is.Entry {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return all
}

func (d Delivery) covers(name string) bool {
	return slices.ContainsFunc(d.Covered, func(p MountPoint) bool { return Within(name, path.Join(d.SubPath, p.Path)) })
}

// source returns the path in the container's copy that corresponds to a path on the volume.
func (d Delivery) source(name string) string { return d.From + name[len(d.SubPath):] }

func (d Delivery) put(r *round, name string, e Entry) error {
	switch e.Kind {
	case Folder:
		return r.putFolder(name)
	case Link:
		target, err := os.Readlink(d.source(name))
		if err != nil {
			return err
		}
		return r.putLink(name, target)
	default:
		return d.putFile(r, name, e)
	}
}

func (d Delivery) putFile(r *round, name string, e Entry) error {
	content, err := openRegular(d.source(name))
	if err != nil {
		return err
	}
	defer content.Close() //nolint:errcheck // Nothing is written through this handle.
	incoming, err := os.OpenFile(r.incoming, os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	moved := false
	_, err = io.Copy(incoming, content)
	if err == nil {
		// Write a mounted file in place, because a running container would not see a file that is renamed over it.
		_, isMounted := r.revisions[name]
		moved, err = r.putFile(name, e, incoming, isMounted)
	}
	if !moved {
		err = errors.Join(err, os.Remove(r.incoming))
	}
	return errors.Join(err, incoming.Close())
}

// mountPoints returns the paths that must exist before the container starts.
func (d Delivery) mountPoints() []MountPoint {
	all := []MountPoint{{Path: d.SubPath}}
	if !d.ReadOnly {
		return all
	}
	for _, p := range d.Covered {
		info, err := os.Stat(filepath.Join(d.From, p.Path))
		all = append(all, MountPoint{Path: path.Join(d.SubPath, p.Path), File: p.File || err == nil && info.Mode().Type() != fs.ModeDir})
	}
	return all
}
