package preview

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/steading-dev/steading/kubectl/client"
	"github.com/steading-dev/steading/kubectl/forge"
)

// askEvery is how soon a job notices that its build is no longer wanted.
const askEvery = 15 * time.Second

var errMoved = errors.New("the pull request has changed")

// A turn is a job's work for one state of the pull request.
//
// The newest state wins because each write stands between two questions to the forge. If the first finds a newer state, nothing is written.
// If only the second does, the write may have undone that of a faster job, so this job does the newer state's work too.
type turn struct {
	job   forge.Job
	state forge.State
	// mayHaveUndone is set if the pull request has changed during a write.
	mayHaveUndone bool
	// differences are known once the commit is fetched.
	differences differences

	mu sync.Mutex
	// newer is nil while the state holds.
	newer *forge.State
}

// successor returns the state that has ended the turn, if one has.
func (t *turn) successor() (forge.State, bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.newer == nil {
		return forge.State{}, false
	}
	return *t.newer, true
}

// check returns errMoved once the pull request has another commit, or was closed or reopened.
func (t *turn) check(ctx context.Context) error {
	now, err := t.job.State(ctx)
	if err != nil {
		return err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.newer == nil && now.Closed == t.state.Closed && (now.Closed || now.Head == t.state.Head) {
		return nil
	}
	t.newer = &now
	return errMoved
}

// write runs a change of the environment or the comment.
func (t *turn) write(ctx context.Context, change func() error) error {
	if err := t.check(ctx); err != nil {
		return err
	}
	failure := change()
	err := t.check(context.WithoutCancel(ctx)) // A write that was cut short may have arrived.
	if errors.Is(err, errMoved) {
		t.mayHaveUndone = true
	}
	return errors.Join(failure, err)
}

// untilMoved returns a context that ends with the turn, which frees the builder for the newer job.
func (t *turn) untilMoved(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		for client.Sleep(ctx, askEvery) {
			if errors.Is(t.check(ctx), errMoved) {
				cancel()
			}
		}
	}()
	return ctx, cancel
}
