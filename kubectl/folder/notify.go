package folder

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/fsnotify/fsnotify"

	"github.com/steading-dev/steading/agent/filesync"
)

const (
	// An editor's save is several events. They count once they pause, or have gone on for long.
	pauseOfEvents, longestBurst = 15 * time.Millisecond, 300 * time.Millisecond
	// Scans without an event take at most a part of the time. With events they only make up for lost ones, as on a shared folder.
	pollEvery, pollFactor       = 250 * time.Millisecond, 4
	recheckEvery, recheckFactor = 3 * time.Second, 30
	// maxEvents is how many paths are looked at one by one. For more, a scan is as quick.
	maxEvents = 1000
	// maxYields is how often in a row a routine scan gives way to an edit.
	maxYields = 3
)

// A Notifier says where to look, and when to scan. An event only names a path, so none can be misread. Scans go on regularly, so an
// event that is lost only delays a file.
type Notifier struct {
	// watcher is nil where the computer is polled.
	watcher *fsnotify.Watcher
	// aliases are folders that are watched under another name, as after a bind mount.
	aliases map[string]bool
	// due is the time of the next scan, and yields counts the scans that have begun since the last one ended.
	due    time.Time
	yields int
}

// A Notice says what may differ from the last scan. The zero value says that nothing does.
type Notice struct {
	// Paths of this computer have had events.
	Paths []string
	// Scan asks for a scan. A routine one may give way to an edit.
	Scan, Routine bool
}

// NewNotifier polls where the project's folder gives no events.
func NewNotifier(root string) *Notifier {
	n := &Notifier{}
	if !missesEvents(root) {
		n.open()
	}
	return n
}

func (n *Notifier) open() {
	n.watcher, _ = fsnotify.NewBufferedWatcher(1024) // Without one it polls.
}

// Close ends the events.
func (n *Notifier) Close() {
	if n.watcher != nil {
		_ = n.watcher.Close()
		n.watcher = nil
	}
}

// Scanned watches what the folders' last scans have found, and plans the next ones by how long those took.
func (n *Notifier) Scanned(took time.Duration, folders ...*Folder) {
	n.yields = 0
	switch {
	case n.watchNew(folders): // Files may have come between the scan and the watch.
		n.due = time.Now()
	case n.watcher == nil:
		n.due = time.Now().Add(max(pollEvery, pollFactor*took))
	default:
		n.due = time.Now().Add(max(recheckEvery, recheckFactor*took))
	}
}

// Wait returns after events, when a scan is due, or with nothing after the timeout.
func (n *Notifier) Wait(ctx context.Context, timeout time.Duration) Notice {
	var (
		events <-chan fsnotify.Event
		lost   <-chan error
	)
	if n.watcher != nil {
		events, lost = n.watcher.Events, n.watcher.Errors
	}
	if len(events) > 0 && n.yields < maxYields {
		return n.collect(ctx, <-events)
	}
	select {
	case <-ctx.Done():
		return Notice{}
	case <-time.After(timeout):
		return Notice{}
	case <-time.After(time.Until(n.due)):
		return Notice{Scan: true, Routine: true}
	case <-lost: //nolint:errcheck // Lost events only call for a scan.
		return Notice{Scan: true}
	case first := <-events:
		return n.collect(ctx, first)
	}
}

// collect gathers a burst of events.
func (n *Notifier) collect(ctx context.Context, first fsnotify.Event) Notice {
	paths := map[string]bool{first.Name: true}
	limit := time.After(longestBurst)
	for {
		select {
		case event := <-n.watcher.Events:
			paths[event.Name] = true
			continue
		case <-ctx.Done():
		case <-limit:
		case <-time.After(pauseOfEvents):
		}
		if len(paths) > maxEvents || len(n.aliases) > 0 || time.Since(n.due) > time.Minute { // Endless events put off no scan.
			return Notice{Scan: true}
		}
		return Notice{Paths: slices.Collect(maps.Keys(paths))}
	}
}

// UntilEvent returns a context for a routine scan, which ends at an event, so that the edit need not wait. A scan that has given way too
// often runs to its end.
func (n *Notifier) UntilEvent(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	n.yields++
	if n.watcher == nil || n.yields > maxYields {
		return ctx, cancel
	}
	events := n.watcher.Events
	go func() {
		defer cancel()
		for len(events) == 0 && ctx.Err() == nil { // The event stays for Wait.
			time.Sleep(pauseOfEvents / 3)
		}
	}()
	return ctx, cancel
}

// watchNew reports whether there was a folder to add.
func (n *Notifier) watchNew(folders []*Folder) bool {
	all := foldersOf(folders)
	added := n.add(n.unwatched(all))
	// The folders below one that was renamed keep their watches under the old names, and those may be given to new folders.
	if len(n.unwatched(added)) > 0 {
		n.Close()
		n.open()
		n.aliases = nil
		aliases := map[string]bool{}
		for _, dir := range n.unwatched(n.add(all)) {
			aliases[dir] = true
		}
		n.aliases = aliases
	}
	return len(added) > 0
}

func (n *Notifier) unwatched(dirs []string) []string {
	if n.watcher == nil || len(dirs) == 0 {
		return nil
	}
	watched := map[string]bool{}
	for _, dir := range n.watcher.WatchList() {
		watched[dir] = true
	}
	return slices.DeleteFunc(slices.Clone(dirs), func(dir string) bool { return watched[dir] || n.aliases[dir] })
}

// add returns the folders that it has added. It goes over to polling when the kernel allows no more watches.
func (n *Notifier) add(dirs []string) (added []string) {
	for _, dir := range dirs {
		if n.watcher == nil {
			break
		}
		switch err := n.watcher.Add(dir); {
		case err == nil:
			added = append(added, dir)
		case !errors.Is(err, fs.ErrNotExist):
			n.Close()
		}
	}
	return added
}

// foldersOf returns what was scanned, and the folders of single files, which editors replace.
func foldersOf(folders []*Folder) (all []string) {
	for _, f := range folders {
		if f.last == nil {
			continue
		}
		for _, file := range f.last.files {
			if file.Kind == filesync.Folder {
				all = append(all, file.local)
			}
		}
		for _, s := range f.Sources {
			if f.last.files[s.To].Kind != filesync.Folder {
				all = append(all, filepath.Dir(s.Local))
			}
		}
	}
	return all
}
