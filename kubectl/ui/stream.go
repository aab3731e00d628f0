package ui

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/client"
)

const (
	eventStream = "text/event-stream"
	// minInterval between two renderings gathers the changes of a burst.
	minInterval = 250 * time.Millisecond
	// hostedInterval takes its place where many people's pages are rendered.
	hostedInterval = time.Second
	// maxInterval between two renderings keeps ages current, and proxies from closing the stream.
	maxInterval = 10 * time.Second
)

// A reading is a claim's chain, or why it cannot be read. The zero value is still loading.
type reading struct {
	Chain *chain.Chain
	Err   error
	// Refusal says why the caller may not change an environment.
	Refusal error
	// Usage is nil for a kind that has none.
	Usage *usageView
	// Log is nil unless it is asked for.
	Log *logView
}

// stream sends the page now, and again whenever it differs, until the browser leaves.
func (s *server) stream(ctx context.Context, w http.ResponseWriter, req request) {
	w.Header().Set("Content-Type", eventStream)
	w.Header().Set("X-Accel-Buffering", "no") // For nginx.
	var read reading
	var readings <-chan reading
	if req.claim != nil {
		readings = s.follow(ctx, *req.claim)
		select {
		case read = <-readings:
		case <-ctx.Done():
		}
	}
	var (
		events  = events{to: w}
		used    *usageView
		usageAt time.Time
		log     *logView
		logs    <-chan *logView
	)
	pause := minInterval
	if s.frame.Hosted {
		pause = hostedInterval
	}
	if req.showsLog() {
		log, logs = followLog(ctx, req.logName(), func(ctx context.Context) *logView { return s.readLog(ctx, req, logTimeout) })
	}
	for ctx.Err() == nil {
		if time.Since(usageAt) >= usageInterval {
			used, usageAt = s.readUsage(ctx, req), time.Now()
		}
		read.Usage, read.Log = used, log
		now := s.store.snapshot()
		html, err := s.render(req, now, read)
		if err != nil || events.send(html) != nil {
			return
		}
		time.Sleep(pause)
		select {
		case <-now.outdated:
		case read = <-readings:
		case log = <-logs:
		case <-time.After(maxInterval):
		case <-ctx.Done():
		}
	}
}

// events sends a browser each page that differs from the last.
type events struct {
	to   http.ResponseWriter
	sent [sha256.Size]byte
}

func (e *events) send(html []byte) error {
	control, digest := http.NewResponseController(e.to), sha256.Sum256(html)
	_ = control.SetWriteDeadline(time.Now().Add(time.Minute)) // Not every connection has one.
	var err error
	if digest == e.sent {
		_, err = io.WriteString(e.to, ":\n\n")
	} else {
		err = writeEvent(e.to, html)
	}
	e.sent = digest
	return errors.Join(err, control.Flush())
}

// follow delivers a claim's latest chain. It goes on after an error, since both the claim and the API server may come back.
func (s *server) follow(ctx context.Context, ref client.Ref) <-chan reading {
	latest := make(chan reading, 1)
	replace := func(r reading) {
		select {
		case <-latest:
		default:
		}
		latest <- r
	}
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		var refusal error
		asked := int64(-1) // The generation: sharing and handing over change the spec.
		err := chain.Follow(ctx, s.caller, ref, func(c *chain.Chain) bool {
			if generation := c.Claim.GetGeneration(); generation != asked {
				refusal, asked = s.mayChange(ctx, c), generation
			}
			replace(reading{Chain: c, Refusal: refusal})
			return false
		})
		replace(reading{Err: err})
	}, retryInterval)
	return latest
}

// writeEvent sends a page as a JSON string, so that no line break in users' text ends the event.
func writeEvent(w io.Writer, html []byte) error {
	var line bytes.Buffer
	e := json.NewEncoder(&line)
	e.SetEscapeHTML(false)
	if err := e.Encode(string(html)); err != nil {
		return err
	}
	_, err := fmt.Fprintf(w, "data: %s\n", line.Bytes())
	return err
}
