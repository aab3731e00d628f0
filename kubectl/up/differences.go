package up

import (
	"cmp"
	"context"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/folder"
	"github.com/steading-dev/steading/kubectl/project"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// SayDifferences names the files in which the current folder and an environment's copy of it differ. It is for the end of a command,
// so it says nothing if the environment has no such copy, or it cannot be reached.
func SayDifferences(ctx context.Context, s terminal.Streams, by *caller.Caller, e *steading.Environment) {
	if steading.SyncedVolume(e.Spec.Volumes) == nil {
		return
	}
	p, err := new(project.Files).Read(ctx)
	if err != nil || p.Name != e.Annotations[names.AnnotationProject] {
		return
	}
	c := &connection{Writer: change.Writer{Streams: s, Caller: by}, env: e}
	defer c.close()
	sync, err := syncOf(p, e)
	if err != nil || c.dial(ctx) != nil {
		return
	}
	f := newFolder(sync, e, nil)
	changes, err := f.scanBothSides(ctx, c)
	if err != nil {
		return
	}
	f.sayInside(c, changes)
	if unsent := f.Unsent(ctx, c.client, f.tree); len(unsent) > 0 {
		terminal.Sayf(c.Err, "Warning: the command has not seen your edits of %s. %s sends them.", f.count(unsent), c.syncCommand())
	}
}

// scanBothSides scans here while the environment looks for what programs have made or changed there.
func (f *projectFolder) scanBothSides(ctx context.Context, c *connection) ([]folder.Change, error) {
	scanned := make(chan error)
	go func() { scanned <- f.scan(ctx) }()
	changes, err := f.inside(ctx, c)
	return changes, cmp.Or(<-scanned, err)
}

func (f *projectFolder) inside(ctx context.Context, c *connection) (changes []folder.Change, _ error) {
	err := c.attempt(ctx, func() (err error) {
		if changes, err = f.Inside(ctx, c.client, nil); err != nil {
			return fmt.Errorf("cannot tell what has changed in the environment: %w", err)
		}
		return nil
	})
	return changes, err
}

// sayInside names what programs have made, changed or removed.
func (f *projectFolder) sayInside(c *connection, changes []folder.Change) {
	var made, changed, removed []string
	for _, change := range changes {
		switch shown := f.Shown(change.Path); {
		case change.New:
			made = append(made, shown)
		case change.Kind == 0:
			removed = append(removed, shown)
		default:
			changed = append(changed, shown)
		}
	}
	if len(made) > 0 {
		terminal.Say(c.Err, "Made in the environment: "+some(made))
	}
	if len(changed) > 0 {
		terminal.Say(c.Err, "Changed in the environment: "+some(changed))
	}
	if len(made)+len(changed) > 0 {
		terminal.Say(c.Err, c.syncCommand()+" --back fetches them; scripts and dotfiles only by name")
	}
	if len(removed) > 0 {
		terminal.Say(c.Err, "Removed in the environment: "+some(removed)+"; "+c.syncCommand()+" --overwrite sends them again")
	}
}
