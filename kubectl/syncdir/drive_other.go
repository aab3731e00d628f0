//go:build !linux

package syncdir

// missesEvents returns true, so that changes are polled. A watcher holds every file open on macOS, and prevents directories from being
// renamed on Windows.
func missesEvents(string) bool { return true }
