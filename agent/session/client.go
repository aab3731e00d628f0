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

// ErrConnectionLost means that the connection closed before the command's exit code arrived.
var ErrConnectionLost = errors.New("the connection closed before the command exited, so the command's input and output may be incomplete")

// A StartError is the agent's message about a command that it could not start.
type StartError string

func (e StartError) Error() string { return string(e) }

// Code returns the exit code that a shell or docker would report: 127 if the command is missing, and otherwise 126. It examines the message,
// because the agents of earlier releases send nothing else.
func (e StartError) Code() int {
	if strings.Contains(string(e), "executable file not found") || strings.Contains(string(e), "no such file or directory") {
		return 127
	}
	return 126
}

// A Command is a command line to run, and its streams.
type Command struct {
	// Args is the command line. The first element is looked up in the container's PATH.
	Args []string
	// Stdin may be nil.
	Stdin io.Reader
	// Stderr is unused with a terminal.
	Stdout, Stderr io.Writer
	// Terminal, if not nil, allocates a terminal for the command. The first call must return the current size immediately, and each later
	// call blocks until the size changes. It returns nil when there are no more changes.
	Terminal func() *Size
}

// Size of a terminal, in characters.
type Size struct{ Columns, Rows uint16 }

// A Client is connected to an agent.
type Client struct{ conn ssh.Conn }

// Connect performs the SSH handshake with an agent. The reader is the agent's output, and the writer is its input. If Connect fails, no
// command has run.
func Connect(from io.Reader, to io.WriteCloser) (*ssh.Client, error) {
	conn, channels, requests, err := ssh.NewClientConn(connection{from, to}, "", &ssh.ClientConfig{
		HostKeyCallback: ssh.InsecureIgnoreHostKey(), //nolint:gosec // The stream comes from a verified API server.
	})
	if err != nil {
		return nil, fmt.Errorf("the SSH handshake with the agent failed: %w", err)
	}
	return ssh.NewClient(conn, channels, requests), nil
}

// Dial is [Connect] for an agent that serves one command.
func Dial(from io.Reader, to io.WriteCloser) (*Client, error) {
	conn, err := Connect(from, to)
	if err != nil {
		return nil, err
	}
	return &Client{conn: conn}, nil
}

// Run runs the command with the package-level function [Run], and then closes the connection.
func (c *Client) Run(ctx context.Context, command Command) (int, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer c.conn.Close() //nolint:errcheck // The command's result is known before the connection closes.
	go sendKeepAlives(ctx, c.conn, heartbeat, false)
	return Run(ctx, c.conn, command)
}

// Run runs a command in the container's working directory, without a shell. It returns the exit code once all output is written. After an
// error, or when ctx is canceled, the command receives SIGHUP.
func Run(ctx context.Context, conn ssh.Conn, command Command) (int, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	result := make(chan int, 1)
	go func() {
		if code, err := run(ctx, conn, command, fail); err != nil {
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

// Project returns the directory that users work in: the cloned repository, or else the container's working directory, or else the home
// directory.
func Project(conn ssh.Conn) (string, error) {
	ok, folder, err := conn.SendRequest(projectFolder, true, nil)
	if err != nil || !ok {
		return "", errors.Join(errors.New("the agent did not report the project directory"), err)
	}
	return string(folder), nil
}

// sendKeepAlives sends keep-alive requests to the peer, even while no input or output is transferred.
func sendKeepAlives(ctx context.Context, conn ssh.Conn, every time.Duration, wantReply bool) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(every):
			_, _, _ = conn.SendRequest(keepAlive, wantReply, nil) // Ignore the error: the channels report a lost connection.
		}
	}
}

func run(ctx context.Context, conn ssh.Conn, command Command, fail func(error)) (int, error) {
	channel, requests, err := open(conn, command)
	if err != nil {
		return 0, err
	}
	context.AfterFunc(ctx, func() { _ = channel.Close() })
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

func open(conn ssh.Conn, command Command) (ssh.Channel, <-chan *ssh.Request, error) {
	o := openRequest{Args: strings.Join(command.Args, "\x00"), Input: command.Stdin != nil, Terminal: command.Terminal != nil}
	if o.Terminal {
		if size := command.Terminal(); size != nil {
			o.Columns, o.Rows = uint32(size.Columns), uint32(size.Rows)
		}
	}
	channel, requests, err := conn.OpenChannel(commandChannel, ssh.Marshal(o))
	if refused, ok := errors.AsType[*ssh.OpenChannelError](err); ok {
		return nil, nil, StartError(refused.Message)
	}
	if err != nil {
		return nil, nil, ErrConnectionLost
	}
	return channel, requests, nil
}

// send forwards the input. It signals EOF only after the last byte, so that the command cannot mistake truncated input for complete input.
func send(channel ssh.Channel, input io.Reader, fail func(error)) {
	for buffer := make([]byte, 32<<10); ; {
		n, err := input.Read(buffer)
		if _, err := channel.Write(buffer[:n]); err != nil {
			return // The command has exited, or the connection is closed.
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

// exitCode handles the agent's requests until the channel is closed, and returns the exit code that the agent sent.
func exitCode(requests <-chan *ssh.Request) (int, error) {
	code, err := 0, ErrConnectionLost
	for r := range requests {
		if e := (exit{}); r.Type == exitStatus && ssh.Unmarshal(r.Payload, &e) == nil {
			code, err = int(e.Code), nil
		}
		_ = r.Reply(false, nil) // Any reply shows that the client is alive.
	}
	return code, err
}

// OpenSubsystem starts a subsystem of an SSH server in a new channel.
func OpenSubsystem(conn ssh.Conn, name string) (ssh.Channel, error) {
	channel, requests, err := conn.OpenChannel("session", nil)
	if err != nil {
		return nil, err
	}
	go ssh.DiscardRequests(requests)
	accepted, err := channel.SendRequest("subsystem", true, ssh.Marshal(struct{ Name string }{name}))
	if !accepted {
		return nil, errors.Join(fmt.Errorf("the server has refused the subsystem %s", name), err, channel.Close())
	}
	return channel, nil
}
