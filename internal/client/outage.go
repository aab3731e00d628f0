package client

import (
	"context"
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

// OutageOf returns the outage of an environment's context, or nil. The status of a deleted environment is not updated, so it has none.
func OutageOf(e *steading.Environment) *steading.ContextOutage {
	if e.Status.Context == nil || e.DeletionTimestamp != nil {
		return nil
	}
	return e.Status.Context.Outage
}

// Outage returns an error that describes the outage of an environment's context, or nil if there is no outage.
func Outage(e *steading.Environment) error {
	o := OutageOf(e)
	if o == nil {
		return nil
	}
	return fmt.Errorf("context %s has been unreachable since %s: %s", e.Status.Context.Name, display.Date(o.Since.Time), o.Message)
}

// RescueCommand returns the command that copies an environment from a backup to another context.
func RescueCommand(e *steading.Environment, backup string) string {
	return fmt.Sprintf("kubectl steading clone %s COPY --from %s --on CONTEXT", NameOf(e), backup)
}

// CheckCloneSource returns an error if a new backup of a clone's source would have to wait for the end of an outage. The error names the
// newest backup, which is never used implicitly, because it may not have the latest data.
func (c *Client) CheckCloneSource(ctx context.Context, source *steading.Environment) error {
	outage := Outage(source)
	if outage == nil {
		return nil
	}
	b, err := c.NewestBackup(ctx, source.Namespace, source.Name)
	if err != nil {
		return fmt.Errorf("%w. There is no earlier backup to copy, so try again when the context is reachable", outage)
	}
	return fmt.Errorf("%w. To copy %s instead: %s", outage, b, RescueCommand(source, b.Export))
}

// outage is like [Outage], but reads the environment again. It returns nil if that fails.
func (t *Target) outage(ctx context.Context) error {
	e, err := Get[steading.Environment](withoutCache(ctx), t.Client, RefOf(t.Env))
	if err != nil || e.UID != t.Env.UID {
		return nil //nolint:nilerr // The caller reports its own error.
	}
	return Outage(e)
}

// reconnectFor is how long a lost connection is retried while the platform reports no outage.
const reconnectFor = time.Minute

// A Reconnection decides how long a command retries a lost connection to a target. It retries throughout an outage of the target's context.
type Reconnection struct {
	Target *Target

	// deadline is zero until the first connection.
	deadline time.Time
	warned   bool
}

// Connected records that the connection has worked until now.
func (r *Reconnection) Connected() {
	r.deadline = time.Now().Add(reconnectFor)
	r.warned = false
}

// ShouldRetry reports whether to connect again after a failure. It prints a warning once for each outage.
func (r *Reconnection) ShouldRetry(ctx context.Context) bool {
	if r.deadline.IsZero() || ctx.Err() != nil {
		return false
	}
	outage := r.Target.outage(ctx)
	if outage == nil {
		return time.Now().Before(r.deadline)
	}
	if !r.warned {
		r.Target.Sayf("Warning: %v. Waiting to reconnect.", outage)
	}
	r.warned = true
	r.deadline = time.Now().Add(reconnectFor)
	return true
}
