package folder

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
)

// maxFetched bounds a file that comes back, which is held in memory. So are all files of the question, up to maxAsked.
const maxFetched, maxAsked = 64 << 20, 256 << 20

// Reasons for which a change does not come back.
var (
	ErrActedOn      = errors.New("this computer would act on it")
	ErrDeletion     = errors.New("nothing is deleted here without a question")
	ErrEditedHere   = errors.New("it was edited here too")
	ErrBehindLink   = errors.New("a link is on the way to it")
	ErrTooLarge     = fmt.Errorf("it is larger than %d MiB; use cp", maxFetched>>20)
	ErrDeclined     = errors.New("you have not agreed")
	ErrUnhidden     = errors.New("the .gitignore that hides it from git has not come back")
	ErrChangedAgain = errors.New("it has changed again in the environment")
)

// BackOptions say what may come back of deletions, and of the files that the computer would act on. With the zero value none does.
type BackOptions struct {
	// Offers reports whether such a change is part of the question.
	Offers func(Change) bool
	// Agree shows them to the user, and asks. It is called at most once.
	Agree func([]*Incoming) (bool, error)
	// Copies leaves the record alone, for an environment that another checkout syncs. That one would delete the recorded files there.
	Copies bool
}

// An Incoming change is on its way to this computer. Its kind is zero for a deletion.
type Incoming struct {
	Change
	// Here and Inside are its contents during the question. A link's content is its target.
	Here, Inside []byte
	// Refused says why it has not come back, or is nil.
	Refused error

	// here is what the computer had when the change was judged.
	here filesync.Entry
	// asked is true for a part of the question, and settled if the computer had the change already.
	asked, settled bool
}

// Fetch makes the changes in the project's folder, and returns each with its outcome. No file of the environment changes by that, now or
// with the next round.
func (f *Folder) Fetch(ctx context.Context, c *filesync.Client, changes []Change, o BackOptions) ([]*Incoming, error) {
	if _, err := f.Scan(ctx); err != nil {
		return nil, err
	}
	if err := c.Begin(); err != nil {
		return nil, err
	}
	all, goneFolders := f.incoming(c.Record, changes)
	asked, err := f.prepareQuestion(ctx, c, all, o)
	if err != nil {
		return nil, err
	}
	if _, err := c.Commit(nil); err != nil { // No lock is held while a person reads a diff.
		return nil, err
	}
	if err := ask(asked, o); err != nil {
		return nil, err
	}
	// Files and record change in one round, so that a watch never sends the one without the other.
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
	return slices.DeleteFunc(all, func(in *Incoming) bool { return in.settled && in.Kind == 0 }), nil
}

// incoming puts each .gitignore first, and the files of a removed folder in its place. The removed folders come innermost first.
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
			all = append(all, &Incoming{Change: Change{Change: filesync.Change{Path: name}, Local: f.sourceOf(name).localOf(name)}})
		}
	}
	rank := map[bool]int{true: 0, false: 1}
	slices.SortFunc(all, func(a, b *Incoming) int {
		return cmp.Or(rank[isIgnoreFile(a.Change)]-rank[isIgnoreFile(b.Change)], cmp.Compare(a.Path, b.Path))
	})
	slices.SortFunc(goneFolders, func(a, b string) int { return cmp.Compare(b, a) })
	return all, goneFolders
}

// prepareQuestion judges the changes that need the user's agreement, and returns those that can come back with it.
func (f *Folder) prepareQuestion(ctx context.Context, c *filesync.Client, all []*Incoming, o BackOptions) (asked []*Incoming, _ error) {
	room := int64(maxAsked)
	for _, in := range all {
		f.look(in)
		if in.Refused != nil || f.needsAgreement(in) == nil || o.Offers == nil || !o.Offers(in.Change) || in.Size > room {
			in.Here = nil
			continue
		}
		if err := errors.Join(ctx.Err(), get(c, in)); err != nil {
			return nil, err
		}
		in.judge(c.Record[in.Path])
		if in.Refused == nil && !in.settled {
			in.asked = true
			room -= in.Size + int64(len(in.Here))
			asked = append(asked, in)
		}
	}
	return asked, nil
}

func ask(asked []*Incoming, o BackOptions) error {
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

// look reads what the computer has at a change's path.
func (f *Folder) look(in *Incoming) {
	switch {
	case in.Size > maxFetched:
		in.Refused = ErrTooLarge
	case f.behindLink(in.Local):
		in.Refused = ErrBehindLink
	default:
		in.here, in.Here, in.Refused = readLocal(in.Local)
	}
}

// needsAgreement returns why, or nil.
func (f *Folder) needsAgreement(in *Incoming) error {
	switch {
	case in.Kind == 0:
		return ErrDeletion
	case f.isActedOn(in):
		return ErrActedOn
	default:
		return nil
	}
}

// get reads a change as it is now. The error is the connection's.
func get(c *filesync.Client, in *Incoming) error {
	content := &limited{}
	e, err := c.Get(in.Path, content)
	if (e.Kind == 0) != (in.Kind == 0) {
		in.Refused = ErrChangedAgain
		return err
	}
	in.Entry, in.Inside = e, content.held.Bytes()
	in.Sum, _ = filesync.SumOf(bytes.NewReader(in.Inside)) // Memory can be read.
	if e.Kind == filesync.File {
		in.Size = int64(len(in.Inside))
	}
	return err
}

// judge compares both sides with what was sent.
func (in *Incoming) judge(sent filesync.Entry) {
	in.settled = in.here.Kind == in.Kind && bytes.Equal(in.Here, in.Inside)
	if in.Refused == nil && !in.settled && !in.here.SameContent(sent) {
		in.Refused = ErrEditedHere
	}
}

func (f *Folder) writeAll(ctx context.Context, c *filesync.Client, all []*Incoming) error {
	arrived := map[string]bool{}
	for _, in := range all {
		if in.Refused == nil && in.hiddenBy != "" && !arrived[in.hiddenBy] {
			in.Refused = ErrUnhidden
		}
		if in.Refused == nil {
			if err := errors.Join(ctx.Err(), f.write(c, in)); err != nil {
				return err
			}
		}
		arrived[in.Path] = in.Refused == nil
		in.Here, in.Inside = nil, nil
	}
	return nil
}

// write notes a refusal in the change. The error is the connection's.
func (f *Folder) write(c *filesync.Client, in *Incoming) error {
	before := in.here
	f.look(in)
	switch {
	case in.Refused != nil:
	case in.asked && in.here != before:
		in.Refused = ErrEditedHere
	case !in.asked: // Otherwise exactly what the user has seen is written.
		if err := get(c, in); err != nil {
			return err
		}
		in.judge(c.Record[in.Path])
		if in.Refused == nil && !in.settled {
			in.Refused = f.needsAgreement(in)
		}
	}
	switch {
	case in.Refused != nil, in.settled:
	case in.Kind == 0:
		in.Refused = f.removeLocal(in.Local)
	default:
		in.Refused = f.replace(in.Change, in.here, in.Inside)
	}
	return nil //nolint:nilerr // A refusal is the change's outcome, and the others go on.
}

// removeEmptied deletes the removed folders whose files have just been deleted, and returns them. One that still has a file stays.
func (f *Folder) removeEmptied(folders []string, all []*Incoming) (removed []string) {
	for _, name := range folders {
		emptied := slices.ContainsFunc(all, func(in *Incoming) bool { return in.asked && in.Refused == nil && filesync.Within(in.Path, name) })
		local := f.sourceOf(name).localOf(name)
		if !emptied || f.holdsPlace(name) || isLink(local) {
			continue
		}
		if err := f.removeLocal(local); err == nil {
			removed = append(removed, name)
		}
	}
	return removed
}

// limited does not trust the size that the other side has stated.
type limited struct{ held bytes.Buffer }

func (l *limited) Write(p []byte) (int, error) {
	if l.held.Len()+len(p) > maxFetched {
		return 0, ErrTooLarge
	}
	return l.held.Write(p)
}
