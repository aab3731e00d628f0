package clone

import (
	"fmt"
	"io"
	"strings"
	"time"
)

const (
	progressEvery = 2 * time.Second
	longestLine   = 4096
	keptLines     = 20
)

// progress converts the terminal output of git and servers to log lines, and redacts the password. It retains the last lines for error
// messages.
type progress struct {
	log      io.Writer
	password string
	line     []byte
	shown    time.Time
	last     []string
}

func (p *progress) Write(text []byte) (int, error) {
	for _, b := range text {
		if b != '\n' && b != '\r' {
			if len(p.line) < longestLine {
				p.line = append(p.line, b)
			}
			continue
		}
		line := strings.TrimSpace(redact(string(p.line), p.password))
		p.line = p.line[:0]
		counter := b == '\r' && strings.ContainsAny(line, "0123456789") && !strings.Contains(line, "ssh:")
		if line == "" || counter && time.Since(p.shown) < progressEvery {
			continue
		}
		p.shown = time.Now()
		_, _ = fmt.Fprintln(p.log, line)
		p.last = append(p.last[max(0, len(p.last)-keptLines):], line)
	}
	return len(text), nil
}

func redact(text, password string) string {
	if password == "" {
		return text
	}
	return strings.ReplaceAll(text, password, "***")
}

// failure returns an error that explains git's failure, built from the last lines of its output.
func (p *progress) failure(exit error) error {
	var said []string
	for _, line := range p.last {
		if own, ok := strings.CutPrefix(line, messagePrefix); ok {
			return advised("%s", own)
		}
		kind, rest, _ := strings.Cut(line, ": ")
		if kind = strings.ToLower(kind); kind == "fatal" || kind == "error" || kind == "batch response" {
			said = append(said, rest)
		}
	}
	if len(said) == 0 {
		said = append(said, p.last[max(0, len(p.last)-2):]...)
		said = append(said, exit.Error())
	}
	return fmt.Errorf("git failed: %.500s", strings.Join(said, "; "))
}
