package webui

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

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

const (
	eventStream = "text/event-stream"
	// minInterval is the minimum time between two renderings, which batches a burst of changes.
	minInterval = 250 * time.Millisecond
	// hostedInterval replaces minInterval in the hosted web UI, which renders pages for many users.
	hostedInterval = time.Second
	// maxInterval is the maximum time between two renderings. It keeps the displayed ages current, and prevents proxies from closing the
	// stream.
	maxInterval = 10 * time.Second
	// aliveEvent replaces a page that has not changed. Unlike a comment it reaches page.js, which can so detect a silent loss of the connection.
	aliveEvent = "event: alive\ndata: 1\n\n"
)

// A claimResult is a claim's chain, or the error from reading it. The zero value means that the chain is still loading.
type claimResult struct {
	Chain *trace.Chain
	Err   error
	// Refusal is the reason why the caller may not change an environment, or nil.
	Refusal error
	// Restorable is true if the claim is a deleted environment that has a backup to clone.
	Restorable bool
	// Usage is nil for a kind that has no usage.
	Usage *usageView
	// Log is nil unless a log was requested.
	Log *logView
	// Deleted is set only for the list of environments.
	Deleted []deletedEnvironment
}

// stream sends the page as an event immediately, and again whenever it changes, until the browser disconnects.
func (s *server) stream(ctx context.Context, w http.ResponseWriter, req request) {
	w.Header().Set("Content-Type", eventStream)
	w.Header().Set("X-Accel-Buffering", "no") // Disable response buffering in nginx.
	var read claimResult
	var readings <-chan claimResult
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
		read.Deleted = s.listDeleted(ctx, req)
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

// events writes an event stream. It sends a page only if it differs from the previous one.
type events struct {
	to   http.ResponseWriter
	sent [sha256.Size]byte
}

func (e *events) send(html []byte) error {
	control, digest := http.NewResponseController(e.to), sha256.Sum256(html)
	_ = control.SetWriteDeadline(time.Now().Add(time.Minute)) // Not every connection supports deadlines.
	var err error
	if digest == e.sent {
		_, err = io.WriteString(e.to, aliveEvent)
	} else {
		err = writeEvent(e.to, html)
	}
	e.sent = digest
	return errors.Join(err, control.Flush())
}

// follow watches a claim, and delivers its latest chain on the returned channel. It retries after an error, since the claim may be
// recreated and the API server may recover.
func (s *server) follow(ctx context.Context, ref client.Ref) <-chan claimResult {
	latest := make(chan claimResult, 1)
	replace := func(r claimResult) {
		select {
		case <-latest:
		default:
		}
		latest <- r
	}
	go wait.UntilWithContext(ctx, func(ctx context.Context) {
		var refusal error
		asked := int64(-1) // The last generation checked. Sharing or a handover changes the generation.
		err := trace.Follow(ctx, s.caller, ref, func(c *trace.Chain) bool {
			if generation := c.Claim.GetGeneration(); generation != asked {
				refusal, asked = s.mayChange(ctx, c), generation
			}
			replace(claimResult{Chain: c, Refusal: refusal})
			return false
		})
		replace(claimResult{Err: err, Restorable: s.isRestorable(ctx, ref, err)})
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
