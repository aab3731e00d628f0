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

// Await follows a claim until done is true of its last change, and returns its last chain. Each step gets a line on steps.
func Await(
	ctx context.Context, c *client.Client, claim client.Claim, timeout time.Duration, steps io.Writer, done func(*chain.Chain) bool,
) (*chain.Chain, error) {
	return AwaitSince(ctx, time.Now(), c, claim, timeout, steps, done)
}

// AwaitSince is [Await] for a command that waits more than once, and shows one clock.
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
