package folder

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
)

// SendOptions may be zero.
type SendOptions struct {
	// Progress gets that of a long transfer.
	Progress io.Writer
	// Again are paths of the volume that are sent, with all below them, although they have not changed here.
	Again []string
}

// A Result is what a round has done. Paths are those of the volume.
type Result struct {
	filesync.Commit
	// Sent and Removed are files and links. Bytes were in those that were sent.
	Sent, Removed []string
	Bytes         int64
	// Failed are the files that could not be sent, each with the cause.
	Failed map[string]error
}

// Touched reports whether a file of a source was sent or removed.
func (r Result) Touched(s Source) bool {
	return slices.ContainsFunc(r.Sent, s.Has) || slices.ContainsFunc(r.Removed, s.Has)
}

// Spared returns those of the changes from before the round that it has not replaced.
func (r Result) Spared(changes []Change) []Change {
	replaced := map[string]bool{}
	for _, name := range slices.Concat(r.Sent, r.Removed) {
		for ; name != "." && !replaced[name]; name = path.Dir(name) { // A folder that was removed there is back too.
			replaced[name] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(changes), func(c Change) bool { return replaced[c.Path] })
}

// Send makes the volume follow a tree, in one round. It compares contents, and never times.
func (f *Folder) Send(ctx context.Context, c *filesync.Client, t *Tree, o SendOptions) (Result, error) {
	r := Result{Failed: map[string]error{}}
	var err error
	begun := make(chan struct{})
	go func() {
		defer close(begun)
		err = c.Begin()
	}()
	f.sums.load()
	if <-begun; err != nil {
		return r, err
	}
	f.removeGone(c, t, &r)
	differing := f.differing(ctx, c.Record, t, o.Again)
	p := startProgress(o.Progress, t, differing)
	defer p.end()
	for _, name := range differing {
		if err := errors.Join(ctx.Err(), f.put(c, name, t.files[name], p, &r)); err != nil {
			return r, err
		}
		p.files.Add(1)
	}
	if r.Commit, err = c.Commit(f.Places); err == nil {
		f.sums.save(t)
	}
	return r, err
}

// Unsent returns the files and links that Send would send or remove. The client has had a round.
func (f *Folder) Unsent(ctx context.Context, c *filesync.Client, t *Tree) []string {
	f.sums.load()
	return slices.DeleteFunc(append(f.differing(ctx, c.Record, t, nil), f.gone(c.Record, t)...), func(name string) bool {
		return cmp.Or(t.files[name].Kind, c.Record[name].Kind) == filesync.Folder
	})
}

// gone leaves alone what the plan has no source for, such as the files of a service under another profile.
func (f *Folder) gone(record map[string]filesync.Entry, t *Tree) (names []string) {
	for name := range record {
		if _, stays := t.files[name]; !stays && f.sourceOf(name) != nil && !f.holdsPlace(name) && !withinAny(name, t.unread) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func (f *Folder) removeGone(c *filesync.Client, t *Tree, r *Result) {
	for _, name := range slices.Backward(f.gone(c.Record, t)) {
		if c.Record[name].Kind != filesync.Folder {
			r.Removed = append(r.Removed, name)
		}
		if _, err := os.Lstat(f.sourceOf(name).localOf(name)); err == nil {
			c.Release(name)
		} else {
			c.Remove(name)
		}
	}
}

// differing returns the paths to send, each folder before its files.
func (f *Folder) differing(ctx context.Context, record map[string]filesync.Entry, t *Tree, again []string) (names []string) {
	var (
		doubtful []string
		unread   []file
	)
	for name, here := range t.files {
		switch sent := record[name]; {
		case here.Kind != sent.Kind, here.Mode != sent.Mode, here.Size != sent.Size, withinAny(name, again):
			names = append(names, name)
		case here.Kind == filesync.Link:
			if target, _ := here.target(); filesync.SumOfLink(target) != sent.Sum {
				names = append(names, name)
			}
		case here.Kind == filesync.File:
			if sum, known := f.sums.get(here); !known {
				doubtful, unread = append(doubtful, name), append(unread, here)
			} else if sum != sent.Sum {
				names = append(names, name)
			}
		}
	}
	for i, sum := range f.sums.sumAll(ctx, unread) {
		if sum != record[doubtful[i]].Sum {
			names = append(names, doubtful[i])
		}
	}
	slices.Sort(names)
	return names
}

// put returns an error only if the connection has failed.
func (f *Folder) put(c *filesync.Client, name string, here file, p *progress, r *Result) error {
	var failed error
	switch here.Kind {
	case filesync.Folder:
		c.PutFolder(name)
		return nil
	case filesync.Link:
		var target string
		if target, failed = here.target(); failed == nil {
			c.PutLink(name, target)
		}
	case filesync.File:
		failed = errChanging
		for attempt := 0; attempt < 3 && errors.Is(failed, errChanging); attempt++ {
			var err error
			if failed, err = f.putFile(c, name, here, p); err != nil {
				return err
			}
		}
	}
	switch {
	case failed == nil:
		r.Sent = append(r.Sent, name)
		r.Bytes += c.Record[name].Size
	case !errors.Is(failed, fs.ErrNotExist): // The next scan sees what has gone.
		r.Failed[name] = failed
	}
	return nil
}

// putFile returns the file's error, and the connection's.
func (f *Folder) putFile(c *filesync.Client, name string, here file, p *progress) (failed, _ error) {
	content, failed := open(here)
	if failed != nil {
		return failed, nil
	}
	defer content.close()
	content.count = &p.bytes
	e, err := c.PutFile(name, here.Mode, f.isPlace(name), content)
	if errors.Is(err, filesync.ErrUnread) {
		return err, nil
	}
	if err == nil && content.settled {
		f.sums.set(here.local, content.stamp, e.Sum)
	}
	return nil, err
}
