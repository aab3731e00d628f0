package filesync

import (
	"errors"
	"io"
	"sync/atomic"
	"time"
)

// ErrTimeout means that a connection is open, but has timed out without transferring data.
var ErrTimeout = errors.New("the environment does not respond")

// A response may be delayed by data that is still in network buffers. The buffers are assumed to hold at most maxBuffered bytes, and to
// drain at slowestLink bytes per second.
const maxBuffered, slowestLink = 8 << 20, 64 << 10

// A timedConn closes its connection when a read or write takes too long. The streams of an exec have no deadlines.
type timedConn struct {
	conn io.ReadWriteCloser
	// timeout is a time.Duration, or zero for no timeout. unanswered counts the bytes written since the last read.
	timeout, unanswered atomic.Int64
}

func (t *timedConn) Read(p []byte) (int, error) {
	defer t.unanswered.Store(0)
	return t.limit(t.conn.Read, p)
}

func (t *timedConn) Write(p []byte) (int, error) {
	t.unanswered.Add(int64(len(p)))
	return t.limit(t.conn.Write, p)
}

func (t *timedConn) limit(transfer func([]byte) (int, error), p []byte) (int, error) {
	timeout := time.Duration(t.timeout.Load())
	if timeout == 0 {
		return transfer(p)
	}
	draining := time.Duration(min(t.unanswered.Load(), maxBuffered)/slowestLink) * time.Second
	timer := time.AfterFunc(timeout+draining, func() { _ = t.conn.Close() })
	n, err := transfer(p)
	if !timer.Stop() {
		return n, ErrTimeout
	}
	return n, err
}
