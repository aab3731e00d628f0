package session

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"golang.org/x/crypto/ssh"
)

// ErrCut means that the stream ended before the command's exit code arrived.
var ErrCut = errors.New("the connection ended before the command did, so its input and output may be incomplete")

// A Command is a program to run, and its streams.
type Command struct {
	// Args begin with the program, which is looked for in the container's PATH.
	Args []string
	// Stdin may be nil.
	Stdin io.Reader
	// Stderr is unused with a terminal.
	Stdout, Stderr io.Writer
	// Terminal gives the command a terminal, unless it is nil. Its first call returns the size at once, and each later call waits for
	// a change. It returns nil when there are no more sizes.
	Terminal func() *Size
}

// Size of a terminal, in characters.
type Size struct{ Columns, Rows uint16 }

// A Client is connected to an agent.
type Client struct{ conn ssh.Conn }

// Dial greets the agent whose output is from and whose input is to. If it fails, no command has run.
func Dial(from io.Reader, to io.WriteCloser) (*Client, error) {
	conn, channels, requests, err := ssh.NewClientConn(connection{from, to}, "", &ssh.ClientConfig{
		HostKeyCallback: ssh.InsecureIgnoreHostKey(), //nolint:gosec // The stream comes from a verified API server.
	})
	if err != nil {
		return nil, fmt.Errorf("cannot greet the agent: %w", err)
	}
	return &Client{conn: ssh.NewClient(conn, channels, requests)}, nil
}

// Run runs one command and closes the connection. It returns the exit code once all output is written. After an error, or when ctx
// ends, the command gets a hang-up.
func (c *Client) Run(ctx context.Context, command Command) (int, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	defer c.conn.Close() //nolint:errcheck // The result is known by then.
	go c.beat(ctx)
	result := make(chan int, 1)
	go func() {
		if code, err := c.run(command, fail); err != nil {
			fail(err)
		} else {
			result <- code
		}
	}()
	select {
	case code := <-result:
		return code, context.Cause(ctx)
	case <-ctx.Done():
		return 0, context.Cause(ctx)
	}
}

// beat tells the agent that the caller is still there, also while nothing is typed or read.
func (c *Client) beat(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(heartbeat):
			_, _, _ = c.conn.SendRequest(keepAlive, false, nil) // The command's channel reports a lost connection.
		}
	}
}

func (c *Client) run(command Command, fail func(error)) (int, error) {
	channel, requests, err := c.open(command)
	if err != nil {
		return 0, err
	}
	if command.Stdin != nil {
		go send(channel, command.Stdin, fail)
	}
	if command.Terminal != nil {
		go resize(channel, command.Terminal)
		command.Stderr = io.Discard
	}
	written := make(chan struct{}, 2)
	receive := func(to io.Writer, from io.Reader) {
		if _, err := io.Copy(to, from); err != nil {
			fail(fmt.Errorf("cannot write the command's output: %w", err))
		}
		written <- struct{}{}
	}
	go receive(command.Stdout, channel)
	go receive(command.Stderr, channel.Stderr())
	code, err := exitCode(requests)
	<-written
	<-written
	return code, err
}

func (c *Client) open(command Command) (ssh.Channel, <-chan *ssh.Request, error) {
	o := opening{Args: strings.Join(command.Args, "\x00"), Input: command.Stdin != nil, Terminal: command.Terminal != nil}
	if o.Terminal {
		if size := command.Terminal(); size != nil {
			o.Columns, o.Rows = uint32(size.Columns), uint32(size.Rows)
		}
	}
	channel, requests, err := c.conn.OpenChannel(commandChannel, ssh.Marshal(o))
	if refused, ok := errors.AsType[*ssh.OpenChannelError](err); ok {
		return nil, nil, errors.New(refused.Message)
	}
	if err != nil {
		return nil, nil, ErrCut
	}
	return channel, requests, nil
}

// send passes the input on. It announces the end only after the last byte, so that the command cannot take a part for the whole.
func send(channel ssh.Channel, input io.Reader, fail func(error)) {
	for buffer := make([]byte, 32<<10); ; {
		n, err := input.Read(buffer)
		if _, err := channel.Write(buffer[:n]); err != nil {
			return // The command has ended, or the connection.
		}
		switch {
		case errors.Is(err, io.EOF):
			_ = channel.CloseWrite() // As above.
			return
		case err != nil:
			fail(fmt.Errorf("cannot read the command's input: %w", err))
			return
		}
	}
}

func resize(channel ssh.Channel, next func() *Size) {
	for size := next(); size != nil; size = next() {
		if _, err := channel.SendRequest(windowChange, false, ssh.Marshal(window{Columns: uint32(size.Columns), Rows: uint32(size.Rows)})); err != nil {
			return
		}
	}
}

// exitCode answers the agent's requests until the channel is closed.
func exitCode(requests <-chan *ssh.Request) (int, error) {
	code, err := 0, ErrCut
	for r := range requests {
		if e := (exit{}); r.Type == exitStatus && ssh.Unmarshal(r.Payload, &e) == nil {
			code, err = int(e.Code), nil
		}
		_ = r.Reply(false, nil) // Any answer shows that the caller is there.
	}
	return code, err
}
