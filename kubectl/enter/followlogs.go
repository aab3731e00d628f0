package enter

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"
)

const (
	// earlierLines of each service are shown when the logs begin.
	earlierLines = "20"
	lookEvery    = time.Second
	lookTimeout  = 15 * time.Second
)

// A followed container has one stream of its log at a time.
type followed struct {
	// ended is closed with the stream. At is when that was, and over whether the container had ended before it began.
	ended chan struct{}
	at    time.Time
	over  bool
	lines *stamped
}

// FollowLogs prints the logs of all services until ctx ends, each line after its service's name. It goes on with each new container,
// and after a lost connection with the first line that it has missed.
func (s *Stack) FollowLogs(ctx context.Context, out io.Writer) {
	var (
		mu      sync.Mutex
		streams sync.WaitGroup
		width   int
		known   map[string]*followed
	)
	defer streams.Wait()
	for _, name := range serviceNames(s.env) {
		width = max(width, len(name))
	}
	for ; ctx.Err() == nil; pause(ctx, lookEvery) {
		all, err := s.look(ctx)
		if err != nil {
			continue // The sync reports a lost connection.
		}
		next := map[string]*followed{}
		for _, c := range all {
			before := known[c.ContainerID]
			if next[c.ContainerID] = before; c.ContainerID == "" || before != nil && !before.wasCut(c) {
				continue
			}
			f := &followed{ended: make(chan struct{}), over: c.State.Running == nil}
			if before != nil {
				f.lines = before.lines
			} else {
				f.lines = &stamped{to: &prefixed{mu: &mu, to: out, prefix: fmt.Sprintf("%-*s | ", width, c.service)}, onlyLast: known == nil}
			}
			next[c.ContainerID] = f
			streams.Go(func() {
				defer close(f.ended)
				ctx, done := s.untilDropped(ctx)
				defer done()
				c.stream(ctx, f.lines)
				f.at = time.Now()
			})
		}
		known = next
	}
}

// look gives up on a connection that is dead.
func (s *Stack) look(ctx context.Context) ([]container, error) {
	ctx, done := s.untilDropped(ctx)
	defer done()
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	return s.containers(ctx)
}

// wasCut reports whether the stream has ended while the container goes on. A pod's status tells of an end a moment late.
func (f *followed) wasCut(c container) bool {
	select {
	case <-f.ended:
		return !f.over && c.State.Running != nil && time.Since(f.at) > 3*lookEvery
	default:
		return false
	}
}

// stream reports no failure, since the next look tries again.
func (c container) stream(ctx context.Context, lines *stamped) {
	client, err := c.pod.via.REST()
	if err != nil {
		return
	}
	request := client.Get().AbsPath(c.pod.path("log")).Param("container", c.Name).Param("follow", "true")
	for key, value := range lines.resume() {
		request.Param(key, value)
	}
	if log, err := request.Stream(ctx); err == nil {
		_, _ = io.Copy(lines, log)
		_ = lines.to.flush()
		_ = log.Close()
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}
