package session

import (
	"context"
	"errors"
	"io"
	"strconv"
	"strings"
	"sync/atomic"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/background"
)

// CallTable sends a request to the table of an owner's commands in the container. The commands outlive the connection.
func CallTable(ctx context.Context, conn ssh.Conn, owner string, q background.Request) (background.Result, error) {
	start := q.Operation == background.Run
	channel, err := openChannel(ctx, conn, tableChannel, ssh.Marshal(tableRequest{Owner: owner, Start: start}))
	refused, wasRefused := errors.AsType[*ssh.OpenChannelError](err)
	switch {
	case wasRefused && !start: // No daemon is running, so the owner has no commands.
		return new(background.Table).Do(ctx, q)
	case wasRefused:
		return background.Result{}, errors.New(refused.Message)
	case err != nil:
		return background.Result{}, err
	}
	return background.Call(ctx, channel, q)
}

// BoundTable returns a table in this process, whose commands run on the connection. They get SIGHUP when the connection closes or ctx is done.
func BoundTable(ctx context.Context, conn ssh.Conn) *background.Table {
	return &background.Table{Start: func(s background.Script, output io.Writer) (background.Process, error) {
		p := &boundProcess{conn: conn}
		// Write the ID of the process group to standard error, which the launcher then redirects.
		args := []string{"sh", "-c", "echo $$ >&2; " + background.Launcher, "sh", s.Folder, s.Text}
		p.wait = func() (int, error) {
			return Run(ctx, conn, Command{Args: args, Stdin: strings.NewReader(s.Input), Stdout: output, Stderr: &p.group})
		}
		return p, nil
	}}
}

// A boundProcess is a command of a [BoundTable].
type boundProcess struct {
	conn  ssh.Conn
	group processGroup
	wait  func() (int, error)
}

func (p *boundProcess) Wait() (int, error) { return p.wait() }

// signalSession is a shell script that sends the signal $1 to each process group of the Unix session $2. It fails if there is none.
// BusyBox's kill accepts only the form without -s.
const signalSession = `signal=$1 session=$2 groups=
for file in /proc/[0-9]*/stat; do
	read -r stat <"$file" || continue
	set -- ${stat##*") "}
	[ "$4" = "$session" ] && [ "$1" != Z ] || continue
	case "$groups " in *" $3 "*) continue ;; esac
	groups="$groups $3"
	kill -s "$signal" -- "-$3" || kill "-$signal" "-$3"
done
[ -n "$groups" ]`

func (p *boundProcess) Signal(ctx context.Context, name string) (bool, error) {
	id := p.group.id.Load()
	if id == 0 {
		return false, nil
	}
	args := []string{"sh", "-c", signalSession, "sh", name, strconv.FormatInt(id, 10)}
	code, err := Run(ctx, p.conn, Command{Args: args, Stdout: io.Discard, Stderr: io.Discard})
	return code == 0, err
}

// A processGroup is a writer that parses the process group ID from the launcher's first line.
type processGroup struct{ id atomic.Int64 }

func (g *processGroup) Write(p []byte) (int, error) {
	if id, err := strconv.ParseInt(strings.TrimSpace(string(p)), 10, 32); err == nil && id > 1 {
		g.id.CompareAndSwap(0, id)
	}
	return len(p), nil
}
