//go:build linux

package session

import (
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
)

// Serve runs one command for the client at the other end of standard input and output. It takes the whole process: it handles
// signals, and waits for every child.
//
// SIGTERM means that the container stops, and that the command has been told too. Serve then returns soon after the command.
func Serve(ctx context.Context) error { return serve(ctx, heartbeat) }

func serve(ctx context.Context, beat time.Duration) error {
	// Handled and not ignored, which the command would inherit.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP, syscall.SIGINT, syscall.SIGPIPE)
	stopping, release := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer release()
	children := adoptOrphans()
	caller := listen(os.Stdin, beat)
	over := make(chan error, 1)
	go func() { over <- converse(stopping, caller, children) }()
	var err error
	select {
	case err = <-over:
	case <-children.overdue(stopping, lastWords):
	}
	_ = os.Stdout.Close() // The caller has all, or is gone.
	children.linger(stopping)
	return err
}

// A listener reads from the caller, and ends the stream when the caller has fallen silent.
type listener struct {
	from   io.Reader
	missed atomic.Int32
}

// listen counts ticks instead of time, so that a container that was frozen does not blame the caller.
func listen(from io.Reader, beat time.Duration) io.Reader {
	l := &listener{from: from}
	heard, hear := io.Pipe()
	go func() {
		_, err := io.Copy(hear, l)
		hear.CloseWithError(err)
	}()
	go func() {
		for l.missed.Add(1) <= missedBeats {
			time.Sleep(beat)
		}
		hear.CloseWithError(errors.New("the caller is silent"))
	}()
	return heard
}

func (l *listener) Read(p []byte) (int, error) {
	n, err := l.from.Read(p)
	l.missed.Store(0)
	return n, err
}

// converse serves the first command that the caller asks for.
func converse(stopping context.Context, caller io.Reader, children *children) error {
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		return err
	}
	signer, err := ssh.NewSignerFromKey(key)
	if err != nil {
		return err
	}
	config := &ssh.ServerConfig{NoClientAuth: true}
	config.AddHostKey(signer)
	_, channels, requests, err := ssh.NewServerConn(connection{caller, os.Stdout}, config)
	if err != nil {
		return fmt.Errorf("cannot greet the caller: %w. Only kubectl steading exec can use a session", err)
	}
	go ssh.DiscardRequests(requests)
	for asked := range channels {
		c, err := start(asked, children)
		if err != nil {
			_ = asked.Reject(ssh.ConnectionFailed, err.Error()) // The caller leaves next, if it has not.
			continue
		}
		go refuse(channels)
		channel, requests, err := asked.Accept()
		if err != nil {
			c.hangUp()
			return err
		}
		go c.receive(channel)
		go c.deliver(stopping, channel)
		c.attend(requests)
		break
	}
	return nil
}

func refuse(channels <-chan ssh.NewChannel) {
	for asked := range channels {
		_ = asked.Reject(ssh.ResourceShortage, "a session runs one command") // The first command's channel reports a lost connection.
	}
}
