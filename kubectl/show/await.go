package show

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/steading-dev/steading/kubectl/chain"
	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Await watches a claim until its status reflects its last change and done returns true. It returns the last chain, and writes a progress
// line to steps for each step.
func Await(
	ctx context.Context, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer, done func(*chain.Chain) bool,
) (*chain.Chain, error) {
	return AwaitSince(ctx, time.Now(), c, claim, timeout, steps, done)
}

// AwaitSince is like [Await], but shows the time elapsed since began, for a command that waits more than once.
func AwaitSince(
	ctx context.Context, began time.Time, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer, done func(*chain.Chain) bool,
) (*chain.Chain, error) {
	ctx, cancel := client.WithTimeout(ctx, timeout)
	defer cancel()
	var (
		last  *chain.Chain
		lines progressLines
	)
	err := chain.Until(ctx, c, client.RefOf(claim), func(now *chain.Chain) bool {
		line := lines.next(now)
		if line != "" {
			s := terminal.NewScreen(steps)
			s.Block(terminal.Cut, terminal.Rows{{fmt.Sprintf("%5s", s.Age(began)), line}})
			_ = s.Flush() // A failure to print does not fail the command.
		}
		last = now
		return !now.Behind && done(now)
	})
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = fmt.Errorf("timed out after %s; the platform keeps trying: kubectl steading why %s", timeout, chain.Summarize(claim).Argument())
	}
	return last, err
}
