package traceprint

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// Await watches a claim until its status reflects its last change and done returns true. It returns the last chain, and writes a progress
// line for each step to the given writer.
func Await(
	ctx context.Context, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer, done func(*trace.Chain) bool,
) (*trace.Chain, error) {
	return AwaitSince(ctx, time.Now(), c, claim, timeout, steps, done)
}

// AwaitSince is like [Await], but shows the time elapsed since the given start time, for a command that waits more than once.
func AwaitSince(
	ctx context.Context, began time.Time, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer, done func(*trace.Chain) bool,
) (*trace.Chain, error) {
	return await(ctx, began, c, claim, timeout, steps, func(now *trace.Chain) *trace.Chain { return now }, done)
}

// AwaitListening is like [AwaitSince], but treats an environment as ready once its containers listen. See [trace.Replacement.Anticipate].
func AwaitListening(
	ctx context.Context, began time.Time, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer,
	r *trace.Replacement, done func(*trace.Chain) bool,
) (*trace.Chain, error) {
	return await(ctx, began, c, claim, timeout, steps, r.Anticipate, done)
}

func await(
	ctx context.Context, began time.Time, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer,
	view func(*trace.Chain) *trace.Chain, done func(*trace.Chain) bool,
) (*trace.Chain, error) {
	ctx, cancel := client.WithTimeout(ctx, timeout)
	defer cancel()
	var (
		last  *trace.Chain
		lines progressLines
	)
	err := trace.Until(ctx, c, client.RefOf(claim), func(now *trace.Chain) bool {
		now = view(now)
		line := lines.next(now)
		if line != "" {
			s := terminal.NewScreen(steps)
			overflow := terminal.Cut
			if now.Unprocessed() { // The remedy is at the end of the line.
				overflow = terminal.Wrap
			}
			s.Block(overflow, terminal.Rows{{fmt.Sprintf("%5s", s.Age(began)), line}})
			_ = s.Flush() // Ignore the error: a failure to print must not fail the command.
		}
		last = now
		return !now.Behind && done(now)
	})
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = fmt.Errorf("%w after %s; the platform keeps trying. To see the cause: kubectl steading why %s", client.ErrTimeout, timeout, trace.Summarize(claim).Argument())
	}
	return last, err
}
