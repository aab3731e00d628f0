package logstream

import (
	"bytes"
	"maps"
	"time"
)

// A Resumer takes a log whose lines begin with the kubelet's times, and passes the lines on without them. It records where the log has
// ended, so a further stream loses no line and repeats none.
type Resumer struct {
	To *LineWriter
	// Limits are the parameters that shorten the log until it has a first line, such as tailLines.
	Limits map[string]string
	// KeepTimes passes the times on too.
	KeepTimes bool

	// last is the time of the newest line, and count is how many lines had it. Repeats are those of them that this stream has yet to bring.
	last           time.Time
	count, repeats int
	// resuming is true until this stream has brought a new line.
	resuming bool
	// head is the beginning of a line, until its time is whole. Skip is true within a line that has been printed.
	head         []byte
	inText, skip bool
}

// Resume returns the parameters for the next stream. The API takes only whole seconds, so that stream begins with known lines.
func (s *Resumer) Resume() map[string]string {
	*s = Resumer{To: s.To, Limits: s.Limits, KeepTimes: s.KeepTimes, last: s.last, count: s.count, repeats: s.count, resuming: true}
	query := map[string]string{"timestamps": "true"}
	if !s.last.IsZero() {
		query["sinceTime"] = s.last.UTC().Format(time.RFC3339)
	} else {
		maps.Copy(query, s.Limits)
	}
	return query
}

func (s *Resumer) Write(text []byte) (int, error) {
	for part := range bytes.Lines(text) {
		ends := part[len(part)-1] == '\n'
		if !s.inText {
			s.head = append(s.head, part...)
			if !ends && !bytes.Contains(s.head, []byte(" ")) && len(s.head) <= len(time.RFC3339Nano) {
				continue
			}
			part = s.begin(s.head)
			s.head = nil
		}
		s.inText = !ends
		if s.skip {
			continue
		}
		if _, err := s.To.Write(part); err != nil {
			return 0, err
		}
	}
	return len(text), nil
}

// begin notes a line's time, and returns its text. A line without a time is the kubelet's own.
func (s *Resumer) begin(line []byte) []byte {
	word, text, _ := bytes.Cut(line, []byte(" "))
	at, err := time.Parse(time.RFC3339Nano, string(word))
	s.skip = err == nil && s.resuming && (at.Before(s.last) || at.Equal(s.last) && s.repeats > 0)
	switch {
	case err != nil:
		return line
	case s.skip && at.Equal(s.last):
		s.repeats--
	case s.skip:
	case at.Equal(s.last):
		s.count++
	case at.After(s.last):
		s.last = at
		s.count = 1
	}
	s.resuming = s.skip
	if s.KeepTimes {
		return line
	}
	return text
}
