package workload

import (
	"context"
	"errors"
	"time"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent"
)

const (
	// defaultStopTimeout is Docker's default.
	defaultStopTimeout = 10 * time.Second
	// minGrace is the minimum time that the main process gets to exit, even if other processes have used up the timeout. The kubelet does
	// the same.
	minGrace = 2 * time.Second
	// stopWaitTimeout is how long a reconcile waits for a stop. The stop then continues in the background, because it may take longer than
	// a reconcile's timeout.
	stopWaitTimeout = 5 * time.Second
)

// errStopping means that a stop is still in progress in the background.
var errStopping = errors.New("the container's processes are terminating")

func (e *external) stopTimeout(w *v1alpha1.Workload) time.Duration {
	switch p := w.Spec.ForProvider; {
	case p.StopTimeoutSeconds > 0:
		return seconds(p.StopTimeoutSeconds)
	case e.config.StopTimeoutSeconds != nil:
		return seconds(*e.config.StopTimeoutSeconds)
	default:
		return defaultStopTimeout
	}
}

// stop stops the container, or joins the stop that an earlier reconcile began.
func (e *external) stop(ctx context.Context, w *v1alpha1.Workload) error {
	if e.have.State == engine.Incomplete || e.have.State == engine.Stopped {
		return nil
	}
	p := w.Spec.ForProvider
	s := stopping{Container: e.container(), timeout: e.stopTimeout(w), all: p.Environment != nil && e.have.State == engine.Running}
	// Run the agent as root only in a custom image. In the default image, root has no capabilities, so it cannot signal the user's
	// processes.
	if ownImage(p) {
		s.user = "0"
	}
	done := e.stops.DoChan(string(w.UID), func() (any, error) { return nil, s.run(context.WithoutCancel(ctx)) })
	select {
	case result := <-done:
		return result.Err
	case <-time.After(stopWaitTimeout):
		return errStopping
	}
}

// A stopping holds the parameters of one stop of a container.
type stopping struct {
	agent.Container
	timeout time.Duration
	// all is true if the agent terminates every other process before the main process gets its signal. user is the user that the agent runs
	// as.
	all  bool
	user string
}

func (s stopping) run(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, s.timeout+time.Minute)
	defer cancel()
	grace := s.timeout
	if on, ok := s.Engine.(engine.Restarter); ok && s.all && grace > 0 {
		// Disable restarts first, because the main process may exit when its children do.
		if err := on.SetRestart(ctx, s.ID, false); err == nil {
			grace = s.terminateAll(ctx)
		}
	}
	return s.Engine.Stop(ctx, s.ID, grace)
}

// terminateAll terminates the container's other processes through the agent, and returns the time that is left for the main process. Errors are
// ignored, because they must not block the stop.
func (s stopping) terminateAll(ctx context.Context) time.Duration {
	ctx, cancel := context.WithTimeout(ctx, s.timeout+stopWaitTimeout)
	defer cancel()
	end := time.Now().Add(s.timeout)
	if signalWorks, _ := s.Stop(ctx, s.user, s.timeout); !signalWorks {
		return 0
	}
	return max(time.Until(end), minGrace)
}
