package onejob

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/steading-dev/steading/test/fakes/forgejo/internal/wire"
)

// Specific errors that [Run] may return.
var (
	// ErrNoTask means that there was no task, and Wait was not set.
	ErrNoTask = errors.New("no task received")
	// ErrCrashed means that the payload requested a crash.
	ErrCrashed = errors.New("crashed")
)

// errStopped means that polling was stopped, which is not a failure.
var errStopped = errors.New("stopped")

// ExitCode returns the command's exit code for the result of [Run]. It is 0 if a task was run, regardless of its result, or if polling was
// stopped.
func ExitCode(err error) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, ErrNoTask):
		return 2
	default:
		return 1
	}
}

type runner struct {
	Options
	// key is the request key of the fetches. It stays the same until a fetch succeeds.
	key string
}

// Run runs one job. When ctx is done, the runner behaves as if it were killed, and sends no more requests.
func Run(ctx context.Context, o Options) error {
	o.setDefaults()
	labels, err := o.valid()
	if err != nil {
		return fmt.Errorf("invalid configuration: %w", err)
	}
	r := &runner{Options: o, key: string(uuid.NewUUID())}
	if _, err := call[wire.DeclareRequest, wire.DeclareResponse](ctx, r, "Declare", wire.DeclareRequest{Version: Version, Labels: labels}); err != nil {
		return fmt.Errorf("failed to declare: %w", err)
	}
	t, err := r.poll(ctx)
	switch {
	case errors.Is(err, errStopped):
		return nil
	case err != nil:
		return err
	default:
		return r.run(ctx, t)
	}
}

// poll fetches until it gets a task.
func (r *runner) poll(ctx context.Context) (*wire.Task, error) {
	for {
		t, err := r.fetch(ctx)
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err != nil:
			r.say("failed to fetch task: %v", err)
		default:
			r.key = string(uuid.NewUUID())
		}
		if t != nil {
			return t, nil
		}
		if !r.Wait {
			return nil, ErrNoTask
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-r.Stop:
			return nil, errStopped
		case <-r.Clock.After(r.FetchInterval):
		}
	}
}

func (r *runner) fetch(ctx context.Context) (*wire.Task, error) {
	ctx, cancel := context.WithTimeout(ctx, r.FetchTimeout)
	defer cancel()
	if r.Handle != "" {
		res, err := call[wire.FetchSingleTaskRequest, wire.FetchSingleTaskResponse](ctx, r, "FetchSingleTask", wire.FetchSingleTaskRequest{Handle: r.Handle})
		return res.Task, err
	}
	res, err := call[wire.FetchTaskRequest, wire.FetchTaskResponse](ctx, r, "FetchTask", wire.FetchTaskRequest{})
	return res.Task, err
}

func (r *runner) say(format string, args ...any) {
	_, _ = fmt.Fprintf(r.Log, format+"\n", args...) // A failure to log must not stop the runner.
}
