package folder

import "golang.org/x/sys/unix"

// missesEvents reports whether a folder is on a Windows drive of WSL, where an edit by a Windows program gives no event.
func missesEvents(dir string) bool {
	var s unix.Statfs_t
	return unix.Statfs(dir, &s) == nil && s.Type == unix.V9FS_MAGIC
}
