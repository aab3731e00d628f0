// Package envfile parses env files as docker does, and detects the files that are read differently than their authors expect.
package envfile

import (
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"

	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/textfile"
)

// joinedLine matches a carriage return that is followed by a variable instead of a line feed.
var joinedLine = regexp.MustCompile(`\r[ \t]*(export +)?[\w.-]+ *=`)

// Warnings returns a warning for each file with lines that end in a bare carriage return. It skips unreadable files, which their parser
// reports, and pipes, which can be read only once.
func Warnings(files ...string) (all []string) {
	for _, name := range slices.Compact(slices.Sorted(slices.Values(files))) {
		if joinedLine.Match(read(name)) {
			all = append(all, fmt.Sprintf("%s has lines that end in a carriage return without a line feed, so several variables are read as one. "+
				"Save the file with LF or CRLF line endings.", name))
		}
	}
	return all
}

// read returns the content of a regular file, or nil.
func read(name string) []byte {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil
	}
	text, _ := textfile.Read(name)
	return text
}

// Warn prints the result of [Warnings].
func Warn(to io.Writer, files ...string) {
	for _, warning := range Warnings(files...) {
		display.Sayf(to, "Warning: %s", warning)
	}
}

// Explain adds the result of [Warnings] to an error that the files may have caused, such as that of a missing variable.
func Explain(err error, files ...string) error {
	for _, warning := range Warnings(files...) {
		err = fmt.Errorf("%w\n%s", err, warning)
	}
	return err
}
