package recipe

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// beforeViews reads a mariadb-dump script up to its views. The script visits each database once for its tables, and then again for its
// views. The views therefore begin at the second occurrence of the first database's heading.
type beforeViews struct {
	script *bufio.Reader
	// preamble is the part of the script before the first database heading, which sets up the session. heading is that first heading.
	preamble, heading []byte
	pending           []byte
	midLine           bool
	err               error
}

func newBeforeViews(script io.Reader) *beforeViews {
	return &beforeViews{script: bufio.NewReaderSize(script, 256<<10)}
}

func (v *beforeViews) Read(b []byte) (int, error) {
	n := 0
	for n < len(b) {
		if len(v.pending) == 0 {
			if v.err != nil {
				return n, v.err
			}
			v.readLine()
		}
		copied := copy(b[n:], v.pending)
		n, v.pending = n+copied, v.pending[copied:]
	}
	return n, nil
}

func (v *beforeViews) readLine() {
	v.pending, v.err = v.script.ReadSlice('\n')
	isHeading := !v.midLine && v.err == nil && bytes.HasPrefix(v.pending, []byte("-- Current Database: `"))
	if v.midLine = errors.Is(v.err, bufio.ErrBufferFull); v.midLine {
		v.err = nil
	}
	switch {
	case isHeading && v.heading == nil:
		v.heading = bytes.Clone(v.pending)
	case isHeading && bytes.Equal(v.pending, v.heading):
		v.err = io.EOF
	case v.heading == nil && len(v.preamble) > maxText:
		v.err = errors.New("the SQL script was not written by mariadb-dump")
	case v.heading == nil:
		v.preamble = append(v.preamble, v.pending...)
	}
}

// views returns the rest of the script, preceded by the preamble, so that it can run in a new session.
func (v *beforeViews) views() io.Reader { return io.MultiReader(bytes.NewReader(v.preamble), v.script) }
