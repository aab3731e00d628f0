package mover

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

// maxNamedPaths is the maximum number of paths that a note names.
const maxNamedPaths = 3

// loadSeedMounts loads the data in a seed's synced directory into the volume of the writable bind mounts.
func (u *Mover) loadSeedMounts(ctx context.Context, layers []volumearchive.Layer) error {
	seeding := &filesync.Seeding{Mounts: u.Order.SeedMounts}
	var omitted []string
	load := func(unpacked string) (err error) {
		u.changed.Store(true)
		omitted, err = seeding.Load(unpacked, u.Order.Dir)
		return err
	}
	selection := volumearchive.Selection{Paths: seeding.Paths(), Skips: seeding.Skips}
	result, err := volumearchive.Stage(ctx, u.Order.Dir, selection, load, layers...)
	if errors.Is(err, filesync.ErrSkippedData) {
		result, err = volumearchive.Stage(ctx, u.Order.Dir, selection, load, layers...)
	}
	u.ownersLost = result.OwnersLost > 0
	if len(omitted) > maxNamedPaths {
		omitted = append(omitted[:maxNamedPaths], fmt.Sprintf("and %d more", len(omitted)-maxNamedPaths))
	}
	if len(omitted) > 0 {
		u.note = "the seed's build output, files next to source code and files from a developer's computer are not copied: " + strings.Join(omitted, ", ") +
			". To copy data that a service writes, mount its directory separately"
	}
	return err
}
