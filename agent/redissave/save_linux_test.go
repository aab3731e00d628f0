package redissave

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/internal/diskspace"
)

// A fakeRedis is a server with the default snapshots, which has unsaved changes.
type fakeRedis struct {
	password, savePoints string
	info                 string
	// backgroundSaves is the number of SAVE commands that are refused because of a background save.
	backgroundSaves int
	failsToSave     bool
}

func (f *fakeRedis) serve(t *testing.T) string {
	t.Helper()
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		c, err := l.Accept()
		for in := (&conn{in: bufio.NewReader(c)}); err == nil; {
			var command []string
			command, err = in.read()
			if err == nil {
				_, err = io.WriteString(c, f.reply(command)+"\r\n")
			}
		}
	}()
	return l.Addr().String()
}

func (f *fakeRedis) reply(command []string) string {
	bulk := func(text string) string { return fmt.Sprintf("$%d\r\n%s", len(text), text) }
	switch line := strings.Join(command, " "); {
	case line == "AUTH "+f.password:
		f.password = ""
		return "+OK"
	case f.password != "":
		return "-NOAUTH Authentication required."
	case line == "CONFIG GET dir":
		return "*2\r\n" + bulk("dir") + "\r\n" + bulk("/data")
	case line == "CONFIG GET save":
		return "*2\r\n" + bulk("save") + "\r\n" + bulk(f.savePoints)
	case line == "INFO persistence":
		return bulk("# Persistence\r\nrdb_changes_since_last_save:7\r\n" + f.info)
	case line == "SAVE" && f.backgroundSaves > 0:
		f.backgroundSaves--
		return "-ERR Background save already in progress"
	case line == "SAVE" && f.failsToSave:
		return "-ERR"
	case line == "SAVE":
		return "+OK"
	default:
		return "-ERR unknown command"
	}
}

func TestSaveReportsOnlyChangesThatAStopWouldLose(t *testing.T) {
	const points = "3600 1"
	full, roomy := diskspace.Usage{Bytes: 100 << 20}, diskspace.Usage{Bytes: 100 << 20, FreeBytes: 40 << 20}
	lost := Result{Unsaved: true, Dir: "/data", Volume: termination.Full}
	for name, tc := range map[string]struct {
		server    fakeRedis
		usage     diskspace.Usage
		ephemeral bool
		want      Result
	}{
		"Saves":                  {server: fakeRedis{savePoints: points}, usage: full},
		"FullVolume":             {server: fakeRedis{savePoints: points, failsToSave: true}, usage: full, want: lost},
		"NoRoomForASecondCopy":   {server: fakeRedis{savePoints: points, failsToSave: true}, usage: roomy, want: Result{Unsaved: true, Dir: "/data"}},
		"AfterABackgroundSave":   {server: fakeRedis{savePoints: points, failsToSave: true, backgroundSaves: 2}, usage: full, want: lost},
		"NoChanges":              {server: fakeRedis{savePoints: points, failsToSave: true, info: "rdb_changes_since_last_save:0"}, usage: full},
		"NoSnapshots":            {server: fakeRedis{failsToSave: true}, usage: full},
		"NoVolume":               {server: fakeRedis{savePoints: points, failsToSave: true}, usage: full, ephemeral: true},
		"AppendOnlyFile":         {server: fakeRedis{savePoints: points, failsToSave: true, info: "aof_enabled:1\r\naof_last_write_status:ok"}, usage: full},
		"FailedAppendOnlyFile":   {server: fakeRedis{info: "aof_enabled:1\r\naof_last_write_status:err"}, usage: full, want: lost},
		"KnownPassword":          {server: fakeRedis{savePoints: points, password: "right"}, usage: full},
		"UnknownPasswordAndRoom": {server: fakeRedis{savePoints: points, password: "other"}, usage: roomy},
		"UnknownPasswordAndFull": {server: fakeRedis{savePoints: points, password: "other"}, usage: full, want: lost},
	} {
		s := Server{
			Address: tc.server.serve(t), Dir: "/data", Passwords: []string{"wrong", "right"},
			OnVolume: func(string) bool { return !tc.ephemeral }, Measure: func(string) diskspace.Usage { return tc.usage },
		}
		if got, err := s.Save(t.Context()); got != tc.want || err != nil {
			t.Errorf("%s: got %+v, %v, want %+v", name, got, err, tc.want)
		}
	}
}

func TestPasswordsAreFoundInTheContainer(t *testing.T) {
	file := filepath.Join(t.TempDir(), "redis.conf")
	if err := os.WriteFile(file, []byte("# requirepass foobared\nrequirepass \"se cret\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		command   []string
		variables map[string]string
	}{
		{command: []string{"agent", "init", "10", "redis-server", "--requirepass", "se cret"}},
		{command: []string{"redis-server", file}},
		{command: []string{"sh", "-c", `exec redis-server --requirepass "${PW}"`}, variables: map[string]string{"PW": "se cret"}},
		{variables: map[string]string{"REDIS_ARGS": "--requirepass 'se cret'"}},
		{variables: map[string]string{"REDIS_PASSWORD": "se cret"}},
	} {
		got := passwords(tc.command, func(name string) string { return tc.variables[name] })
		if !slices.Contains(got, "se cret") || slices.Contains(got, "foobared") {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}
