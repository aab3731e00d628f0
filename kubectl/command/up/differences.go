package up

import (
	"cmp"
	"context"
	"fmt"

	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// scanBothSides scans the local directory, and concurrently lists the files that were created or changed in the environment.
func (f *projectFolder) scanBothSides(ctx context.Context, c *connection) ([]syncdir.Change, error) {
	scanned := make(chan error)
	go func() {
		err := f.scan(ctx)
		f.LoadChecksums() // The environment's side takes longer, so this adds no time.
		scanned <- err
	}()
	changes, err := f.remoteChanges(ctx, c)
	return changes, cmp.Or(<-scanned, err)
}

func (f *projectFolder) remoteChanges(ctx context.Context, c *connection) (changes []syncdir.Change, _ error) {
	err := c.attempt(ctx, func() (err error) {
		changes, err = f.RemoteChanges(ctx, c.client, nil)
		if err != nil {
			return fmt.Errorf("cannot list the changed files in the environment: %w", err)
		}
		return nil
	})
	return changes, err
}

// printRemoteChanges prints the files that were created, changed or removed in the environment.
func (f *projectFolder) printRemoteChanges(c *connection, changes []syncdir.Change) {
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
		terminal.Say(c.Err, "Created in the environment: "+abbreviateList(made))
	}
	if len(changed) > 0 {
		terminal.Say(c.Err, "Changed in the environment: "+abbreviateList(changed))
	}
	if len(made)+len(changed) > 0 {
		terminal.Say(c.Err, "To fetch these files, run "+c.syncCommand()+" --back")
	}
	if len(removed) > 0 {
		terminal.Say(c.Err, "Removed in the environment: "+abbreviateList(removed)+"; "+c.syncCommand()+" --back deletes them locally, and --overwrite sends them again")
	}
}
