//go:build linux

package session

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/crypto/ssh"
)

const (
	// missedBeats is how many heartbeats of silence mean that the caller is gone.
	missedBeats = 6
	// lastWords is how long a caller may take to fetch the last output while the container stops.
	lastWords = 2 * time.Second
	// chunk is how much input passes from one goroutine to the next at once.
	chunk = 256 << 10
)

// Revoke is the signal that ends the connection, as if the caller had left.
const Revoke = syscall.SIGUSR1

var errRevoked = errors.New("the platform has ended all connections to this environment, because somebody has lost access to it: connect again")

// Serve runs one command for the client at the other end of standard input and output. It takes the whole process: it handles
// signals, and waits for every child.
//
// SIGTERM means that the container stops, and that the command has been told too. Serve then returns soon after the command.
func Serve(ctx context.Context) error { return serve(ctx, heartbeat, converse) }

// A conversation serves a caller until that leaves.
type conversation func(stopping context.Context, caller io.Reader, children *children) error

func serve(ctx context.Context, beat time.Duration, talk conversation) error {
	// Handled and not ignored, which the command would inherit.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP, syscall.SIGINT, syscall.SIGPIPE)
	stopping, release := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer release()
	children := adoptOrphans()
	revoked, forget := signal.NotifyContext(context.WithoutCancel(ctx), Revoke)
	defer forget()
	caller := listen(revoked, os.Stdin, beat)
	over := make(chan error, 1)
	go func() { over <- talk(stopping, caller, children) }()
	var err error
	select {
	case err = <-over:
	case <-children.overdue(stopping, lastWords):
	}
	_ = os.Stdout.Close() // The caller has all, or is gone.
	if revoked.Err() != nil {
		err = errRevoked
	}
	children.linger(stopping)
	return err
}

// A listener reads from the caller, and ends the stream when the caller has fallen silent.
type listener struct {
	from   io.Reader
	missed atomic.Int32
}

// listen counts ticks instead of time, so that a container that was frozen does not blame the caller.
func listen(revoked context.Context, from io.Reader, beat time.Duration) io.Reader {
	l := &listener{from: from}
	heard, hear := io.Pipe()
	context.AfterFunc(revoked, func() { hear.CloseWithError(errRevoked) })
	go func() {
		_, err := io.CopyBuffer(hear, l, make([]byte, chunk))
		hear.CloseWithError(err)
	}()
	go func() {
		for l.missed.Add(1) <= missedBeats {
			time.Sleep(beat)
		}
		hear.CloseWithError(errors.New("the caller is silent"))
	}()
	return bufio.NewReaderSize(heard, chunk)
}

func (l *listener) Read(p []byte) (int, error) {
	n, err := l.from.Read(p)
	l.missed.Store(0)
	return n, err
}

// greet answers the caller's handshake, with a host key that is never used again.
func greet(caller io.Reader) (ssh.Conn, <-chan ssh.NewChannel, <-chan *ssh.Request, error) {
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, nil, nil, err
	}
	signer, err := ssh.NewSignerFromKey(key)
	if err != nil {
		return nil, nil, nil, err
	}
	// OpenSSH's client sends endOfWrite only to a server whose version begins with its name.
	config := &ssh.ServerConfig{NoClientAuth: true, ServerVersion: "SSH-2.0-OpenSSH_compatible Steading"}
	config.AddHostKey(signer)
	conn, channels, requests, err := ssh.NewServerConn(connection{caller, os.Stdout}, config)
	if err != nil {
		return nil, nil, nil, fmt.Errorf("cannot greet the caller: %w. This command is for kubectl steading", err)
	}
	return conn, channels, requests, nil
}

// converse serves the first command that the caller asks for.
func converse(stopping context.Context, caller io.Reader, children *children) error {
	_, channels, requests, err := greet(caller)
	if err != nil {
		return err
	}
	go ssh.DiscardRequests(requests)
	for asked := range channels {
		c, err := startAsked(asked, "", children)
		if err != nil {
			_ = asked.Reject(ssh.ConnectionFailed, err.Error()) // The caller leaves next, if it has not.
			continue
		}
		go refuse(channels)
		return c.serve(stopping, asked)
	}
	return nil
}

func refuse(channels <-chan ssh.NewChannel) {
	for asked := range channels {
		_ = asked.Reject(ssh.ResourceShortage, "a session runs one command") // The first command's channel reports a lost connection.
	}
}
