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
	// defaultStopTimeout is docker's.
	defaultStopTimeout = 10 * time.Second
	// leastGrace is what the main process gets although others have used the time up, as with the kubelet.
	leastGrace = 2 * time.Second
	// stopPatience is how long a reconcile waits for a stop, which may take longer than a reconcile may.
	stopPatience = 5 * time.Second
)

// errStopping means that a stop goes on in the background.
var errStopping = errors.New("the container's processes are ending")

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
	if ownImage(p) { // The default image has no capabilities, so root could not signal its user's processes.
		s.user = "0"
	}
	done := e.stops.DoChan(string(w.UID), func() (any, error) { return nil, s.run(context.WithoutCancel(ctx)) })
	select {
	case result := <-done:
		return result.Err
	case <-time.After(stopPatience):
		return errStopping
	}
}

// A stopping is one stop of a container.
type stopping struct {
	agent.Container
	timeout time.Duration
	// all asks every process to end, as user, before the main process gets its signal.
	all  bool
	user string
}

func (s stopping) run(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, s.timeout+time.Minute)
	defer cancel()
	grace := s.timeout
	if on, ok := s.Engine.(engine.Restarter); ok && s.all && grace > 0 {
		// The main process may end with its children.
		if err := on.SetRestart(ctx, s.ID, false); err == nil {
			grace = s.askAll(ctx)
		}
	}
	return s.Engine.Stop(ctx, s.ID, grace)
}

// askAll returns the time that is left for the main process. Nothing that fails here may hold up the stop.
func (s stopping) askAll(ctx context.Context) time.Duration {
	ctx, cancel := context.WithTimeout(ctx, s.timeout+stopPatience)
	defer cancel()
	end := time.Now().Add(s.timeout)
	if signalWorks, _ := s.Stop(ctx, s.user, s.timeout); !signalWorks {
		return 0
	}
	return max(time.Until(end), leastGrace)
}
