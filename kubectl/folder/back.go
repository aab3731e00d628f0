package folder

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
)

// maxFetched bounds a file that comes back, which is held in memory.
const maxFetched = 64 << 20

// Reasons for which a file does not come back.
var (
	ErrActedOn    = errors.New("this computer would act on it")
	ErrEditedHere = errors.New("it was edited here too")
	ErrBehindLink = errors.New("a link is on the way to it")
	ErrTooLarge   = fmt.Errorf("it is larger than %d MiB; use cp", maxFetched>>20)
	ErrGone       = errors.New("it is gone in the environment, and nothing is deleted here")
	ErrDeclined   = errors.New("you have not agreed")
)

// BackOptions say what may come back of the files that the computer would act on.
type BackOptions struct {
	// Named are the paths of this computer that the user has asked for.
	Named []string
	// Agree shows the user such a file as it is here and inside, and asks. A link's content is its target.
	Agree func(c Change, here, inside []byte) (bool, error)
}

// Fetch writes one change into the project's folder, or returns why it may not. Err is the connection's.
func (f *Folder) Fetch(ctx context.Context, c *filesync.Client, change Change, o BackOptions) (refused, err error) {
	if change.Size > maxFetched {
		return ErrTooLarge, nil
	}
	content := &limited{}
	if err := errors.Join(ctx.Err(), c.Begin()); err != nil {
		return nil, err
	}
	sent := c.Record[change.Path]
	if change.Entry, err = c.Get(change.Path, content); err != nil {
		return nil, err
	}
	if _, err := c.Commit(nil); err != nil { // No lock is held while a person reads a diff.
		return nil, err
	}
	if refused := f.write(change, sent, content.held.Bytes(), o); refused != nil {
		return refused, nil
	}
	return nil, f.adopt(c, change, content.held.Bytes())
}

// adopt records a file as sent, so that the next edit here is no conflict. If it has changed inside again, that version is kept aside.
func (f *Folder) adopt(c *filesync.Client, change Change, content []byte) error {
	err := c.Begin()
	switch {
	case err != nil:
	case change.Kind == filesync.Link:
		c.PutLink(change.Path, string(content))
	default:
		var mode fs.FileMode
		for _, s := range f.Sources { // A scan joins their modes too.
			if s.Has(change.Path) {
				mode |= s.modeOf(change.Path, change.Mode)
			}
		}
		_, err = c.PutFile(change.Path, mode, f.isPlace(change.Path), bytes.NewReader(content))
	}
	if err == nil {
		_, err = c.Commit(nil)
	}
	return err
}

func (f *Folder) write(change Change, sent filesync.Entry, content []byte, o BackOptions) error {
	if change.Kind != filesync.File && change.Kind != filesync.Link {
		return ErrGone
	}
	if f.behindLink(change.Local) {
		return ErrBehindLink
	}
	here, had, err := readLocal(change.Local)
	switch {
	case err != nil:
		return err
	case here.Kind == change.Kind && bytes.Equal(had, content):
		return nil
	case !here.SameContent(sent):
		return ErrEditedHere
	case !f.isActedOn(change, here, had):
	case !slices.Contains(o.Named, change.Local):
		return ErrActedOn
	default:
		if agreed, err := o.Agree(change, had, content); err != nil || !agreed {
			return errors.Join(ErrDeclined, err)
		}
		if now, _, err := readLocal(change.Local); err != nil || now != here {
			return ErrEditedHere
		}
	}
	return f.replace(change, here, content)
}

// readLocal returns zero for a path that is missing.
func readLocal(local string) (e filesync.Entry, content []byte, _ error) {
	info, err := os.Lstat(local)
	if errors.Is(err, fs.ErrNotExist) {
		return e, nil, nil
	} else if err != nil {
		return e, nil, err
	}
	switch e.Kind, e.Mode = filesync.KindOf(info.Mode()), info.Mode().Perm(); e.Kind {
	case filesync.File:
		content, err = os.ReadFile(local) //nolint:gosec // A file of the caller's project.
	case filesync.Link:
		var target string
		target, err = os.Readlink(local)
		content = []byte(filepath.ToSlash(target))
	default:
		err = ErrEditedHere
	}
	e.Sum, _ = filesync.SumOf(bytes.NewReader(content)) // Memory can be read.
	return e, content, err
}

var (
	// runName matches the files that docker would find by itself, also if they are new.
	runName = regexp.MustCompile(`^((docker-)?compose([.-].*)?[.]ya?ml|(.*[.])?(docker|container)file([.].*)?|.*[.]env)$`)
	// composeText matches a file that a compose file may include or extend.
	composeText = regexp.MustCompile(`(?m)^["']?(services|include|volumes|secrets|configs)["']?\s*:`)
)

// isActedOn reports whether a change could make this computer run or send something. Some file systems ignore case.
func (f *Folder) isActedOn(change Change, here filesync.Entry, had []byte) bool {
	below, base := filepath.ToSlash(change.Local[len(f.Root):]), strings.ToLower(filepath.Base(change.Local))
	isYAML := strings.HasSuffix(base, ".yml") || strings.HasSuffix(base, ".yaml")
	return change.Kind == filesync.Link || here.Kind == filesync.Link || change.Mode&0o111 != 0 || here.Mode&0o111 != 0 ||
		strings.Contains("/"+below, "/.") || runName.MatchString(base) || isYAML && composeText.Match(had) ||
		slices.ContainsFunc(f.Read, func(read string) bool { return strings.EqualFold(read, change.Local) })
}

// replace writes the file whole or not at all. The root refuses whatever leads out of the project.
func (f *Folder) replace(change Change, here filesync.Entry, content []byte) error {
	root, err := os.OpenRoot(f.Root)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // Its files were closed.
	name, err := filepath.Rel(f.Root, change.Local)
	if err != nil {
		return err
	}
	if err := root.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	temporary, mode := filepath.Join(filepath.Dir(name), ".steading-"+rand.Text()), fs.FileMode(0o666)
	if here.Kind == filesync.File {
		mode = here.Mode &^ 0o111
	}
	if change.Executable() {
		mode |= mode & 0o444 >> 2
	}
	if change.Kind == filesync.Link {
		err = root.Symlink(filepath.FromSlash(string(content)), temporary)
	} else {
		err = root.WriteFile(temporary, content, mode)
	}
	if err == nil {
		err = root.Rename(temporary, name)
	}
	if err != nil {
		_ = root.Remove(temporary)
	}
	return err
}

// limited does not trust the size that the other side has stated.
type limited struct{ held bytes.Buffer }

func (l *limited) Write(p []byte) (int, error) {
	if l.held.Len()+len(p) > maxFetched {
		return 0, ErrTooLarge
	}
	return l.held.Write(p)
}
