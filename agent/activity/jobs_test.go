package activity

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
	"time"

	"github.com/steading-dev/steading/agent/userprocs"
)

const marked = "HOME=/\x00" + userprocs.Variable + "=1\x00"

func counters(written int) string {
	return fmt.Sprintf("rchar: 9\nwchar: %d\nsyscr: 0\nsyscw: 0\nread_bytes: 0\nwrite_bytes: 0\ncancelled_write_bytes: 0\n", written)
}

func TestJobCountsAsActivityWhileItWrites(t *testing.T) {
	sample := func(server, job int) Sample {
		return take(t, files{"2/io": counters(server), "5/stat": process(1, 0, 0), "5/environ": marked, "5/io": counters(job)}, Ports{})
	}
	for want, now := range map[Use]Sample{{}: sample(20, 10), {Jobs: true}: sample(10, 11)} {
		if got := now.UseSince(sample(10, 10), time.Minute, Check{}); got != want {
			t.Errorf("%+v is %+v, want %+v", now, got, want)
		}
	}
}

func TestDetachedTerminalCountsAsActivityWhileItPrints(t *testing.T) {
	sample := func(at int64) Sample {
		dir := t.TempDir()
		all := fstest.MapFS{
			"proc/1/stat": {Data: []byte(process(0, 0, 0))}, "proc/5/stat": {Data: []byte(process(1, firstPseudoTerminal<<8|3, 0))},
			"proc/net/tcp": {Data: []byte("header\n")}, "dev/pts/3": {},
		}
		if err := os.CopyFS(dir, all); err != nil {
			t.Fatal(err)
		}
		if err := os.Chtimes(filepath.Join(dir, "dev/pts/3"), time.Time{}, time.Unix(at, 0)); err != nil {
			t.Fatal(err)
		}
		s, err := Take(filepath.Join(dir, "proc"), 9, Ports{Health: 1})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	for want, now := range map[Use]Sample{{}: sample(100), {Sessions: true}: sample(108)} {
		if got := now.UseSince(sample(100), time.Minute, Check{}); got != want {
			t.Errorf("%+v is %+v, want %+v", now, got, want)
		}
	}
}

func TestJobsListsTheCommandsThatUsersStarted(t *testing.T) {
	root, proc := t.TempDir(), fstest.MapFS{}
	for pid, p := range []struct {
		parent             int
		variables, command string
	}{
		1: {0, "", "serve"}, 2: {1, marked, "-bash"}, 3: {2, marked, "make\x00test"}, 4: {3, marked, "cc"}, 5: {1, marked, "sh\x00job.sh"},
	} {
		for name, content := range (files{"stat": process(p.parent, 0, 0), "environ": p.variables, "cmdline": p.command}) {
			proc[fmt.Sprint(pid, "/", name)] = &fstest.MapFile{Data: []byte(content)}
		}
	}
	if err := os.CopyFS(root, proc); err != nil {
		t.Fatal(err)
	}
	if got, err := Jobs(root); err != nil || !slices.Equal(got, []string{"make test", "sh job.sh"}) {
		t.Errorf("got %q, %v", got, err)
	}
}
