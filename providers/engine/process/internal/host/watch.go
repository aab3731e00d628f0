package host

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/fsnotify/fsnotify"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// watch reports changes of workloads without polling. It watches each workload's runtime directory and unit file to detect changes of its
// systemd unit, and its meta file to detect Create and Remove.
func watch(ctx context.Context, root store.Root, stream *wire.Stream) error {
	watcher, err := fsnotify.NewWatcher()
	if err != nil {
		return err
	}
	defer watcher.Close() //nolint:errcheck // Nothing is written through this handle.
	if err := errors.Join(watcher.Add(store.RuntimeFolder), watcher.Add(store.UnitFolder), watcher.Add(store.MetaFolder)); err != nil {
		return fmt.Errorf("cannot watch the systemd units: %w", err)
	}
	all, err := root.Workloads()
	if err != nil {
		return err
	}
	known := map[string]engine.Ref{} // Cached, because a removed workload's record cannot be read.
	for _, w := range all {
		known[w.ID] = w.Ref
	}
	for err = stream.SendJSON(wire.Message, engine.Ref{}); err == nil; {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-watcher.Errors:
			return fmt.Errorf("the watch missed events: %w", err)
		case event := <-watcher.Events:
			id := strings.TrimPrefix(strings.TrimSuffix(filepath.Base(event.Name), filepath.Ext(event.Name)), "eru-")
			ref, ours := known[id]
			delete(known, id)
			if w, err := root.Workload(id); err == nil {
				known[id], ref, ours = w.Ref, w.Ref, true
			}
			if ours {
				err = stream.SendJSON(wire.Message, ref)
			}
		}
	}
	return err
}
