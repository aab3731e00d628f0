//go:build linux

package background

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// Revoke is the signal that makes the daemon terminate its commands and exit.
const Revoke = syscall.SIGUSR1

// Process names of the daemon. Package activity counts only busyName as use of the environment.
const busyName, idleName = "agent-commands", "agent-reaper"

const (
	// retention is how long the daemon keeps running after its last request and its last command.
	retention = time.Hour
	// abandonment is the time without a request after which running commands get SIGHUP. Otherwise, the server of a client that never
	// returns would keep the environment awake forever.
	abandonment = 24 * time.Hour
	// tick is the interval at which the daemon checks its state.
	tick = time.Second
)

// A daemon serves one [Table].
type daemon struct {
	table Table
	// requests is the number of requests in progress, and requested is set by each request.
	requests  atomic.Int32
	requested atomic.Bool
	name      string
}

// Serve serves a [Table] on the listening socket that [Dial] has passed as standard input. It takes over the whole process.
func Serve(ctx context.Context) error {
	l, err := net.FileListener(os.Stdin)
	if err != nil {
		return fmt.Errorf("standard input is not a listening socket; this command is for Steading's internal use: %w", err)
	}
	// SIGTERM means that the container is stopping, and that the commands have received the signal too.
	stopping, release := signal.NotifyContext(ctx, syscall.SIGTERM)
	defer release()
	revoked, forget := signal.NotifyContext(ctx, Revoke)
	defer forget()
	serving, hangUp := context.WithCancel(revoked)
	defer hangUp()
	d := &daemon{table: Table{Start: startChild}}
	go d.accept(serving, l, hangUp)
	d.supervise(serving, stopping)
	_ = l.Close() // Ignore the error: the process is about to exit.
	if revoked.Err() != nil {
		d.killAll(ctx)
	}
	return nil
}

func (d *daemon) accept(ctx context.Context, l net.Listener, hangUp func()) {
	for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
		d.requests.Add(1)
		d.requested.Store(true)
		go func() {
			defer d.requests.Add(-1)
			defer conn.Close() //nolint:errcheck // The client detects a broken connection itself.
			if checkPeer(conn) == nil && d.table.answer(ctx, conn) == HangUp {
				hangUp()
			}
		}()
	}
}

// supervise returns when the daemon should exit. It counts ticks instead of elapsed time, so that freezing the container does not cause a
// timeout.
func (d *daemon) supervise(serving, stopping context.Context) {
	stop := stopping.Done()
	for sinceRequest, sinceUse := time.Duration(0), time.Duration(0); ; {
		select {
		case <-serving.Done():
			return
		case <-stop:
			stop = nil
		case <-time.After(tick):
			sinceRequest += tick
			sinceUse += tick
		}
		busy := len(d.table.running()) > 0
		d.rename(busy)
		if d.requested.Swap(false) || d.requests.Load() > 0 {
			sinceRequest = 0
		}
		if busy || sinceRequest == 0 {
			sinceUse = 0
		}
		if sinceRequest >= abandonment {
			_, _ = d.table.Do(serving, Request{Operation: HangUp}) // Ignore the error: no client reads it.
			return
		}
		if sinceUse >= retention || stop == nil && !busy && d.requests.Load() == 0 {
			return
		}
	}
}

func (d *daemon) rename(busy bool) {
	name := idleName
	if busy {
		name = busyName
	}
	if name != d.name {
		d.name = name
		_ = os.WriteFile("/proc/self/comm", []byte(name), 0) // On error, a silent command does not keep the environment awake.
	}
}

func (d *daemon) killAll(ctx context.Context) {
	var killing sync.WaitGroup
	for _, c := range d.table.running() {
		killing.Go(func() { _ = c.kill(ctx) }) // Ignore the error: no client reads it.
	}
	killing.Wait()
}
