package recipe

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"
)

const databaseHeading = "-- Current Database: "

// A sqlScript splits the output of mariadb-dump or mysqldump by database. Each database is loaded in its own session. If a database cannot
// be created, its statements then cannot drop the tables of the previous database.
type sqlScript struct {
	lines *bufio.Reader
	// preamble is the part of the script before the first database, which sets up the session.
	preamble []byte
	// heading is the line that begins the next database, once Read has reached it.
	heading string
	pending []byte
	midLine bool
	err     error
}

func openScript(r io.Reader) (*sqlScript, error) {
	s := &sqlScript{lines: bufio.NewReaderSize(r, 256<<10)}
	preamble, err := io.ReadAll(io.LimitReader(s, maxText+1))
	if len(preamble) > maxText {
		return nil, errors.New("the SQL script was not written by mariadb-dump")
	}
	s.preamble = preamble
	return s, err
}

// eachDatabase calls load with the statements of each database. The script visits all databases for their tables, and then again for their
// views. The first call therefore loads the tables, and the second call loads the views.
func (s *sqlScript) eachDatabase(load func(name string, statements io.Reader) error) error {
	for first := s.heading; s.heading != ""; {
		heading := s.heading
		s.heading = ""
		name := strings.TrimSpace(strings.TrimPrefix(heading, databaseHeading))
		if err := load(name, io.MultiReader(bytes.NewReader(s.preamble), strings.NewReader(heading), s)); err != nil {
			return err
		}
		if _, err := io.Copy(io.Discard, s); err != nil || s.heading == first {
			return err
		}
	}
	return nil
}

// Read reads up to the next database's heading.
func (s *sqlScript) Read(b []byte) (int, error) {
	n := 0
	for n < len(b) {
		switch {
		case len(s.pending) > 0:
			copied := copy(b[n:], s.pending)
			n, s.pending = n+copied, s.pending[copied:]
		case s.heading != "":
			return n, io.EOF
		case s.err != nil:
			return n, s.err
		default:
			s.readLine()
		}
	}
	return n, nil
}

func (s *sqlScript) readLine() {
	s.pending, s.err = s.lines.ReadSlice('\n')
	if !s.midLine && s.err == nil && bytes.HasPrefix(s.pending, []byte(databaseHeading+"`")) {
		s.heading, s.pending = string(s.pending), nil
	}
	s.midLine = errors.Is(s.err, bufio.ErrBufferFull)
	if s.midLine {
		s.err = nil
	}
}
