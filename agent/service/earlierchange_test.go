package service

import (
	"io"
	"testing"
	"time"
)

func TestATaskAcceptsTheChangeThatAnEarlierReleaseRecorded(t *testing.T) {
	task := Task{Folder: t.TempDir(), Flush: func(time.Time) error { return nil }, Log: io.Discard}
	for _, step := range []struct {
		change, earlier, restart string
		runs                     bool
	}{{"old", "", "", true}, {"new", "old", "", false}, {"new", "old", "1", true}, {"new", "old", "1", false}, {"next", "older", "1", true}} {
		task.Change, task.EarlierChange, task.Restart = step.change, step.earlier, step.restart
		ran := false
		_, err := task.Run(func() (int, error) {
			ran = true
			return 0, nil
		})
		if err != nil || ran != step.runs {
			t.Errorf("%+v: the command ran: %t, %v", step, ran, err)
		}
	}
}
