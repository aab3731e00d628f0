package mock

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
)

type line struct {
	at     time.Time
	text   string
	stderr bool
}

type logWriter struct {
	engine *Engine
	of     *workload
	stderr bool
}

func (l logWriter) Write(p []byte) (int, error) {
	l.engine.mu.Lock()
	defer l.engine.mu.Unlock()
	for text := range strings.Lines(string(p)) {
		l.of.log = append(l.of.log, line{time.Now(), text, l.stderr})
	}
	return len(p), nil
}

// Logs writes the simulated process's output.
func (e *Engine) Logs(ctx context.Context, id string, o engine.LogOptions, stdout, stderr io.Writer) error {
	to := map[bool]io.Writer{false: cmp.Or(stdout, io.Discard), true: cmp.Or(stderr, io.Discard)}
	for next := 0; ; time.Sleep(tick) {
		var seen workload
		if err := e.with(ctx, id, func(w *workload) error { seen = *w; return nil }); err != nil {
			return err
		}
		if o.Tail > 0 {
			next, o.Tail = max(0, len(seen.log)-o.Tail), 0
		}
		for _, l := range seen.log[next:] {
			if l.at.Before(o.Since) || (!o.Until.IsZero() && l.at.After(o.Until)) {
				continue
			}
			if _, err := io.WriteString(to[l.stderr], l.text); err != nil {
				return err
			}
		}
		if next = len(seen.log); !o.Follow || seen.State == engine.Stopped {
			return nil
		}
	}
}

// Attach forwards input to the simulated process, and follows its log.
func (e *Engine) Attach(ctx context.Context, id string, s engine.Streams) error {
	since := time.Now()
	err := e.with(ctx, id, func(w *workload) error {
		if w.State == engine.Stopped {
			return fmt.Errorf("workload %s is not running: %w", id, engine.ErrConflict)
		}
		if input := w.main.input; input != nil && s.Stdin != nil {
			go func() {
				_, err := io.Copy(input, s.Stdin)
				input.CloseWithError(err)
			}()
		}
		return nil
	})
	if err != nil {
		return err
	}
	return e.Logs(ctx, id, engine.LogOptions{Since: since, Follow: true}, s.Stdout, s.Stderr)
}
