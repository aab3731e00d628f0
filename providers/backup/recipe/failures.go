package recipe

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/internal/stderrcause"
)

// maxNamed is the number of failed statements that are named for each part of a dump. A mover's report has little room.
const maxNamed = 3

var (
	// statementError matches the line with which pg_restore, psql, mariadb or mysql reports a failed statement.
	statementError = regexp.MustCompile(`^(pg_restore: error: |(psql:\S+ )?ERROR:|ERROR \d+)`)
	// failedCommand matches the beginning of a statement that pg_restore quotes, up to the first place at which data could follow.
	failedCommand = regexp.MustCompile(`^Command was: ((?:CREATE|ALTER|REFRESH|COMMENT|GRANT|REVOKE|COPY) [^('$;]{1,80})`)
)

// failures collects the errors of a restore that continues after them. The old data is gone by then, so stopping would lose more.
type failures struct {
	parts []string
	first string
	// full is true if any statement has failed because the volume is full.
	full bool
}

// load runs a database client that continues after failed statements, and records those statements. part describes what the client
// loads. The error is the client's own, so it may be nil although statements have failed.
func (f *failures) load(ctx context.Context, t Target, part string, script io.Reader, command ...string) (failed bool, _ error) {
	var first stderrcause.Writer
	log := &statementLog{}
	t.stderr = io.MultiWriter(log, &first)
	err := t.run(ctx, script, nil, command...)
	if log.count == 0 {
		return false, err
	}
	f.full = f.full || log.full
	summary := fmt.Sprintf("in %s, %d statements failed", part, log.count)
	if len(log.commands) > 0 {
		summary += " (" + t.redact(strings.Join(log.commands, ", ")) + ")"
	}
	f.add(summary, t.redact(first.String()))
	return true, err
}

func (f *failures) add(summary, cause string) {
	f.parts = append(f.parts, summary)
	f.first = cmp.Or(f.first, cause)
}

func (f *failures) String() string {
	if len(f.parts) == 0 {
		return ""
	}
	return strings.Join(f.parts, "; ") + "; the first error was " + f.first
}

// err returns [ErrIncomplete] with the list of failures, or nil if there are none. If the volume is full, it returns errNoSpace instead.
func (f *failures) err() error {
	switch {
	case len(f.parts) == 0:
		return nil
	case f.full:
		return fmt.Errorf("%w: %s", errNoSpace, f)
	default:
		return fmt.Errorf("%w: %s", ErrIncomplete, f)
	}
}

// exited reports whether an error is a command's own failure, and not a damaged input or an interruption.
func exited(err error) bool {
	_, ok := errors.AsType[exitError](err)
	return ok
}

// A statementLog counts the failed statements in a client's stderr.
type statementLog struct {
	line     []byte
	count    int
	full     bool
	commands []string
}

func (l *statementLog) Write(b []byte) (int, error) {
	const longestLine = 200
	for part := range bytes.Lines(b) {
		l.line = append(l.line, part[:min(len(part), longestLine-len(l.line))]...)
		if bytes.HasSuffix(part, []byte("\n")) {
			l.endLine()
		}
	}
	return len(b), nil
}

func (l *statementLog) endLine() {
	if statementError.Match(l.line) {
		l.count++
		l.full = l.full || noSpace.Match(l.line)
	}
	if match := failedCommand.FindSubmatch(l.line); match != nil && len(l.commands) < maxNamed {
		l.commands = slices.Compact(append(l.commands, string(bytes.TrimSpace(match[1]))))
	}
	l.line = l.line[:0]
}
