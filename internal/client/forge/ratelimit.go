package forge

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"time"
)

const (
	// maxLimitWait is how long one request waits for the end of a rate limit. GitHub's limit can last for an hour, during which a waiting
	// job would occupy a runner.
	maxLimitWait = 10 * time.Minute
	// defaultLimit applies if a refusal does not say when the limit ends. GitHub's documentation recommends this value.
	defaultLimit = time.Minute
	// longestLimit bounds the values of headers, so that they cannot overflow a duration.
	longestLimit = 24 * time.Hour
)

// rateLimit reports whether a response is a refusal because of a rate limit, and returns the limit's remaining duration. GitHub also uses
// the status 403 for a rate limit, so the headers distinguish a limit from a missing permission. A secondary limit may have neither
// header, and is then named only in the message.
func (r response) rateLimit(now time.Time) (time.Duration, bool) {
	retryAfter := r.header.Get("Retry-After")
	exhausted := r.limitHeader("Remaining") == "0"
	named := retryAfter != "" || exhausted || bytes.Contains(r.body, []byte("secondary rate limit"))
	if r.status != http.StatusTooManyRequests && (r.status != http.StatusForbidden || !named) {
		return 0, false
	}
	if date, err := http.ParseTime(r.header.Get("Date")); err == nil { // Use the forge's clock, because the runner's may differ.
		now = date
	}
	remaining := defaultLimit
	if seconds, err := strconv.ParseInt(retryAfter, 10, 32); err == nil {
		remaining = time.Duration(seconds) * time.Second
	} else if ends, err := http.ParseTime(retryAfter); err == nil {
		remaining = ends.Sub(now)
	} else if ends, err := strconv.ParseInt(r.limitHeader("Reset"), 10, 64); err == nil && exhausted {
		remaining = time.Unix(ends, 0).Sub(now)
	}
	return min(max(remaining, time.Second), longestLimit), true
}

// limitHeader returns a header of the rate limit. GitLab omits the prefix that the other forges use.
func (r response) limitHeader(name string) string {
	return cmp.Or(r.header.Get("X-Ratelimit-"+name), r.header.Get("Ratelimit-"+name))
}

// withinLimit calls send when no rate limit is in effect, and again after each refusal because of a limit. The forge has not processed a
// refused request, so repeating it is safe for every method.
func (p *PullRequest) withinLimit(ctx context.Context, send func() (response, error)) (response, error) {
	deadline := time.Now().Add(maxLimitWait)
	if earlier, ok := ctx.Deadline(); ok && earlier.Before(deadline) {
		deadline = earlier
	}
	for {
		if err := p.awaitLimit(ctx, deadline); err != nil {
			return response{}, err
		}
		r, err := send()
		remaining, limited := r.rateLimit(time.Now())
		if !limited {
			return r, err
		}
		p.session.extendLimit(time.Now().Add(remaining))
		if p.OnRateLimit != nil && time.Now().Add(remaining).Before(deadline) {
			p.OnRateLimit(remaining)
		}
	}
}

// awaitLimit waits until the rate limit ends. It returns an error immediately if the limit ends after the deadline.
func (p *PullRequest) awaitLimit(ctx context.Context, deadline time.Time) error {
	ends := p.session.limit()
	switch {
	case !ends.After(time.Now()):
		return nil
	case ends.After(deadline):
		return fmt.Errorf("the forge's rate limit for the job's token lasts until %s UTC: run the job again after that time", ends.UTC().Format(time.TimeOnly))
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(time.Until(ends)):
		return nil
	}
}
