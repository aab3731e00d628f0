package docker

import (
	"context"
	"time"

	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"
)

const (
	// oomWindow is how long before a container's exit an oom event counts as the cause. An earlier event means that the kernel killed
	// only a child process.
	oomWindow = 5 * time.Second
	// oomTimeout limits the query. The daemon ends the stream only when its clock has passed the container's start time.
	oomTimeout = 5 * time.Second
)

// lastRunRanOutOfMemory reports whether a container was restarted because it ran out of memory. It searches the daemon's recent events,
// because Docker 26 clears State.OOMKilled at the restart, which can follow the kill within 100 milliseconds. It returns false if the
// events cannot be read.
func (e *Engine) lastRunRanOutOfMemory(ctx context.Context, c container.InspectResponse) bool {
	exited, err := time.Parse(time.RFC3339Nano, c.State.FinishedAt)
	if err != nil || exited.IsZero() {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, oomTimeout)
	defer cancel()
	stream := e.api.Events(ctx, moby.EventsListOptions{
		Since: timestamp(exited.Add(-oomWindow)), Until: c.State.StartedAt, Filters: moby.Filters{}.Add("container", c.ID).Add("event", "oom"),
	})
	select {
	case <-stream.Messages:
		return true
	case <-stream.Err: //nolint:errcheck // The stream ends with io.EOF, and any other error only costs a detail of a message.
		return false
	}
}
