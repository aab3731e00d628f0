package service

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/steading-dev/steading/agent/imagevolumes"
	"github.com/steading-dev/steading/test/harness/needs"
)

func remountReadOnly(t *testing.T, dir string) {
	t.Helper()
	if err := syscall.Mount("", dir, "", syscall.MS_REMOUNT|syscall.MS_RDONLY, ""); err != nil {
		t.Fatal(err)
	}
}

func TestAServiceStartsOnAReadOnlyVolumeAndReportsItsOutdatedFiles(t *testing.T) {
	pod, image := Pod{Home: needs.Disk(t, "ext4", "16M"), Log: io.Discard}, t.TempDir()
	plan := Plan{Cloned: "first", Clone: "first", Follow: []imagevolumes.Folders{{Volume: pod.Home, Folder: ".", Path: image}}}
	if report, err := plan.Run(t.Context(), pod); err != nil || report.Outdated != "" {
		t.Fatalf("the first start: got %+v, %v", report, err)
	}
	remountReadOnly(t, pod.Home)
	if err := os.WriteFile(filepath.Join(image, "new"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	plan.Cloned = "second"
	plan.Clone = "second"
	if report, err := plan.Run(t.Context(), pod); err != nil || !strings.Contains(report.Outdated, image) {
		t.Errorf("got %+v, %v", report, err)
	}
}

func TestATaskCompletesAlthoughItsRecordCannotBeWritten(t *testing.T) {
	log := &strings.Builder{}
	task := Task{Folder: needs.Disk(t, "ext4", "16M"), Change: "first", Flush: func(time.Time) error { return nil }, Log: log}
	remountReadOnly(t, task.Folder)
	if code, err := task.Run(func() (int, error) { return 0, nil }); code != 0 || err != nil || !strings.Contains(log.String(), "runs again") {
		t.Errorf("got %d, %v, and the log %q", code, err, log)
	}
}
