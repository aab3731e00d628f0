package syncdir

import (
	"context"
	"fmt"
	"path"

	"github.com/steading-dev/steading/agent/filesync"
)

// adopt adds the fetched files to the volume's record of sent files, so that the next local edit is not a conflict, and commits the sync
// round. It records only the files that a scan would send. Any other file in the record would be treated as deleted locally.
func (f *Folder) adopt(ctx context.Context, c *filesync.Client, all []*Incoming, removedFolders []string) error {
	t, err := f.Scan(ctx)
	if err != nil {
		return err
	}
	for _, in := range all {
		scanned := t.files[in.Path]
		if in.Refused != nil || scanned.Kind != in.Kind {
			continue
		}
		for above := path.Dir(in.Path); in.Kind != 0 && t.files[above].Kind == filesync.Folder && c.Record[above].Kind == 0; above = path.Dir(above) {
			c.PutFolder(above) // The directory exists on the volume, so this only records it.
		}
		c.Adopt(in.Path, filesync.Entry{Kind: in.Kind, Mode: scanned.Mode, Size: in.Size, Sum: in.Sum})
	}
	for _, name := range removedFolders {
		c.Adopt(name, filesync.Entry{})
	}
	done, err := c.Commit(nil)
	if err == nil && len(done.Conflicts) > 0 {
		err = fmt.Errorf("a process in the environment wrote to a file while it was being fetched; that version is saved in the environment as %s", f.Shown(done.Conflicts[0]))
	}
	return err
}
