package preview

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"time"

	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// rateLimited matches git's reports of the status 429. git offers neither the status nor the response's headers in any other way.
var rateLimited = regexp.MustCompile(`(returned error:|HTTP) 429\b`)

// fetchDelays holds the pauses between the attempts of a fetch that the forge's rate limit refuses.
var fetchDelays = []time.Duration{5 * time.Second, 15 * time.Second, time.Minute, 2 * time.Minute}

// retryIfRateLimited calls fetch until the forge's rate limit no longer refuses it, for a bounded time. It reports each pause in log.
func retryIfRateLimited(ctx context.Context, log io.Writer, fetch func() error) error {
	for attempt := 0; ; attempt++ {
		switch err := fetch(); {
		case err == nil, !rateLimited.MatchString(err.Error()):
			return err
		case attempt == len(fetchDelays):
			return fmt.Errorf("%w. The forge's rate limit has been reached: run the job again later", err)
		}
		terminal.Sayf(log, "The forge's rate limit has refused git fetch. Trying again in %s.", fetchDelays[attempt])
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(fetchDelays[attempt]):
		}
	}
}
