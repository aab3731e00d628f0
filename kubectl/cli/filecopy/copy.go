// Package filecopy copies files and directories between the local machine and an environment, over SFTP and a stream of small files.
//
// It preserves permissions, modification times and symlinks. Each file is written atomically. The other side is not trusted: nothing is
// written outside the destination, or through a symlink below it.
package filecopy

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/pkg/sftp"
	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/internal/client/sftperror"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// maxConcurrentFiles is the number of files that are copied concurrently, since each file needs several round trips.
const maxConcurrentFiles = 16

// A Job describes one copy operation. As with docker cp, a source is copied into the destination if the destination is a directory, and is
// otherwise copied under the destination's name. A source that ends in /. means the contents of the directory.
type Job struct {
	From, To    Side
	Sources     []string
	Destination string
	// Progress receives the progress of a long copy, and a summary.
	Progress io.Writer
}

// Run performs the copy. It skips the items that cannot be read, that the destination refuses, or whose names collide there, and lists
// all of them in the returned error. It stops if a file's content cannot be transferred.
func (j Job) Run(ctx context.Context) error {
	p, err := j.newPlan(ctx)
	if err != nil {
		return err
	}
	c, began := &copying{Job: j, plan: p, names: newNameGuard(j.To)}, time.Now()
	c.progress = terminal.StartMeter(j.Progress, "Copying", p.files.Load(), p.bytes.Load())
	err = c.all(ctx, p.sources)
	c.progress.Stop()
	if err == nil {
		terminal.Sayf(j.Progress, "Copied %s, %s, in %.1fs", count(c.progress.Files.Load()), terminal.Bytes(c.progress.Bytes.Load()), time.Since(began).Seconds())
	}
	slices.SortFunc(c.skipped, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
	return errors.Join(append(c.skipped, err)...)
}

func count(files int64) string {
	if files == 1 {
		return "1 file"
	}
	return fmt.Sprintf("%d files", files)
}

type copying struct {
	Job
	*plan
	progress *terminal.Meter
	names    *nameGuard
}

// all copies the items. It creates all directories first, and then renames each file and symlink into place. A rename neither replaces a
// directory nor follows a symlink, so no later item can redirect a write.
func (c *copying) all(ctx context.Context, items []item) error {
	made, files, err := c.folders(ctx, items)
	if err != nil {
		return err
	}
	groups, err := c.stream(ctx, c.names.group(files))
	if err == nil {
		err = eachConcurrently(ctx, groups, c.entries)
	}
	for _, level := range slices.Backward(made) { // A directory's permissions may deny access to its subdirectories.
		if err != nil {
			break
		}
		err = eachConcurrently(ctx, level, func(_ context.Context, it item) error {
			if err := c.setAttributes(it.to, it); err != nil {
				return fmt.Errorf("cannot write %s: %w", it.to, sftperror.Cause(err))
			}
			return nil
		})
	}
	return err
}

// eachConcurrently calls do for all values, and stops at the first error.
func eachConcurrently[T any](ctx context.Context, values []T, do func(context.Context, T) error) error {
	group, running := errgroup.WithContext(ctx)
	group.SetLimit(maxConcurrentFiles)
	for _, value := range values {
		if running.Err() == nil {
			group.Go(func() error { return do(running, value) })
		}
	}
	err := group.Wait()
	return cmp.Or(ctx.Err(), err)
}

// folders creates the directories among the items, one level after the other. It returns the new directories of each level, and the files
// and links whose directory exists.
func (c *copying) folders(ctx context.Context, level []item) (made [][]item, files []item, _ error) {
	for len(level) > 0 {
		var dirs, created []item
		for _, it := range level {
			if it.info.IsDir() {
				dirs = append(dirs, it)
			} else {
				files = append(files, it)
			}
		}
		refused := map[*[]item]bool{}
		err := eachConcurrently(ctx, c.names.group(dirs), func(_ context.Context, similar []item) error {
			for _, it := range similar {
				isNew, err := c.folder(it)
				c.mu.Lock()
				refused[it.contents] = err != nil
				if isNew {
					created = append(created, it)
				}
				c.mu.Unlock()
				if err := c.skipRefused(err); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return nil, nil, err
		}
		made, level = append(made, created), nil
		for _, it := range dirs {
			if !refused[it.contents] {
				level = append(level, *it.contents...)
			}
		}
	}
	return made, files, nil
}

func (c *copying) folder(it item) (isNew bool, _ error) {
	if it.inPlace {
		return false, nil
	}
	err := c.To.Mkdir(it.to)
	if err != nil {
		there, missing := c.To.Lstat(it.to)
		if missing != nil {
			return false, fmt.Errorf("%s is not copied: the destination did not accept the directory %s: %w", it.from, it.to, sftperror.Cause(err))
		}
		if err := c.names.checkExisting(it); err != nil {
			return false, err
		}
		if !there.IsDir() {
			return false, fmt.Errorf("cannot copy a directory to %s, which is a file or a link: remove it, or choose another destination", it.to)
		}
	}
	c.names.note(it)
	if err == nil {
		c.names.noteEmpty(it)
	}
	return err == nil, nil
}

// entries copies files and links one at a time.
func (c *copying) entries(ctx context.Context, items []item) error {
	for _, it := range items {
		if err := c.names.check(it); err != nil {
			c.skip(err)
		} else if err := c.entry(ctx, it); err != nil {
			return err
		}
	}
	return nil
}

// entry copies a file or a link.
func (c *copying) entry(ctx context.Context, it item) error {
	var write func(name string) error
	if it.info.Mode().IsRegular() {
		source, err := c.From.open(it.from)
		if err != nil {
			return c.skipUnreadable(it, err)
		}
		// Check the error of Close: a lost connection can look like EOF to the reader, and only Close then reports it.
		closeSource := sync.OnceValue(source.Close)
		defer closeSource() //nolint:errcheck // This call has an effect only after another error.
		write = func(name string) error { return cmp.Or(c.file(ctx, source, name, it), asTransferError(closeSource())) }
	} else {
		target, err := c.From.ReadLink(it.from)
		if err != nil {
			return c.skipUnreadable(it, err)
		}
		write = func(name string) error { return c.To.Symlink(target, name) }
	}
	if cause := c.place(it, write); cause != nil {
		if transfer, ok := errors.AsType[transferError](cause); ok {
			return fmt.Errorf("cannot copy %s to %s: %w", it.from, it.to, sftperror.Cause(transfer.error))
		}
		return c.skipRefused(fmt.Errorf("%s is not copied: the destination did not accept %s: %w", it.from, it.to, sftperror.Cause(cause)))
	}
	c.names.note(it)
	c.progress.Files.Add(1)
	return nil
}

// A transferError is a failure to copy a file's content, such as a full disk or a lost connection. It aborts the copy.
type transferError struct{ error }

func asTransferError(err error) error {
	if err == nil {
		return nil
	}
	return transferError{err}
}

// skipUnreadable skips a source that the user may not read or that no longer exists. It returns any other error, which aborts the copy.
func (c *copying) skipUnreadable(it item, cause error) error {
	err := fmt.Errorf("cannot read %s: %w", it.from, sftperror.Cause(cause))
	if !errors.Is(cause, fs.ErrPermission) && !errors.Is(cause, fs.ErrNotExist) {
		return err
	}
	c.skip(err)
	return nil
}

// skipRefused skips an item that the destination has refused, and returns err only if the destination no longer responds. File systems
// refuse a name with many different error codes, so the code cannot identify a refusal.
func (c *copying) skipRefused(err error) error {
	if err == nil {
		return nil
	}
	if _, lost := c.To.Stat("/"); lost != nil {
		return err
	}
	c.skip(err)
	return nil
}

func (c *copying) place(it item, write func(name string) error) error {
	if it.inPlace {
		return write(it.to)
	}
	dir, _ := c.To.split(it.to)
	partial := c.To.Join(dir, ".steading-"+rand.Text())
	err := write(partial)
	if err == nil {
		err = c.To.PosixRename(partial, it.to)
	}
	if err != nil {
		_ = c.To.Remove(partial) // Ignore the error: the file may not exist, or the connection is lost.
	}
	return err
}

func (c *copying) file(ctx context.Context, source io.Reader, name string, it item) error {
	flags := os.O_CREATE | os.O_EXCL
	if it.inPlace {
		flags = os.O_CREATE | os.O_TRUNC
	}
	f, err := c.To.create(name, flags)
	if err != nil {
		return err
	}
	counted := meter{from: source, to: f, count: func(n int) error {
		c.progress.Bytes.Add(int64(n))
		return ctx.Err()
	}}
	// Use ReadFromWithConcurrency for an upload, and io.Copy directly from the source for a download. Only these calls keep many SFTP
	// requests in flight.
	if remote, ok := f.(*sftp.File); ok {
		_, err = remote.ReadFromWithConcurrency(counted, int(min(1+it.info.Size()>>15, 64)))
	} else {
		_, err = io.Copy(counted, source)
	}
	if err := cmp.Or(err, f.Close()); err != nil || it.inPlace {
		return asTransferError(err)
	}
	return c.setAttributes(name, it)
}

func (c *copying) setAttributes(name string, of item) error {
	return cmp.Or(c.To.Chtimes(name, of.info.ModTime(), of.info.ModTime()), c.To.Chmod(name, c.From.permissions(of.from, of.info)))
}

// A meter counts the bytes that are read or written through it.
type meter struct {
	from  io.Reader
	to    io.Writer
	count func(int) error
}

func (m meter) Read(p []byte) (int, error) {
	n, err := m.from.Read(p)
	return n, cmp.Or(m.count(n), err)
}

func (m meter) Write(p []byte) (int, error) {
	n, err := m.to.Write(p)
	return n, cmp.Or(m.count(n), err)
}
