//go:build linux

package builder

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
)

func TestAJobAppliesItsFileModesAndResetsEarlierModes(t *testing.T) {
	p := newPod(t, "buildctl", `echo $(stat -c %a context/uploads context/locked context/locked/run)
		for a; do case $a in --metadata-file=*) echo '{"containerimage.digest": "sha256:a"}' >"${a#*=}";; esac; done`)
	for _, name := range []string{"uploads/a", "locked/run"} {
		put(t, filepath.Join(p.images(), "web", "data", "context", name), "")
	}
	run := func(modes map[string]fs.FileMode, want string) {
		t.Helper()
		conn, ended := connect(t, p, Run)
		printed := &strings.Builder{}
		result, err := RunJob(conn, Job{Modes: modes}, printed, nil)
		must(t, errors.Join(err, <-ended))
		if got := strings.TrimSpace(printed.String()); got != want || !result.ModesSet {
			t.Errorf("BuildKit sees the modes %s, want %s; the result is %+v", got, want, result)
		}
	}
	run(map[string]fs.FileMode{
		"context/uploads": fs.ModeDir | fs.ModeSticky | 0o777, "context/locked": fs.ModeDir | 0o550, "context/locked/run": fs.ModeSetuid | 0o700,
	}, "1777 750 4700")
	run(nil, "755 755 700")
}
