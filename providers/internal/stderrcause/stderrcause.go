// Package stderrcause extracts the line of a process's stderr that explains why it failed.
package stderrcause

import (
	"cmp"
	"regexp"
	"strings"
)

const maxLine = 4 << 10

var (
	errorLine = regexp.MustCompile(`(?i)^(\S+: +)*(got )?(error|fatal)\b`)
	// quotedData matches the part of a PostgreSQL or MariaDB error message that quotes a value or a statement.
	quotedData = regexp.MustCompile(`(near|entry|value:?|for (type|enum) [^:]+:|range:) ['"].*`)
)

// A Writer retains one line of a process's stderr: the first that reports an error, or else the last. Databases quote rows and statements
// in the other lines, which must not reach a status or a log.
type Writer struct {
	line        []byte
	first, last string
}

func (w *Writer) Write(b []byte) (int, error) {
	for _, char := range b {
		if char == '\n' {
			w.endLine()
		} else if len(w.line) < maxLine {
			w.line = append(w.line, char)
		}
	}
	return len(b), nil
}

func (w *Writer) endLine() {
	w.last = cmp.Or(strings.TrimSpace(string(w.line)), w.last)
	w.line = w.line[:0]
	if w.first == "" && errorLine.MatchString(w.last) {
		w.first = w.last
	}
}

// String returns the line with any quoted data redacted. It is empty if the process printed nothing.
func (w *Writer) String() string {
	w.endLine()
	return quotedData.ReplaceAllString(cmp.Or(w.first, w.last), "$1 [redacted]")
}

// Last returns the last line, which may quote data.
func (w *Writer) Last() string {
	w.endLine()
	return w.last
}
