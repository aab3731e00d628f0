// Package textfile turns the files that users write into UTF-8 for a parser. Files that Steading only delivers must not pass through it.
package textfile

import (
	"bytes"
	"errors"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

var replacement = []byte("\ufffd")

// Decode removes a byte order mark, and converts UTF-16, which Windows PowerShell writes. Content without a mark is returned unchanged,
// even if it is not valid UTF-8. Invalid UTF-16 is an error, so that no value changes silently.
func Decode(content []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	if err != nil || bytes.Count(text, replacement) > bytes.Count(content, replacement) {
		return nil, errors.New("the file is not valid UTF-16: save it as UTF-8")
	}
	return text, nil
}

// Read reads and decodes a file.
func Read(name string) ([]byte, error) {
	content, err := os.ReadFile(name) //nolint:gosec // The user's own file.
	if err != nil {
		return nil, err
	}
	return Decode(content)
}
