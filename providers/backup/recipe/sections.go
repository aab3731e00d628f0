package recipe

import (
	"archive/tar"
	"bufio"
	"errors"
	"fmt"
	"io"
	"path"
	"time"
)

// A dump that consists of several streams is a tar archive. Tar needs each size in advance, so each stream, called a section, is stored as
// a folder of numbered pieces. tar -xO SECTION joins the pieces.
const (
	pieceSize = 1 << 20
	// maxText bounds a section that is read into memory, such as a list of roles.
	maxText = 8 << 20
)

// writeSection adds the output of write to an archive as a section.
func writeSection(archive *tar.Writer, name string, write func(io.Writer) error) error {
	pieces := &pieceWriter{archive: archive, section: name}
	buffered := bufio.NewWriterSize(pieces, pieceSize)
	if err := write(buffered); err != nil {
		return err
	}
	if err := buffered.Flush(); err != nil || pieces.count > 0 {
		return err
	}
	_, err := pieces.Write(nil)
	return err
}

// writeText adds a section that [sections.text] can read.
func writeText(archive *tar.Writer, name, text string) error {
	if len(text) > maxText {
		return fmt.Errorf("%s has %d bytes, the limit is %d", name, len(text), maxText)
	}
	_, err := io.WriteString(&pieceWriter{archive: archive, section: name}, text)
	return err
}

type pieceWriter struct {
	archive *tar.Writer
	section string
	count   int
}

func (p *pieceWriter) Write(b []byte) (int, error) {
	member := &tar.Header{Name: pieceName(p.section, p.count), Size: int64(len(b)), Mode: 0o600, ModTime: time.Now().Truncate(time.Second)}
	if err := p.archive.WriteHeader(member); err != nil {
		return 0, err
	}
	p.count++
	return p.archive.Write(b)
}

func pieceName(section string, i int) string { return fmt.Sprintf("%s/%08d", section, i) }

// sections reads an archive's sections in the order in which they were written.
type sections struct {
	archive *tar.Reader
	member  string // The current piece, or "" at the end of the archive.
	section string
	count   int
}

func readSections(r io.Reader) *sections { return &sections{archive: tar.NewReader(r)} }

// open moves to the next section, and fails unless that section has this name. Read then returns its content.
func (s *sections) open(name string) error {
	var err error
	if s.section == "" {
		err = s.advance()
	} else {
		_, err = io.Copy(io.Discard, s)
	}
	if err == nil && s.member != pieceName(name, 0) {
		err = fmt.Errorf("the artifact is missing %s: another recipe may have written it", name)
	}
	s.section, s.count = name, 0
	return err
}

func (s *sections) Read(b []byte) (int, error) {
	for s.member == pieceName(s.section, s.count) {
		n, err := s.archive.Read(b)
		if err != io.EOF {
			return n, err
		}
		s.count++
		if err := s.advance(); err != nil || n > 0 {
			return n, err
		}
	}
	if path.Dir(s.member) == s.section {
		return 0, fmt.Errorf("the artifact is missing %s", pieceName(s.section, s.count))
	}
	return 0, io.EOF
}

func (s *sections) advance() error {
	member, err := s.archive.Next()
	if err == io.EOF { // A wrapped io.EOF is a broken connection.
		s.member = ""
		return nil
	}
	if err == nil {
		s.member = member.Name
	}
	return err
}

// text opens a small section and returns all of it.
func (s *sections) text(name string) (string, error) {
	if err := s.open(name); err != nil {
		return "", err
	}
	content, err := io.ReadAll(io.LimitReader(s, maxText+1))
	if len(content) > maxText {
		return "", errors.New(name + " is too large")
	}
	return string(content), err
}
