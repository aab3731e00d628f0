package needs

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// LoopDevices ends the test unless it can attach loop devices.
func LoopDevices(t testing.TB) {
	t.Helper()
	Root(t, "attach a loop device")
	if _, err := os.Stat("/dev/loop-control"); err != nil {
		Missing(t, "this test needs loop devices")
	}
}

// Disk returns the mount point of a new file system, such as ext4 or xfs. size is an argument of truncate, such as 64M.
func Disk(t testing.TB, fileSystem, size string) string {
	t.Helper()
	LoopDevices(t)
	run := func(program string, args ...string) {
		t.Helper()
		out, err := exec.Command(program, args...).CombinedOutput() //nolint:gosec,noctx // It also runs in cleanups, after the test's context has ended.
		if err != nil {
			t.Fatalf("%s: %v: %s", program, err, out)
		}
	}
	mkfs, dir, image := Program(t, "mkfs."+fileSystem), t.TempDir(), filepath.Join(t.TempDir(), "disk")
	run("truncate", "--size="+size, image)
	run(mkfs, "-q", image)
	run("mount", "-o", "loop", image, dir)
	t.Cleanup(func() { run("umount", "--lazy", dir) })
	return dir
}
