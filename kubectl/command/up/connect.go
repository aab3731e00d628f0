package up

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/steading-dev/steading/agent/filesync"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/command/containercmd"
)

const (
	dialEvery = 200 * time.Millisecond
	// attempts is the maximum number of times that a command connects. Each attempt resumes where the previous one was interrupted.
	attempts = 3
	// afterFailure is how long to keep waiting for the sync pod, which receives the files, once a service has failed.
	afterFailure = 20 * time.Second
)

// errNoReceiver means that the sync pod, which receives the files, is not available. The environment's status shows why.
var errNoReceiver = errors.New("the environment cannot receive files")

// A connection gives a command access to an environment's services and its synced volume.
type connection struct {
	applyenv.Writer
	env *steading.Environment
	// stack is nil until the environment has been deployed. client is nil while the sync stream is closed.
	stack  *containercmd.Stack
	client *filesync.Client
	// hangUp closes the client's stream.
	hangUp context.CancelFunc
	// silence is how long a request may wait for a response. Zero means no limit.
	silence time.Duration
}

func (c *connection) close() {
	if c != nil && c.client != nil {
		_ = c.client.Close() // Ignore the error: each sync round has already committed or failed.
		c.hangUp()
		c.client = nil
	}
}

func (c *connection) syncCommand() string { return "kubectl steading sync " + client.NameOf(c.env) }

// logIn opens access to the environment's services. While the environment has no namespace, it returns an error for which [containercmd.IsMissing] is
// true.
func (c *connection) logIn(ctx context.Context) (err error) {
	if c.stack == nil {
		c.stack, err = containercmd.OpenStack(ctx, c.Caller, c.env, c.Err)
	}
	return err
}

// dial connects to the sync pod if that pod is currently running.
func (c *connection) dial(ctx context.Context) error {
	if c.client != nil {
		return nil
	}
	if !slices.ContainsFunc(c.env.Status.Services, func(s steading.ServiceStatus) bool { return s.State != steading.ServicePending }) {
		return errNoReceiver
	}
	err := c.logIn(ctx)
	if err == nil {
		err = c.open(ctx)
	}
	if containercmd.IsMissing(err) {
		return errNoReceiver
	}
	return err
}

// open opens the sync stream. The timeout applies only to finding the pod, since the stream lives as long as its context.
func (c *connection) open(ctx context.Context) error {
	searching, done := c.requestContext(ctx)
	defer done()
	lasting, hangUp := context.WithCancel(ctx)
	spare := context.AfterFunc(searching, hangUp)
	stream, err := c.stack.Sync(lasting)
	spare()
	if err != nil {
		hangUp()
		return cmp.Or(context.Cause(searching), err)
	}
	c.hangUp = hangUp
	c.client = filesync.NewClient(stream)
	c.client.SetTimeout(c.silence)
	return nil
}

// requestContext returns the context for one request, which times out after c.silence.
func (c *connection) requestContext(ctx context.Context) (context.Context, context.CancelFunc) {
	if c.silence == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeoutCause(ctx, c.silence, filesync.ErrTimeout)
}

// await connects as soon as the sync pod is running, and shows the environment's progress in the meantime.
func (c *connection) await(ctx context.Context) error {
	if err := c.dial(ctx); !errors.Is(err, errNoReceiver) {
		return err
	}
	var (
		latest  atomic.Pointer[trace.Chain]
		showing sync.WaitGroup
	)
	following, stop := context.WithCancelCause(ctx)
	defer showing.Wait() // Wait for the goroutine, because it writes to the caller's output stream.
	defer stop(nil)
	claim, soundAt := c.env, time.Now()
	showing.Go(func() {
		_, err := traceprint.Await(following, c.Caller, claim, c.Timeout, c.Err, func(now *trace.Chain) bool { latest.Store(now); return false })
		stop(err)
	})
	return client.AwaitEvery(ctx, dialEvery, 0, func(ctx context.Context) (bool, error) {
		now := latest.Load()
		if now != nil {
			c.env, _ = now.Claim.(*steading.Environment)
		}
		if now == nil || !now.Failed() {
			soundAt = time.Now()
		}
		err := c.dial(ctx)
		if !errors.Is(err, errNoReceiver) || now != nil && c.neverReceives(now) || time.Since(soundAt) > afterFailure {
			return true, err
		}
		return false, context.Cause(following)
	})
}

// neverReceives reports whether the sync pod will not start, so that waiting for it is pointless.
func (c *connection) neverReceives(now *trace.Chain) bool {
	return isRefused(c.env) || now.BundleRefused() || c.env.Spec.State != steading.StateRunning || c.env.Status.Rollback != nil && now.Failed()
}

// attempt waits for a connection, and runs a sync round. After a failure it reconnects and retries.
func (c *connection) attempt(ctx context.Context, round func() error) (err error) {
	for range attempts {
		if err := c.await(ctx); err != nil {
			return err
		}
		err = round()
		if err == nil || ctx.Err() != nil {
			break
		}
		c.close()
	}
	return err
}

// start starts the environment with its stored spec, if it is stopped or asleep.
func (c *connection) start(ctx context.Context) error {
	_, err := c.Caller.SetPower(ctx, c.env.DeepCopy(), client.PowerOptions{To: power.Change{State: steading.StateRunning}})
	return err
}

// reload reads the claim again.
func (c *connection) reload(ctx context.Context) error {
	ctx, done := c.requestContext(ctx)
	defer done()
	now, err := client.Get[steading.Environment](ctx, c.Caller, client.RefOf(c.env))
	if err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	c.env = now
	return nil
}

// annotate sets annotations of the claim, and removes those that are nil.
func (c *connection) annotate(ctx context.Context, annotations map[string]*string) error {
	ctx, done := c.requestContext(ctx)
	defer done()
	return c.Caller.Patch(ctx, client.RefOf(c.env), map[string]any{"metadata": map[string]any{"annotations": annotations}})
}
