//go:build linux

package filesync

import (
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestSilentConnectionTimesOut(t *testing.T) {
	for name, other := range map[string]func(net.Conn){
		"that swallows requests": func(c net.Conn) { _, _ = io.Copy(io.Discard, c) },
		"that takes nothing":     func(net.Conn) {},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				near, far := net.Pipe()
				go other(far)
				c, began := NewClient(near), time.Now()
				defer c.Close() //nolint:errcheck // The connection has already failed by then.
				c.SetTimeout(15 * time.Second)
				if err := c.Check(); !errors.Is(err, ErrTimeout) || time.Since(began) != 15*time.Second {
					t.Errorf("after %s: %v", time.Since(began), err)
				}
			})
		})
	}
}

func TestWaitingForTheLockDoesNotTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		near, far := net.Pipe()
		s := &server{out: compressing(far), keepsAlive: true}
		go func() {
			stop := s.keepAlive()
			time.Sleep(time.Minute)
			stop()
			s.out.number(recordKnown)
			_ = s.out.flush()
		}()
		go io.Copy(io.Discard, far) //nolint:errcheck // The copy stops when the client is closed.
		c := NewClient(near)
		defer c.Close() //nolint:errcheck // Close cannot fail.
		c.Reads = 1
		c.SetTimeout(15 * time.Second)
		if err := c.Begin(); err != nil {
			t.Error(err)
		}
	})
}

func TestCheckReloadsAChangedRecord(t *testing.T) {
	volume := t.TempDir()
	near, far := net.Pipe()
	ended := make(chan error)
	go func() { ended <- Serve(volume, far, far) }()
	c := NewClient(near)
	check := func(reads int) {
		t.Helper()
		if err := c.Check(); err != nil || c.Reads != reads {
			t.Errorf("the record has arrived %d times, want %d: %v", c.Reads, reads, err)
		}
	}
	check(1)
	check(1)
	if err := os.WriteFile(filepath.Join(volume, ownFolder, "record"), []byte("restored"), 0o600); err != nil {
		t.Error(err)
	}
	check(2)
	if err := errors.Join(c.Close(), <-ended); err != nil {
		t.Error(err)
	}
}
