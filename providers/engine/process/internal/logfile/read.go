package logfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"strconv"
	"time"
)

// A Record is a line of output, or a part of one.
type Record struct {
	At     time.Time
	Stream Stream
	Output []byte
}

// A Reader reads a log from its oldest line on, and remembers its position.
type Reader struct {
	Dir string

	file   int
	offset int64
}

// Tail advances the reader so that only the given number of lines remain to be read.
func (r *Reader) Tail(lines int) error {
	starts, inLine := []Reader{}, false
	err := r.Each(func(record Record) error {
		if !inLine {
			starts = append(starts, *r)
			starts = starts[max(0, len(starts)-lines):]
		}
		inLine = !bytes.HasSuffix(record.Output, []byte("\n"))
		return nil
	})
	if len(starts) > 0 {
		*r = starts[0]
	}
	return err
}

// Each visits the records that were appended since the last call.
func (r *Reader) Each(visit func(Record) error) error {
	for _, n := range numbers(r.Dir) {
		if n > r.file {
			r.file, r.offset = n, 0
		}
		if n == r.file {
			if err := r.readFile(visit); err != nil {
				return err
			}
		}
	}
	return nil
}

func (r *Reader) readFile(visit func(Record) error) error {
	f, err := os.Open(fileOf(r.Dir, r.file))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	if _, err := f.Seek(r.offset, io.SeekStart); err != nil {
		return err
	}
	for lines := bufio.NewReaderSize(f, 32<<10); ; {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		if record, ok := parse(line); ok {
			if err := visit(record); err != nil {
				return err
			}
		}
		r.offset += int64(len(line))
	}
}

func parse(line []byte) (Record, bool) {
	stamp, rest, _ := bytes.Cut(line, []byte(" "))
	nanoseconds, err := strconv.ParseInt(string(stamp), 10, 64)
	if err != nil || len(rest) < len("1 F \n") {
		return Record{}, false
	}
	output := rest[len("1 F "):]
	if rest[2] == 'P' {
		output = output[:len(output)-1]
	}
	return Record{At: time.Unix(0, nanoseconds), Stream: Stream(rest[0]), Output: output}, true
}
