package syncdir

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
)

// maxFetched is the maximum size of a fetched file, which is held in memory. maxPromptBytes is the maximum total size of the files in the
// confirmation prompt, which are also held in memory.
const maxFetched, maxPromptBytes = 64 << 20, 256 << 20

// Reasons why a remote change is not applied locally.
var (
	ErrSensitive    = errors.New("tools on this computer may run it or load it as configuration")
	ErrDeletion     = errors.New("deleting a local file requires confirmation")
	ErrEditedHere   = errors.New("it was also edited locally")
	ErrBehindLink   = errors.New("its path contains a symbolic link")
	ErrTooLarge     = fmt.Errorf("it is larger than %d MiB; use cp", maxFetched>>20)
	ErrDeclined     = errors.New("you did not confirm the change")
	ErrUnhidden     = errors.New("the .gitignore that excludes it from git was not fetched")
	ErrChangedAgain = errors.New("it has changed again in the environment")
	ErrInvalidName  = errors.New("its name is not valid on this computer")
	ErrCollision    = errors.New("this disk does not distinguish its name from another name")
	ErrNotStored    = errors.New("this disk has refused it")
	ErrMayBeRenamed = errors.New("it may have been renamed")
)

// FetchOptions control the fetching of changes that need confirmation: deletions, and files that could cause the local machine to run code
// or send data. With the zero value, no such change is applied.
type FetchOptions struct {
	// Offers reports whether to include a change that needs confirmation in the prompt.
	Offers func(Change) bool
	// Agree shows the offered changes to the user and returns whether the user confirmed them. It is called at most once.
	Agree func([]*Incoming) (bool, error)
	// Copies fetches the files without adding them to the volume's record of sent files. Set it for an environment that is synced from
	// another checkout. That checkout does not have the files, so its next sync would delete recorded ones from the environment.
	Copies bool
}

// An Incoming is a remote change that is being fetched. Its Kind is zero for a deletion.
type Incoming struct {
	Change
	// Here and Inside are the local and remote contents, which are set during the confirmation prompt. The content of a symlink is its
	// target.
	Here, Inside []byte
	// Refused is the reason why the change was not applied, or nil.
	Refused error
	// RenamedFrom is the old volume path of a local file or directory that was renamed, because the disk does not distinguish the two names.
	// A change of the content is a separate Incoming.
	RenamedFrom string

	// sentAs is the path under which a renamed file was sent.
	sentAs string
	// here is the state of the local file when the change was evaluated.
	here filesync.Entry
	// asked is true if the change is part of the confirmation prompt. settled is true if the local file already matches the change.
	asked, settled bool
}

// Unstorable reports whether the change was refused because the local disk cannot store the file.
func (in *Incoming) Unstorable() bool {
	return in.Kind != 0 && (errors.Is(in.Refused, ErrInvalidName) || errors.Is(in.Refused, ErrCollision) || errors.Is(in.Refused, ErrNotStored))
}

// Fetch applies remote changes to the project directory, and returns each change with its result. It causes no file in the environment to
// change, either now or in the next sync round.
func (f *Folder) Fetch(ctx context.Context, c *filesync.Client, changes []Change, o FetchOptions) ([]*Incoming, error) {
	if _, err := f.Scan(ctx); err != nil {
		return nil, err
	}
	if err := c.Begin(); err != nil {
		return nil, err
	}
	all, goneFolders := f.incoming(c.Record, changes)
	renames := &renamer{Folder: f, client: c, updatesRecord: !o.Copies, listings: listings{}, remote: map[string]map[string]filesync.Kind{}}
	if err := renames.renameAliases(ctx, all); err != nil {
		return nil, err
	}
	all = renames.rewrite(all, goneFolders)
	asked, err := f.preparePrompt(ctx, c, all, o)
	if err != nil {
		return nil, err
	}
	if _, err := c.Commit(nil); err != nil { // Release the lock while the user reads the diff.
		return nil, err
	}
	if err := ask(asked, o); err != nil {
		return nil, err
	}
	// Update the local files and the volume's record in the same sync round, so that a concurrent up --watch never sees only one of them
	// updated.
	if err := c.Begin(); err != nil {
		return nil, err
	}
	if err := f.writeAll(ctx, c, all); err != nil {
		return nil, err
	}
	emptied := f.removeEmptied(goneFolders, all)
	if o.Copies {
		_, err = c.Commit(nil)
	} else {
		err = f.adopt(ctx, c, all, emptied)
	}
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(in *Incoming) bool { return in.settled && (in.Kind == 0 || in.sentAs != "") })
	return append(renames.done, all...), nil
}

// incoming returns the changes to fetch, with .gitignore files first. It expands each removed directory to the files that it contained, and
// returns the removed directories separately, innermost first.
func (f *Folder) incoming(record map[string]filesync.Entry, changes []Change) (all []*Incoming, goneFolders []string) {
	var removed []string
	for _, change := range changes {
		if change.Kind == 0 {
			removed = append(removed, change.Path)
		} else {
			all = append(all, &Incoming{Change: change})
		}
	}
	for name, e := range record {
		switch {
		case !withinAny(name, removed):
		case e.Kind == filesync.Folder:
			goneFolders = append(goneFolders, name)
		default:
			local, valid := f.safeLocalOf(f.sourceOf(name), name)
			all = append(all, &Incoming{Change: Change{Change: filesync.Change{Path: name}, Local: local, invalid: !valid}})
		}
	}
	rank := map[bool]int{true: 0, false: 1}
	slices.SortFunc(all, func(a, b *Incoming) int {
		return cmp.Or(rank[isIgnoreFile(a.Change)]-rank[isIgnoreFile(b.Change)], cmp.Compare(a.Path, b.Path))
	})
	slices.SortFunc(goneFolders, func(a, b string) int { return cmp.Compare(b, a) })
	return all, goneFolders
}

// preparePrompt evaluates the changes that need the user's confirmation, and returns those that can be applied once they are confirmed.
func (f *Folder) preparePrompt(ctx context.Context, c *filesync.Client, all []*Incoming, o FetchOptions) (asked []*Incoming, _ error) {
	room, names := int64(maxPromptBytes), listings{}
	for _, in := range all {
		f.loadLocal(in, names)
		if in.Refused != nil || f.needsConfirmation(in) == nil || o.Offers == nil || !o.Offers(in.Change) || in.Size > room {
			in.Here = nil
			continue
		}
		if err := errors.Join(ctx.Err(), get(c, in)); err != nil {
			return nil, err
		}
		in.compare(c.Record)
		if in.Refused == nil && !in.settled {
			in.asked = true
			room -= in.Size + int64(len(in.Here))
			asked = append(asked, in)
		}
	}
	return asked, nil
}

func ask(asked []*Incoming, o FetchOptions) error {
	if len(asked) == 0 {
		return nil
	}
	agreed, err := o.Agree(asked)
	for _, in := range asked {
		if !agreed {
			in.Refused = ErrDeclined
		}
	}
	return err
}

// loadLocal reads the local file at a change's path into in.here and in.Here, or sets in.Refused.
func (f *Folder) loadLocal(in *Incoming, names listings) {
	in.here, in.Here = filesync.Entry{}, nil
	switch {
	case in.invalid && in.Kind == 0: // The deleted file cannot exist locally.
	case in.invalid:
		in.Refused = ErrInvalidName
	case in.Size > maxFetched:
		in.Refused = ErrTooLarge
	case f.behindLink(in.Local):
		in.Refused = ErrBehindLink
	default:
		switch a, found := names.aliasIn(f.sourceOf(in.Path), in.Path); {
		case !found:
			in.here, in.Here, in.Refused = readLocal(in.Local)
		case in.Kind == 0: // The local file has another name, so it is not the file that was deleted.
		case a.stored == "":
			in.Refused = ErrCollision
		default:
			in.Refused = fmt.Errorf("%w, %s", ErrCollision, f.Shown(a.stored))
		}
	}
}

// needsConfirmation returns the reason why a change needs the user's confirmation, or nil if it needs none.
func (f *Folder) needsConfirmation(in *Incoming) error {
	switch {
	case in.Kind == 0:
		return ErrDeletion
	case f.isSensitive(in):
		return ErrSensitive
	default:
		return nil
	}
}

// get downloads the current remote content of a change into in.Inside. It returns only connection errors, and records other problems in
// in.Refused.
func get(c *filesync.Client, in *Incoming) error {
	content := &limitedBuffer{}
	e, err := c.Get(in.Path, content)
	if (e.Kind == 0) != (in.Kind == 0) {
		in.Refused = ErrChangedAgain
		return err
	}
	in.Entry, in.Inside = e, content.held.Bytes()
	in.Sum, _ = filesync.SumOf(bytes.NewReader(in.Inside)) // Reading from memory cannot fail.
	if e.Kind == filesync.File {
		in.Size = int64(len(in.Inside))
	}
	return err
}

// compare compares the local file with the remote file and with the version that was last sent, and sets settled and Refused.
func (in *Incoming) compare(record map[string]filesync.Entry) {
	sent := cmp.Or(record[in.Path], record[in.sentAs])
	onlyRenamed := in.sentAs != "" && in.Kind != 0 && in.SameContent(sent)
	in.settled = onlyRenamed || in.here.Kind == in.Kind && bytes.Equal(in.Here, in.Inside)
	if in.Refused == nil && !in.settled && !in.here.SameContent(sent) {
		in.Refused = ErrEditedHere
	}
}

func (f *Folder) writeAll(ctx context.Context, c *filesync.Client, all []*Incoming) error {
	arrived, names, unstorable := map[string]bool{}, listings{}, successors{}
	unstorable.note(all...)
	for _, in := range deletionsLast(all) {
		if in.Kind == 0 && in.asked && in.Refused == nil {
			if lost := unstorable.find(in, int64(len(in.Here))); lost != nil {
				in.Refused = fmt.Errorf("%w to %s, which was not fetched", ErrMayBeRenamed, f.Shown(lost.Path))
			}
		}
		if in.Refused == nil && in.hiddenBy != "" && !arrived[in.hiddenBy] {
			in.Refused = ErrUnhidden
		}
		if in.Refused == nil {
			if err := errors.Join(ctx.Err(), f.write(c, in, names)); err != nil {
				return err
			}
		}
		arrived[in.Path] = in.Refused == nil
		unstorable.note(in)
		in.Here, in.Inside = nil, nil
	}
	return nil
}

// write applies a change locally, or sets in.Refused. It returns only connection errors.
func (f *Folder) write(c *filesync.Client, in *Incoming, names listings) error {
	before := in.here
	f.loadLocal(in, names)
	switch {
	case in.Refused != nil:
	case in.asked && in.here != before:
		in.Refused = ErrEditedHere
	case !in.asked: // Download the file, unless the user has confirmed the content that the prompt showed.
		if err := get(c, in); err != nil {
			return err
		}
		in.compare(c.Record)
		if in.Refused == nil && !in.settled {
			in.Refused = f.needsConfirmation(in)
		}
	}
	switch {
	case in.Refused != nil, in.settled:
	case in.Kind == 0:
		delete(names[filepath.Dir(in.Local)], filepath.Base(in.Local))
		in.Refused = f.removeLocal(in.Local)
	default:
		in.Refused = notStored(f.replace(in.Change, in.here, in.Inside))
	}
	return nil //nolint:nilerr // in.Refused affects only this change, and the other changes are still applied.
}

// removeEmptied deletes the remotely removed directories whose local files have just been deleted, and returns them. A directory that still
// contains a file is kept.
func (f *Folder) removeEmptied(folders []string, all []*Incoming) (removed []string) {
	for _, name := range folders {
		emptied := slices.ContainsFunc(all, func(in *Incoming) bool { return in.asked && in.Refused == nil && filesync.Within(in.Path, name) })
		local, valid := f.safeLocalOf(f.sourceOf(name), name)
		if !emptied || !valid || f.holdsPlace(name) || isLink(local) {
			continue
		}
		if err := f.removeLocal(local); err == nil {
			removed = append(removed, name)
		}
	}
	return removed
}

// limitedBuffer is a buffer of at most maxFetched bytes. It enforces the limit on the data itself, because the size that the remote side
// reports is not trusted.
type limitedBuffer struct{ held bytes.Buffer }

func (l *limitedBuffer) Write(p []byte) (int, error) {
	if l.held.Len()+len(p) > maxFetched {
		return 0, ErrTooLarge
	}
	return l.held.Write(p)
}
