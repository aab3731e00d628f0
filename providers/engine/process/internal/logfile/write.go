// Package logfile stores a workload's output byte for byte. The systemd journal is unsuitable for this, because it merges stdout and
// stderr, trims lines and drops bursts.
//
// A log is a directory of numbered files. Each line has the format "nanoseconds stream tag text". The stream is 1 for stdout or 2 for
// stderr. The tag is F if a newline followed the text, and otherwise P.
package logfile

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
)

// A Stream identifies stdout or stderr.
type Stream byte

// The two streams.
const (
	Stdout Stream = '1'
	Stderr Stream = '2'
)

const (
	fileSize = 16 << 20
	files    = 4
)

// A Writer appends to a log, and deletes its oldest files. It is safe for concurrent use.
type Writer struct {
	Dir string

	mu   sync.Mutex
	file *os.File
	size int64
}

// Append records output.
func (w *Writer) Append(stream Stream, at time.Time, output []byte) error {
	prefix := append(strconv.AppendInt(nil, at.UnixNano(), 10), ' ', byte(stream), ' ')
	var records []byte
	for line := range bytes.Lines(output) {
		text, full := bytes.CutSuffix(line, []byte("\n"))
		tag := byte('P')
		if full {
			tag = 'F'
		}
		records = append(append(records, prefix...), tag, ' ')
		records = append(append(records, text...), '\n')
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.file == nil {
		if err := w.open(); err != nil {
			return err
		}
	}
	n, err := w.file.Write(records)
	if w.size += int64(n); err != nil || w.size >= fileSize {
		_ = w.file.Close()
		w.file = nil
	}
	return err
}

func (w *Writer) open() (err error) {
	last := slices.Max(append(numbers(w.Dir), 0))
	w.size = 0
	if info, err := os.Stat(fileOf(w.Dir, last)); err == nil {
		w.size = info.Size()
	}
	if w.size >= fileSize {
		last, w.size = last+1, 0
		_ = os.Remove(fileOf(w.Dir, last-files)) // Ignore the error: a new log has no file that old.
	}
	if w.file, err = os.OpenFile(fileOf(w.Dir, last), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600); err != nil {
		return err
	}
	_, err = w.file.WriteString("\n") // Ends a line that a crash or a full disk has cut off.
	return err
}

func fileOf(dir string, number int) string { return filepath.Join(dir, strconv.Itoa(number)) }

// numbers returns the numbers of a log's files, oldest first.
func numbers(dir string) []int {
	entries, _ := os.ReadDir(dir) // A removed log is empty.
	var all []int
	for _, e := range entries {
		if n, err := strconv.Atoi(e.Name()); err == nil {
			all = append(all, n)
		}
	}
	slices.Sort(all)
	return all
}
