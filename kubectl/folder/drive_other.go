//go:build !linux

package folder

// missesEvents is true on macOS, where a watcher holds every file open, and on Windows, where it keeps folders from being renamed.
func missesEvents(string) bool { return true }
