// Package userprocs distinguishes processes started by users from the container's own processes, and records those that were killed by a stop.
package userprocs

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
	"unicode"
)

// Variable is the environment variable that is set for each command of a session, and is inherited by every process that the command leaves
// running.
const Variable = "STEADING_SESSION"

// Command is the agent subcommand that calls [Note].
const Command = "note-jobs"

// Limits of the note that [Note] writes: the number of listed jobs, the length of a line, and the total size.
const maxListed, longestLine, longestNote = 10, 120, 2 << 10

func notePath(home string) string { return filepath.Join(home, ".cache", "steading", "ended") }

// Note records the command lines of the jobs that are about to be killed, to be shown at the next login. If there are no jobs, an unread
// note is kept.
func Note(home string, commands []string, now time.Time) error {
	if len(commands) == 0 {
		return nil
	}
	lines := []string{"Stopping the environment at " + now.UTC().Format("2006-01-02 15:04 MST") + " terminated these processes:"}
	for _, command := range commands[:min(len(commands), maxListed)] {
		printable := strings.FieldsFunc(command, func(r rune) bool { return !unicode.IsPrint(r) })
		lines = append(lines, fmt.Sprintf("  %.*s", longestLine, strings.Join(printable, " ")))
	}
	if more := len(commands) - maxListed; more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more", more))
	}
	return errors.Join(os.MkdirAll(filepath.Dir(notePath(home)), 0o700), os.WriteFile(notePath(home), []byte(strings.Join(lines, "\n")+"\n"), 0o600))
}

// TakeNote returns and deletes the note, or returns "" if there is none.
func TakeNote(home string) string {
	note, err := os.ReadFile(notePath(home))
	if err != nil || os.Remove(notePath(home)) != nil {
		return ""
	}
	return string(note[:min(len(note), longestNote)])
}
