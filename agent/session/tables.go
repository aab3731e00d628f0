package session

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"sync/atomic"

	"golang.org/x/crypto/ssh"

	"github.com/steading-dev/steading/agent/background"
)

// ErrNoTables means that the agent is from a runtime chart before 0.7.0, and cannot keep commands. [BoundTable] works with such an agent.
var ErrNoTables = errors.New("the environment's agent cannot keep commands")

// CallTable sends a request to the table of an owner's commands in the container. The commands outlive the connection.
func CallTable(ctx context.Context, conn ssh.Conn, owner string, q background.Request) (background.Result, error) {
	start := q.Operation == background.Run
	channel, requests, err := openTable(ctx, conn, tableRequest{Owner: owner, Start: start})
	refused, wasRefused := errors.AsType[*ssh.OpenChannelError](err)
	switch {
	case wasRefused && refused.Reason == ssh.UnknownChannelType:
		return background.Result{}, ErrNoTables
	case wasRefused && !start: // No daemon is running, so the owner has no commands.
		return new(background.Table).Do(ctx, q)
	case wasRefused:
		return background.Result{}, errors.New(refused.Message)
	case err != nil:
		return background.Result{}, cmp.Or(ctx.Err(), errors.New("the connection to the environment was closed. Call again"))
	}
	go ssh.DiscardRequests(requests)
	return background.Call(ctx, channel, q)
}

// openTable opens a tableChannel. Unlike OpenChannel, it returns when ctx is done, even if the container is frozen.
func openTable(ctx context.Context, conn ssh.Conn, r tableRequest) (ssh.Channel, <-chan *ssh.Request, error) {
	type opened struct {
		channel  ssh.Channel
		requests <-chan *ssh.Request
		err      error
	}
	done := make(chan opened)
	go func() {
		var o opened
		o.channel, o.requests, o.err = conn.OpenChannel(tableChannel, ssh.Marshal(r))
		select {
		case done <- o:
		case <-ctx.Done():
			if o.err == nil {
				_ = o.channel.Close() // Ignore the error: nothing was sent.
			}
		}
	}()
	select {
	case o := <-done:
		return o.channel, o.requests, o.err
	case <-ctx.Done():
		return nil, nil, ctx.Err()
	}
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

func (p *boundProcess) Signal(ctx context.Context, name string) error {
	id := p.group.id.Load()
	if id == 0 {
		return nil
	}
	line := fmt.Sprintf("kill -s %s -- -%d || kill -%[1]s -%[2]d", name, id) // BusyBox's kill accepts only the form without -s.
	_, err := Run(ctx, p.conn, Command{Args: []string{"sh", "-c", line}, Stdout: io.Discard, Stderr: io.Discard})
	return err
}

// A processGroup is a writer that parses the process group ID from the launcher's first line.
type processGroup struct{ id atomic.Int64 }

func (g *processGroup) Write(p []byte) (int, error) {
	if id, err := strconv.ParseInt(strings.TrimSpace(string(p)), 10, 32); err == nil && id > 1 {
		g.id.CompareAndSwap(0, id)
	}
	return len(p), nil
}
