package service

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/moby/sys/atomicwriter"

	"github.com/steading-dev/steading/agent/flush"
	"github.com/steading-dev/steading/internal/diskspace"
)

// ChangeKey is the key of a service's Secret that holds the value of [ChangeVariable].
const ChangeKey = "change"

// Unkept is the value of [DataVariable] if the results of a one-off service may have been lost together with another service's pod.
const Unkept = "unkept"

const (
	rolledBackPrefix = "rolled-back:"
	// maxCompleted is how many completed changes the record retains, for rollbacks.
	maxCompleted = 16
)

// RolledBack returns the value of [ChangeVariable] in a rollback to a change.
func RolledBack(change string) string {
	return rolledBackPrefix + strings.TrimPrefix(change, rolledBackPrefix)
}

// A Task is the command of a one-off service. Once the command has completed, it runs again only if Change, Restart or Data requires it,
// or if a refresh has emptied Folder.
type Task struct {
	// Folder stores the record, which persists across pods.
	Folder string
	// Change, Restart and Data are the values of [ChangeVariable], [RestartVariable] and [DataVariable].
	Change, Restart, Data string
	// EarlierChange is the value of [EarlierChangeVariable].
	EarlierChange string
	// MayLast is true if the command may be a long-running server. A rollback starts such a command, unless it is recorded as completed.
	MayLast bool
	// Flush writes the files of a command that began at the given time to their disks. It is called before a completion is recorded.
	Flush func(began time.Time) error
	Log   io.Writer
}

// A taskRecord holds the state of a one-off service. It is stored in the file "record", next to the file "done", which holds the last
// completed change. Earlier agents stored only "done".
type taskRecord struct {
	Restart   string   `json:"restart,omitempty"`
	Data      []string `json:"data,omitempty"`
	Completed []string `json:"completed,omitempty"`
}

// Run calls run if the one-off service has to run, and returns its exit code.
func (t Task) Run(run func() (int, error)) (int, error) {
	change, rolledBack := strings.CutPrefix(t.Change, rolledBackPrefix)
	record, recorded := t.read()
	switch {
	case rolledBack && t.hasCompleted() && (!t.MayLast || slices.Contains(record.Completed, change)):
		_, _ = fmt.Fprintln(t.Log, "skipping this one-off service, because the change was rolled back")
		return 0, nil
	case t.isDue(change, record, recorded) && (t.EarlierChange == "" || t.isDue(t.EarlierChange, record, recorded)):
		began := time.Now()
		if code, err := run(); code != 0 || err != nil {
			return code, err
		}
		if err := t.Flush(began); err != nil {
			return 0, fmt.Errorf("the command has completed, but its files may be incomplete: %w", err)
		}
	default:
		_, _ = fmt.Fprintln(t.Log, "this one-off service has completed before, and runs again only when it is changed or restarted")
		if !recorded {
			_ = t.write(change, record) // On error, the next new volume does not trigger a run.
		}
		return 0, nil
	}
	switch err := t.write(change, record); {
	case diskspace.RejectsWrites(err): // A failure would repeat the command immediately, and keep its dependents from starting.
		_, _ = fmt.Fprintln(t.Log, "the command has completed, but runs again at the next start, because the home volume is full or read-only")
	case err != nil:
		return 0, fmt.Errorf("the command has completed, but its completion cannot be recorded on the home volume: %w", err)
	}
	return 0, nil
}

// hasCompleted reports whether the command has completed for any change.
func (t Task) hasCompleted() bool {
	_, err := os.Stat(filepath.Join(t.Folder, "done"))
	return err == nil
}

func (t Task) isDue(change string, record taskRecord, recorded bool) bool {
	done, _ := os.ReadFile(filepath.Join(t.Folder, "done")) // The file is missing before the first run.
	if !recorded && string(done) == withRestart(change, t.Restart) {
		return t.Data == Unkept
	}
	newData := recorded && slices.ContainsFunc(strings.Fields(t.Data), func(volume string) bool { return !slices.Contains(record.Data, volume) })
	// Ignore an empty t.Restart: a cloned environment has a copy of the record, but no restart value.
	return string(done) != change || t.Data == Unkept || newData || t.Restart != "" && t.Restart != record.Restart
}

// withRestart returns what the agent of chart 0.3.0 stored in the file "done" after a restart.
func withRestart(change, restart string) string {
	text, _ := json.Marshal([]string{change, restart}) //nolint:errchkjson // Strings always encode.
	return fmt.Sprintf("%.12x", sha256.Sum256(text))
}

func (t Task) read() (record taskRecord, found bool) {
	text, _ := os.ReadFile(filepath.Join(t.Folder, "record")) // The file is missing before the first run.
	err := json.Unmarshal(text, &record)
	return record, err == nil
}

func (t Task) write(change string, before taskRecord) error {
	completed := append(slices.DeleteFunc(before.Completed, func(c string) bool { return c == change }), change)
	text, err := json.Marshal(taskRecord{Restart: t.Restart, Data: strings.Fields(t.Data), Completed: completed[max(0, len(completed)-maxCompleted):]})
	return errors.Join(err, replace(filepath.Join(t.Folder, "record"), text), replace(filepath.Join(t.Folder, "done"), []byte(change)), flush.Files(t.Folder))
}

// replace writes a new file and renames it over the old one. It cannot write in place, because the old file may belong to the user of an
// earlier image.
func replace(file string, content []byte) error {
	return atomicwriter.WriteFile(file, content, 0o644) // A later image may have another user.
}
