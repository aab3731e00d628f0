package up

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/kubectl/folder"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// maxDiffed is the size of the largest file whose lines are compared.
const maxDiffed = 1 << 20

// fetch brings back what programs have made or changed. It fails if a file that the user has named stays.
func (o *Sync) fetch(ctx context.Context, c *connection, f *projectFolder) error {
	named, err := o.namedPaths()
	if err != nil {
		return err
	}
	if err := c.await(ctx); err != nil {
		return err
	}
	changes, err := f.Inside(ctx, c.client, named)
	if err != nil {
		return err
	}
	changes = slices.DeleteFunc(changes, func(change folder.Change) bool {
		return change.Kind == 0 || len(named) > 0 && !slices.ContainsFunc(named, change.Within)
	})
	for i, name := range named {
		if _, err := os.Lstat(name); err != nil && !slices.ContainsFunc(changes, func(change folder.Change) bool { return change.Within(name) }) {
			return fmt.Errorf("%s is neither here nor among the files made in the environment: check the path, which begins in this folder", o.Paths[i])
		}
	}
	if len(changes) == 0 {
		terminal.Say(o.Err, "Nothing to fetch")
	}
	options := folder.BackOptions{Named: named, Agree: func(change folder.Change, here, inside []byte) (bool, error) {
		return o.agree(ctx, f.Shown(change.Path), change, here, inside)
	}}
	var outcome error
	for _, change := range changes {
		refused, err := f.Fetch(ctx, c.client, change, options)
		switch shown := f.Shown(change.Path); {
		case err != nil:
			return fmt.Errorf("cannot fetch %s: %w", shown, err)
		case refused == nil:
			terminal.Say(o.Out, "Fetched "+shown)
		case errors.Is(refused, folder.ErrActedOn):
			terminal.Sayf(o.Err, "Not fetched: %s, since %v. To see its diff first, name it: %s --back -- PATH", shown, refused, c.syncCommand())
		default:
			terminal.Sayf(o.Err, "Not fetched: %s, since %v", shown, refused)
		}
		if refused != nil && slices.Contains(named, change.Local) {
			outcome = terminal.Exit(1)
		}
	}
	return outcome
}

// namedPaths makes the paths absolute, in the way of a [folder.Plan].
func (o *Sync) namedPaths() (all []string, _ error) {
	here, err := os.Getwd()
	if err == nil {
		here, err = filepath.EvalSymlinks(here)
	}
	for _, name := range o.Paths {
		if !filepath.IsAbs(name) {
			name = filepath.Join(here, name)
		}
		all = append(all, filepath.Clean(name))
	}
	return all, err
}

// agree shows what a file would become, and asks.
func (o *Sync) agree(ctx context.Context, shown string, change folder.Change, here, inside []byte) (bool, error) {
	switch {
	case change.Kind == filesync.Link:
		terminal.Sayf(o.Err, "%s is a link to %s in the environment", shown, inside)
	case len(here)+len(inside) > maxDiffed || bytes.IndexByte(here, 0) >= 0 || bytes.IndexByte(inside, 0) >= 0:
		terminal.Sayf(o.Err, "%s is too large for a diff, or no text: %s here, %s in the environment", shown, terminal.Bytes(int64(len(here))), terminal.Bytes(int64(len(inside))))
	default:
		diff, err := difflib.GetUnifiedDiffString(difflib.UnifiedDiff{
			A: linesOf(here), B: linesOf(inside), FromFile: terminal.Plain(shown), ToFile: "in the environment", Context: 3,
		})
		if err != nil {
			return false, err
		}
		for line := range strings.Lines(diff) {
			terminal.Say(o.Err, strings.TrimSuffix(line, "\n"))
		}
	}
	if change.Executable() {
		terminal.Say(o.Err, "It can be run.")
	}
	switch {
	case o.Yes:
		return true, nil
	case !terminal.Is(o.In):
		terminal.Say(o.Err, "There is no terminal to ask at: pass --yes")
		return false, nil
	default:
		return o.Confirm(ctx, "Write "+shown+"?")
	}
}

// linesOf ends each line, also the last.
func linesOf(text []byte) (all []string) {
	for line := range strings.Lines(string(text)) {
		all = append(all, strings.TrimSuffix(line, "\n")+"\n")
	}
	return all
}
