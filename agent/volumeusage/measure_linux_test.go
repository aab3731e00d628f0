package volumeusage

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/agent/mountpoint"
	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/test/harness/needs"
)

func TestStateOf(t *testing.T) {
	for name, tc := range map[string]struct {
		usage diskspace.Usage
		want  termination.VolumeState
	}{
		"AfterAFailedLogSegment": {diskspace.Usage{Bytes: 230 << 20, FreeBytes: 15 << 20}, termination.Full},
		"SmallAndEmpty":          {diskspace.Usage{Bytes: 50 << 20, FreeBytes: 49 << 20}, ""},
		"LargeDiskAt99Percent":   {diskspace.Usage{Bytes: 500 << 30, FreeBytes: 5 << 30}, ""},
		"NoInodes":               {diskspace.Usage{Bytes: 2 << 30, FreeBytes: 1 << 30, Inodes: 131072}, termination.OutOfInodes},
	} {
		if got := StateOf(tc.usage); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAnErrorOfExt4IsReportedAsReadOnly(t *testing.T) {
	dir := needs.Disk(t, "ext4", "16M")
	if err := unix.Mount("", dir, "", unix.MS_REMOUNT, "errors=remount-ro"); err != nil {
		t.Fatal(err)
	}
	if u := Measure([]string{dir})[dir]; u.Bytes == 0 || u.ReadOnly || !OnVolume(dir) {
		t.Fatalf("a healthy volume: got %+v", u)
	}
	mounts, err := procfs.GetMounts()
	if err != nil {
		t.Fatal(err)
	}
	device := filepath.Base(mountpoint.Containing(mounts, dir).Source)
	if err := os.WriteFile(filepath.Join("/sys/fs/ext4", device, "trigger_fs_error"), []byte("test"), 0o600); err != nil {
		t.Fatal(err)
	}
	if u := Measure([]string{dir})[dir]; !u.ReadOnly {
		t.Errorf("after an error: got %+v", u)
	}
}

func TestAReadOnlyMountOfAHealthyVolumeIsNoFault(t *testing.T) {
	dir := needs.Disk(t, "ext4", "16M")
	if err := unix.Mount("", dir, "", unix.MS_REMOUNT|unix.MS_BIND|unix.MS_RDONLY, ""); err != nil {
		t.Fatal(err)
	}
	if u := Measure([]string{dir})[dir]; u.Bytes == 0 || u.ReadOnly {
		t.Errorf("got %+v", u)
	}
}
