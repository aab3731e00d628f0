package show

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// WithTimeout takes zero for no limit.
func WithTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout <= 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// Await follows a claim until done is true of its last change, and returns its last chain. Each step gets a line on steps.
func Await(
	ctx context.Context, c *caller.Caller, claim caller.Claim, timeout time.Duration, steps io.Writer, done func(*chain.Chain) bool,
) (*chain.Chain, error) {
	return AwaitSince(ctx, time.Now(), c, claim, timeout, steps, done)
}

// AwaitSince is [Await] for a command that waits more than once, and shows one clock.
func AwaitSince(
	ctx context.Context, began time.Time, c *caller.Caller, claim caller.Claim, timeout time.Duration, steps io.Writer, done func(*chain.Chain) bool,
) (*chain.Chain, error) {
	ctx, cancel := WithTimeout(ctx, timeout)
	defer cancel()
	var last *chain.Chain
	err := chain.Until(ctx, c, caller.RefOf(claim), func(now *chain.Chain) bool {
		if last == nil || Progress(now) != Progress(last) {
			s := terminal.NewScreen(steps)
			s.Block(terminal.Cut, terminal.Rows{{fmt.Sprintf("%5s", s.Age(began)), Progress(now)}})
			_ = s.Flush() // The command goes on without its progress.
		}
		last = now
		return !now.Behind && done(now)
	})
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = fmt.Errorf("timed out after %s; the platform keeps trying: kubectl steading why %s", timeout, chain.Summarize(claim).Argument())
	}
	return last, err
}

// Progress is the line that says where a claim stands.
func Progress(c *chain.Chain) string {
	if c.Behind {
		return chain.Waiting.Mark() + " Changed: the platform has yet to answer"
	}
	line := c.State.Mark() + " " + c.Phase
	switch {
	case c.Cause == nil, c.Cause.Reason == "" && c.Message == "":
		return line
	case c.Cause.Reason == "" && c.Cause.State == chain.Waiting: // Between two steps, the message is a guess or an old note.
		return line
	case c.Phase == "Deleting": // The message is about what ran. What holds a deletion up has a phase of its own.
		return line
	case c.Phase == chain.Stopping && c.Cause.State != chain.Broken: // The message would repeat the phase.
		return line
	default:
		return line + ": " + c.Cause.Message
	}
}
