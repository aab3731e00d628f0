package flush

import (
	"net"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"
)

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

func TestAFileWithAnOldModificationTimeCountsAsChanged(t *testing.T) {
	root, err := filepath.EvalSymlinks(t.TempDir())
	check(t, err)
	file := filepath.Join(root, "unpacked")
	check(t, os.WriteFile(file, nil, 0o600))
	check(t, os.Chtimes(file, time.Time{}, time.Unix(0, 0)))
	if got, err := changed(root, time.Now().Add(-time.Hour)); err != nil || !slices.Equal(got, []string{root, file}) {
		t.Errorf("since an hour ago: got %q and %v, want the directory and its file", got, err)
	}
	if got, err := changed(root, time.Now().Add(time.Hour)); err != nil || len(got) > 0 {
		t.Errorf("since a later time: got %q and %v, want nothing", got, err)
	}
}

func TestRemovedAndSpecialFilesDoNotFailAFlush(t *testing.T) {
	root := t.TempDir()
	t.Chdir(root)
	check(t, os.WriteFile("file", nil, 0o600))
	check(t, os.Symlink("nowhere", "link"))
	check(t, syscall.Mkfifo("fifo", 0o600))
	socket, err := (&net.ListenConfig{}).Listen(t.Context(), "unix", "socket")
	check(t, err)
	t.Cleanup(func() { _ = socket.Close() })
	check(t, Paths(root, []string{"file", "file/below", "removed/file", "link", "fifo", "socket", "."}))
}
