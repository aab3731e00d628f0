package activity

import (
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/steading-dev/steading/agent/session"
)

type files map[string]string

func process(parent, terminal, ticks int) string {
	return fmt.Sprintf("1 (a b) S %d 1 1 %d 0 0 0 0 0 0 %d", parent, terminal, ticks) + strings.Repeat(" 0", 38)
}

// sockets returns a socket table with listeners on ports 3000 and 9100, and one more socket with the given port and state.
func sockets(port, state int) string {
	line := "0: 0100007F:%04X 0100007F:9999 %02X 00000000:00000000 00:00000000 00000000 0 0 1\n"
	return "header\n" + fmt.Sprintf(strings.Repeat(line, 3), 3000, listening, 9100, listening, port, state)
}

func accepted(n int) string { return fmt.Sprintf("Tcp: PassiveOpens\nTcp: %d\n", n) }

// take samples an idle server with the given changes applied. The sampling process has PID 9.
func take(t *testing.T, changes files, ports Ports) Sample {
	t.Helper()
	all := files{"1/stat": process(0, 7, 100), "2/stat": process(1, 7, 0), "9/stat": process(0, 0, 0), "9/net/snmp": accepted(1), "net/tcp": sockets(1, listening)}
	maps.Copy(all, changes)
	proc, root := fstest.MapFS{}, t.TempDir()
	for name, content := range all {
		proc[name] = &fstest.MapFile{Data: []byte(content)}
	}
	if err := os.CopyFS(root, proc); err != nil {
		t.Fatal(err)
	}
	s, err := Take(root, 9, ports)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestSessionsAndConnectionsCountAsActivity(t *testing.T) {
	for name, tc := range map[string]struct {
		changes    files
		healthPort uint64
		used       bool
	}{
		"nothing":                    {},
		"kubectl exec":               {changes: files{"5/stat": process(0, 0, 0)}, used: true},
		"a terminal of tmux or sshd": {changes: files{"5/stat": process(2, 8, 0)}, used: true},
		"an open connection":         {changes: files{"net/tcp6": sockets(3000, established)}, used: true},
		"a request between samples":  {changes: files{"9/net/snmp": accepted(2)}, used: true},
		"a connection to a database": {changes: files{"net/tcp": sockets(40000, established)}},
		"work":                       {changes: files{"2/stat": process(1, 7, 121)}, used: true},
		"a server's timers":          {changes: files{"2/stat": process(1, 7, 120)}},
		"the agent's own work":       {changes: files{"9/stat": process(0, 0, 500)}},
		"a restart":                  {changes: files{"1/stat": process(0, 7, 1)}, used: true},
		"a health check":             {changes: files{"net/tcp": sockets(9100, established), "9/net/snmp": accepted(9)}, healthPort: 9100},
		"a request beside them":      {changes: files{"net/tcp": sockets(3000, timeWait)}, healthPort: 9100, used: true},
	} {
		ports := Ports{Health: tc.healthPort}
		if now := take(t, tc.changes, ports); (now.UseSince(take(t, nil, ports), time.Minute, Check{}) != Use{}) != tc.used {
			t.Errorf("%s: %+v, want used %t", name, now, tc.used)
		}
	}
}

func TestAnUnreadableProcIsNotIdle(t *testing.T) {
	if s, err := Take(t.TempDir(), 9, Ports{}); err == nil {
		t.Errorf("got %+v, want an error", s)
	}
}

func TestPlatformProcessesDoNotCountAsActivity(t *testing.T) {
	named := func(name string, parent, terminal, ticks int) string {
		return strings.Replace(process(parent, terminal, ticks), "a b", name, 1)
	}
	traces := func(peer string, n int) string {
		return strings.Repeat(fmt.Sprintf("0: 0200000A:0BB8 %s:9999 06 00000000:00000000 00:00000000 00000000 0 0 1\n", peer), n)
	}
	opens := func(dialed, accepted int) string {
		return fmt.Sprintf("Tcp: ActiveOpens PassiveOpens\nTcp: %d %d\n", dialed, accepted+1)
	}
	port, command, checks := Check{Period: 10 * time.Second}, Check{Period: 10 * time.Second, Command: true}, "header\n"+traces("0100000A", 6)
	for name, tc := range map[string]struct {
		changes files
		check   Check
		want    Use
	}{
		"an agent that only reaps": {changes: files{"5/stat": named(session.ReaperName, 0, 0, 0), "6/stat": process(5, 0, 0)}},
		"a session":                {changes: files{"5/stat": named("agent", 0, 0, 0), "5/cmdline": strings.Join(session.AgentCommand(), "\x00")}, want: Use{Sessions: true}},
		"an SSH connection":        {changes: files{"5/stat": named("agent", 0, 0, 0), "5/cmdline": strings.Join(session.SSHCommand(), "\x00")}, want: Use{Sessions: true}},
		"shared processes":         {changes: files{"1/stat": named("pause", 0, 0, 0), "2/stat": process(0, 7, 100)}},
		"checks of a port":         {changes: files{"net/tcp6": checks, "9/net/snmp": opens(0, 7)}, check: port},
		"a request beside them":    {changes: files{"net/tcp6": checks + traces("0900000A", 1), "9/net/snmp": opens(0, 7)}, check: port, want: Use{Connections: true}},
		"requests without a trace": {changes: files{"9/net/snmp": opens(0, 8)}, check: port, want: Use{Connections: true}},
		"a command that connects": {check: command, changes: files{
			"5/stat": named("agent", 0, 0, 0), "5/cmdline": agentPath + "\x00check\x00--", "6/stat": process(5, 0, 500),
			"net/tcp": sockets(3000, established), "9/net/snmp": opens(6, 6),
		}},
		"the agent's checks of a port": {check: port, changes: files{"net/tcp6": "header\n" + traces("0200000A", 6), "9/net/snmp": opens(6, 6)}},
		"a forwarded port while the probe rests": {check: command, want: Use{Connections: true}, changes: files{
			"5/stat": named("agent", 0, 0, 0), "5/cmdline": agentPath + "\x00probe\x00--", "net/tcp": sockets(3000, established),
		}},
		"a request beside it": {changes: files{"9/net/snmp": opens(6, 7)}, check: command, want: Use{Connections: true}},
	} {
		ports := Ports{}
		if tc.check == port {
			ports.Ready = 3000
		}
		now := take(t, tc.changes, ports)
		if got := now.UseSince(take(t, nil, ports), time.Minute, tc.check); got != tc.want {
			t.Errorf("%s: %+v is %+v, want %+v", name, now, got, tc.want)
		}
	}
}
