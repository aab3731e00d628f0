//go:build linux

package session

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/background"
	"github.com/steading-dev/steading/test/harness/slow"
)

// runIn starts a script in an owner's table, and returns the daemon. The daemon is stopped when the test ends.
func runIn(t *testing.T, a *agent, conn ssh.Conn, owner, text string) *os.Process {
	t.Helper()
	s := background.Script{Text: "echo $PPID >daemon; " + text, Folder: a.dir}
	if r, err := CallTable(t.Context(), conn, owner, background.Request{Operation: background.Run, ID: "a", Script: s}); err != nil || r.ExitCode != nil {
		t.Fatalf("got %+v, %v", r, err)
	}
	return a.process(t, "daemon")
}

func TestAnotherConnectionReadsACommandAfterTheFirstIsKilled(t *testing.T) {
	first, conn := startSSHD(t, heartbeat)
	owner := rand.Text()
	daemon := runIn(t, first, conn, owner, "until [ -e go ]; do sleep 0.05; done; echo out; echo err >&2; exit 3")
	eventually(t, "the daemon counts as use", func() bool { return name(daemon) == "agent-commands" })
	must(t, first.Process.Kill())

	_, conn = startSSHD(t, heartbeat)
	if r, err := CallTable(t.Context(), conn, owner, background.Request{Operation: background.List}); err != nil || len(r.Running) != 1 || r.Running[0].ID != "a" {
		t.Errorf("the list is %+v, %v", r, err)
	}
	read := background.Request{Operation: background.Read, ID: "a", Wait: time.Minute}
	if _, err := CallTable(t.Context(), conn, "another"+owner, read); err == nil || !strings.Contains(err.Error(), "no command has this handle") {
		t.Errorf("another owner gets %v", err)
	}
	must(t, os.WriteFile(filepath.Join(first.dir, "go"), nil, 0o600))
	if r, err := CallTable(t.Context(), conn, owner, read); err != nil || r.Output != "out\nerr\n" || r.ExitCode == nil || *r.ExitCode != 3 {
		t.Errorf("got %+v, %v", r, err)
	}
	eventually(t, "the daemon no longer counts as use", func() bool { return name(daemon) == ReaperName })
}

func TestRevokingTheDaemonTerminatesItsCommands(t *testing.T) {
	a, conn := startSSHD(t, heartbeat)
	daemon := runIn(t, a, conn, rand.Text(), "trap '' HUP; echo $$ >pid; exec sleep 600")
	command := a.process(t, "pid")
	must(t, daemon.Signal(background.Revoke))
	eventually(t, "both have exited", func() bool { return name(command)+name(daemon) == "" })
}

func TestAHangUpReachesTheCommandsAndStopsTheDaemon(t *testing.T) {
	a, conn := startSSHD(t, heartbeat)
	owner := rand.Text()
	daemon := runIn(t, a, conn, owner, "trap 'echo gone >caller' HUP; sleep 600 & echo $! >pid; wait")
	a.process(t, "pid")
	_, err := CallTable(t.Context(), conn, owner, background.Request{Operation: background.HangUp})
	must(t, err)
	a.file(t, "caller")
	eventually(t, "the daemon has exited", func() bool { return name(daemon) == "" })
}

func TestABoundTableRunsCommandsOnTheConnection(t *testing.T) {
	a, conn := startSSHD(t, heartbeat)
	run := background.Request{Operation: background.Run, ID: "a", Script: background.Script{Text: "cat; echo $$ >pid; exec sleep 600", Folder: a.dir, Input: "in"}}
	table := BoundTable(t.Context(), conn)
	started, err := table.Do(t.Context(), run)
	must(t, err)
	a.process(t, "pid")
	r, err := table.Do(t.Context(), background.Request{Operation: background.Stop, ID: "a"})
	if err != nil || started.Output+r.Output != "in" || *r.ExitCode <= 128 {
		t.Errorf("got %+v, %v", r, err)
	}
}

func TestStopTerminatesOtherProcessGroupsOfACommand(t *testing.T) {
	for kind, trap := range map[string]string{"job exits": "", "job ignores SIGTERM": `trap "" TERM;`} {
		for _, table := range []string{"daemon", "bound"} {
			t.Run(kind+"/"+table, func(t *testing.T) {
				if trap != "" {
					slow.Test(t)
				}
				a, conn := startSSHD(t, heartbeat)
				owner, do := rand.Text(), BoundTable(t.Context(), conn).Do
				if table == "daemon" {
					do = func(ctx context.Context, q background.Request) (background.Result, error) {
						return CallTable(ctx, conn, owner, q)
					}
				}
				s := background.Script{Text: "echo $PPID >parent; timeout 600 sh -c '" + trap + " echo $$ >pid; exec sleep 600' >/dev/null 2>&1; :", Folder: a.dir}
				_, err := do(t.Context(), background.Request{Operation: background.Run, ID: "a", Script: s})
				must(t, err)
				a.process(t, "parent")
				job := a.process(t, "pid")
				_, err = do(t.Context(), background.Request{Operation: background.Stop, ID: "a"})
				must(t, err)
				eventually(t, "the job has exited", func() bool { return name(job) == "" })
			})
		}
	}
}
