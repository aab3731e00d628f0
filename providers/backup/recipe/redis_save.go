package recipe

import (
	"context"
	"errors"
	"strings"
	"time"
)

var errUnsaved = errors.New("the server cannot write its snapshot, probably because its volume is full, so its next restart would discard the keys")

// save makes a server that persists its data write a snapshot. By default, the next snapshot may be an hour away, so a power failure would
// undo a restore that is recorded as complete. A server that forbids the command keeps its own schedule, but a failed write
// is an error.
func (c *redisConn) save(ctx context.Context) error {
	if saves, err := c.saves(); !saves {
		return err
	}
	for {
		_, refusal := c.call("SAVE")
		if refusal == nil || unlessRefused(refusal) != nil {
			return refusal
		}
		// The server also refuses while it writes a snapshot in the background, which may have begun before the restore finished.
		info, err := c.call("INFO", "persistence")
		if err != nil {
			return unlessRefused(err)
		}
		if !strings.Contains(info, "\nrdb_bgsave_in_progress:1") {
			_, err = c.call("SAVE")
			if errors.Is(err, refusalError("ERR")) { // Only a failed write has a reply without a cause.
				return errUnsaved
			}
			return unlessRefused(err)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(100 * time.Millisecond):
		}
	}
}
