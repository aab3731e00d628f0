//go:build linux

package imagevolumes

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// A Job is the input of [Prepare].
type Job struct {
	// Volume is the mount path of the whole volume.
	Volume string
	// Image is the root of the image's files. It defaults to /.
	Image string
	// Home is spec.runtime.home.path. It defaults to [DefaultHome].
	Home string
	// Declared are the VOLUMEs that the runtime's container mounts.
	Declared []string
	// Mounts of the caller's container.
	Mounts Mounts
	// Account is the image's user, and WorkingDir is the directory in which the runtime starts.
	Account    Account
	WorkingDir string
	// KeepAccount persists the home directory of Account like a VOLUME. Its unmodified files are updated when the image changes.
	KeepAccount bool
	// Log gets a line before each long step.
	Log io.Writer
}

// A run holds a Job and the warnings that are collected for its Report.
type run struct {
	Job
	notes []string
}

// Prepare fills the home and the VOLUMEs from the image. It returns an error only for a new volume. For a volume that has been used before,
// it describes failures in the report instead, so that the volume stays usable.
func Prepare(j Job) (Report, error) {
	r := &run{Job: j}
	if missing := r.missing(); len(missing) > 0 {
		return Report{Missing: missing}, nil
	}
	fresh := !exists(r.at(homeFolder))
	served := !fresh && !exists(r.at(unpreparedMarker))
	steps := []func() error{func() error { return r.begin(served) }, func() error { return r.prepareHome(fresh) }}
	for _, volume := range r.Declared {
		steps = append(steps, func() error { return r.prepareVolume(volume) })
	}
	for _, step := range steps {
		switch err := step(); {
		case err == nil:
		case !served:
			return Report{}, err
		default:
			r.notes = append(r.notes, err.Error())
		}
	}
	r.noteLeftBehind()
	if note := j.NotKept(); note != "" {
		r.notes = append(r.notes, note)
	}
	report := Report{NotKept: strings.Join(r.notes, "; ")}
	if served {
		return report, nil
	}
	return report, os.Remove(r.at(unpreparedMarker))
}

func (j Job) home() string            { return cmp.Or(j.Home, DefaultHome) }
func (j Job) at(folder string) string { return filepath.Join(j.Volume, folder) }

// inImage returns where the caller finds a path of the image, with links resolved.
func (j Job) inImage(p string) string {
	p = filepath.Join(cmp.Or(j.Image, "/"), p)
	if resolved, err := filepath.EvalSymlinks(p); err == nil {
		return resolved
	}
	return p
}

func (j Job) allInImage(paths ...string) []string {
	all := make([]string, len(paths))
	for i, p := range paths {
		all[i] = j.inImage(p)
	}
	return all
}

// missing returns the VOLUMEs that the runtime's container does not mount, and whose files would be lost on a stop.
func (r *run) missing() []string {
	missing := r.Unmounted(append(slices.Clone(r.Declared), r.home()))
	if r.KeepAccount && r.loses(r.Account.Home) {
		missing = Clean(append(missing, r.Account.Home))
	}
	return missing
}

// begin creates this package's directories on the volume, and cleans up after an interrupted start. The directories are writable by all,
// because a later image may have another user.
func (r *run) begin(served bool) error {
	defer syscall.Umask(syscall.Umask(0))
	err := os.MkdirAll(r.at(volumesFolder), 0o777) //nolint:gosec // The runtime cannot see this directory or its parent.
	if err == nil {
		err = errors.Join(r.clear(), r.undoTakeOver())
	}
	if err == nil && !served {
		err = os.WriteFile(r.at(unpreparedMarker), nil, 0o666) //nolint:gosec // The marker file has no content.
	}
	if err != nil {
		return fmt.Errorf("cannot write to the home's volume: %w. Ask the operator for a storage class that honours fsGroup", err)
	}
	return nil
}

func (r *run) clear() error {
	return errors.Join(os.RemoveAll(r.at(partialFolder)), os.RemoveAll(r.at(partialFile)))
}

func (r *run) prepareHome(fresh bool) error {
	home := r.at(homeFolder)
	var before record
	if !fresh {
		before = readRecord(r.at(recordFile))
		if before == nil {
			r.removeMountPoints()
		}
		if err := r.ownHome(false); err != nil {
			_, _ = fmt.Fprintln(r.Log, "cannot change the owner of the home:", err)
			r.noteClosedHome()
		}
	}
	p, err := r.plan(r.home(), home, before)
	if err != nil {
		return err
	}
	save := func() error { return p.after.write(r.at(recordFile), r.at(partialFile)) }
	switch {
	case fresh:
		if err = r.fill(p, save); err == nil {
			err = r.ownHome(true)
		}
	case before == nil || !maps.Equal(before, p.after):
		if err = errors.Join(r.clear(), p.apply(home, r.at(partialFile))); err == nil {
			err = save()
		}
	}
	return r.explain(r.home(), err)
}

// removeMountPoints removes the empty directories that a container runtime created as root for VOLUMEs below the home.
func (r *run) removeMountPoints() {
	for _, volume := range slices.Backward(r.Declared) {
		if volume == r.home() || !within(volume, r.home()) {
			continue
		}
		dir := r.at(Folder(r.home(), volume))
		if info, err := os.Lstat(dir); err == nil && info.IsDir() && statOf(info).Uid == 0 {
			_ = os.Remove(dir) // Fails for a non-empty directory, which is kept.
		}
	}
}

func (r *run) prepareVolume(volume string) error {
	folder, aside := r.at(Folder(r.home(), volume)), r.at(asideFolder(volume))
	if folder != aside && !empty(aside) {
		// The home's path has changed, and now contains the VOLUME. Move the VOLUME's files into the home.
		if makeParent(folder) == nil && renameOver(aside, folder) == nil {
			return nil
		}
	}
	if r.KeepAccount && volume == r.Account.Home && folder == aside {
		return r.prepareAccount(folder)
	}
	if volume == r.home() || !empty(folder) {
		return nil
	}
	p, err := r.plan(volume, folder, nil)
	if err != nil || exists(folder) && len(p.copy) == 0 { // An empty folder keeps the owner that an entrypoint gave it.
		return err
	}
	return r.explain(volume, r.fill(p, func() error { return makeParent(folder) }))
}

// prepareAccount fills the home directory of the image's user. As with the runtime's home, a new image updates the unmodified files that an
// earlier image installed there.
func (r *run) prepareAccount(folder string) error {
	file, fresh := r.at(recordFile+"-"+filepath.Base(folder)), empty(folder)
	var before record
	if !fresh {
		before = readRecord(file)
	}
	p, err := r.plan(r.Account.Home, folder, before)
	if err != nil {
		return err
	}
	save := func() error { return p.after.write(file, r.at(partialFile)) }
	switch {
	case fresh:
		err = r.fill(p, save)
	case before == nil || !maps.Equal(before, p.after):
		if err = errors.Join(r.clear(), p.apply(folder, r.at(partialFile))); err == nil {
			err = save()
		}
	}
	return r.explain(r.Account.Home, err)
}

// plan compares a path of the image with a directory of the volume, and checks that there is enough free space.
func (r *run) plan(path, folder string, before record) (*plan, error) {
	from := r.inImage(path)
	mounts := r.allInImage(slices.Concat(r.Mounts.Others, r.Declared, []string{r.home()})...)
	p, err := newPlan(from, folder, slices.DeleteFunc(mounts, func(m string) bool { return within(from, m) || m == "/" }), before)
	if err != nil {
		return nil, r.explain(path, err)
	}
	if err := r.checkFreeSpace(path, p); err != nil {
		return nil, err
	}
	if len(p.unreadable) > 0 {
		r.notes = append(r.notes, fmt.Sprintf("%s in the image was not copied, because the image's user has no permission to read it", p.unreadable[0]))
	}
	if len(p.copy) > 0 {
		_, _ = fmt.Fprintf(r.Log, "copying %d files and directories (%s) from %s in the image\n", len(p.copy), formatMebibytes(p.bytes), path)
	}
	return p, nil
}

// fill applies a plan in a staging directory, runs the callback, and then renames the staging directory into place.
func (r *run) fill(p *plan, before func() error) error {
	staging := r.at(partialFolder)
	if err := errors.Join(r.clear(), os.Mkdir(staging, 0o755)); err != nil { //nolint:gosec // Docker's mode for a new volume.
		return err
	}
	if err := p.apply(staging, r.at(partialFile)); err != nil {
		return errors.Join(err, r.clear())
	}
	// Reset the group inherited from the volume's root, which does not exist in the image.
	_ = os.Chown(staging, -1, os.Getgid())
	err := os.Chmod(staging, 0o755) //nolint:gosec // Docker's mode for a new volume.
	if original, absent := os.Stat(p.from); absent == nil && original.IsDir() {
		err = copyMetadata(staging, original)
	}
	if err = errors.Join(err, before()); err != nil {
		return err
	}
	return renameOver(staging, p.to)
}

func (r *run) explain(path string, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("the home's volume is too full for the image's files in %s: raise spec.runtime.home.size", path)
	default:
		return fmt.Errorf("cannot copy the image's files in %s to the home's volume: %w", path, err)
	}
}
