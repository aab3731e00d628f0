package install

import (
	"errors"
	"fmt"
	"os"
	"time"
)

// newFileName returns a dated name that no file in the current directory has.
func newFileName(base, extension string) string {
	base += time.Now().UTC().Format("-20060102-150405")
	name := base + extension
	for n := 2; exists(name); n++ {
		name = fmt.Sprintf("%s_%d%s", base, n, extension)
	}
	return name
}

func exists(name string) bool {
	_, err := os.Lstat(name) //nolint:gosec // The file is in the user's own directory.
	return err == nil
}

// writeNew creates a file that only its owner can read. It never overwrites a file, and removes the new file on failure.
func writeNew(name string, content []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600) //nolint:gosec // The name is from newFileName.
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	if err := errors.Join(err, file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}
