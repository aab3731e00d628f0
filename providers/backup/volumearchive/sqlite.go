package volumearchive

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
)

// sqliteLogs are the suffixes of the files that belong to a SQLite database. Without its write-ahead log, a database is missing committed
// transactions. With the log of another version of the database, it becomes corrupt. See https://www.sqlite.org/howtocorrupt.html.
var sqliteLogs = []string{"-wal", "-journal"}

func isSQLite(root *os.Root, name string) bool {
	const header = "SQLite format 3\x00"
	if info, err := root.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	file, err := root.Open(name)
	if err != nil {
		return false
	}
	defer func() { _ = file.Close() }()
	start := make([]byte, len(header))
	_, err = io.ReadFull(file, start)
	return err == nil && string(start) == header
}

// removeNewerLogs removes the logs, and their shared-memory index, of a file that a staged SQLite database is about to replace.
func removeNewerLogs(root *os.Root, name string) error {
	if !isSQLite(root, path.Join(staging, name)) {
		return nil
	}
	for _, log := range append([]string{"-shm"}, sqliteLogs...) {
		if err := root.Remove(name + log); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// moveLogs moves the staged logs of a database next to the database's destination.
func moveLogs(root *os.Root, name, to string, logs []string) error {
	for _, log := range logs {
		if err := root.Rename(path.Join(staging, name+log), to+log); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
