package kubectl

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/chain"
)

// withTimeout takes zero for no limit.
func withTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout <= 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// maxAttempts, a second apart, outlast a restart of the API server.
const maxAttempts = 60

// follow is [chain.Follow], which it tries again after errors that may pass.
func follow(ctx context.Context, c *caller.Caller, ref caller.Ref, done func(*chain.Chain) bool) error {
	for attempt := 1; ; attempt++ {
		err := chain.Follow(ctx, c, ref, func(now *chain.Chain) bool {
			attempt = 0
			return done(now)
		})
		if err == nil || ctx.Err() != nil || attempt == maxAttempts || kerrors.IsNotFound(err) || kerrors.IsForbidden(err) || kerrors.IsUnauthorized(err) {
			return err
		}
		time.Sleep(time.Second)
	}
}

// await follows a claim until done is true of its last change, and returns its last chain. Each step gets a line on standard error.
func await(cmd *cobra.Command, c *caller.Caller, claim caller.Claim, timeout time.Duration, done func(*chain.Chain) bool) (*chain.Chain, error) {
	ctx, cancel := withTimeout(cmd.Context(), timeout)
	defer cancel()
	var last *chain.Chain
	began := time.Now()
	err := follow(ctx, c, caller.RefOf(claim), func(now *chain.Chain) bool {
		if last == nil || progress(now) != progress(last) {
			s := newScreen(cmd.ErrOrStderr())
			s.block(cut, rows{{fmt.Sprintf("%5s", s.age(began)), progress(now)}})
			_ = s.flush() // The command goes on without its progress.
		}
		last = now
		return !now.Behind && done(now)
	})
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		err = fmt.Errorf("timed out after %s; the platform keeps trying: kubectl steading why %s", timeout, argumentFor(chain.Summarize(claim)))
	}
	return last, err
}

func progress(c *chain.Chain) string {
	if c.Behind {
		return marks[chain.Waiting] + " Changed: the platform has yet to answer"
	}
	line := marks[c.State] + " " + c.Phase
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
