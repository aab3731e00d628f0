package forge

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// A limitedTransport refuses all requests until a given time. It needs no network, so that the tests can use a fake clock.
type limitedTransport struct {
	until    time.Time
	status   int
	header   http.Header
	body     string
	requests int
}

func (l *limitedTransport) RoundTrip(*http.Request) (*http.Response, error) {
	l.requests++
	if time.Now().Before(l.until) {
		return &http.Response{StatusCode: l.status, Header: l.header, Body: io.NopCloser(strings.NewReader(l.body))}, nil
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(`{"id": 41}`))}, nil
}

// limited returns a pull request whose forge refuses requests for a period. headers holds alternating names and values.
func limited(t *testing.T, period time.Duration, status int, headers ...string) (*PullRequest, *limitedTransport) {
	t.Helper()
	transport := &limitedTransport{until: time.Now().Add(period), status: status, header: http.Header{}}
	for i := 0; i < len(headers); i += 2 {
		transport.header.Set(headers[i], headers[i+1])
	}
	job, err := FindJob("http://localhost/acme/shop/pull/7", variables("GITHUB_TOKEN=t"))
	must(t, err)
	job.Client = &http.Client{Transport: transport}
	return job.PullRequest, transport
}

// GitHub's rate-limits-for-the-rest-api.md describes this response.
func TestASecondaryLimitWithoutHeadersLastsAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, transport := limited(t, time.Second, http.StatusForbidden)
		transport.body = `{"message": "You have exceeded a secondary rate limit. Please wait a few minutes before you try again."}`
		began := time.Now()
		_, err := p.send(t.Context(), http.MethodGet, "/user", nil, nil)
		if err != nil || time.Since(began) != time.Minute {
			t.Errorf("got the error %v after %s", err, time.Since(began))
		}
	})
}

func TestARequestWaitsForTheEndOfARateLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// The forge's clock is ahead of the runner's.
		forgeTime := time.Now().Add(24 * time.Hour)
		date, ends := forgeTime.UTC().Format(http.TimeFormat), forgeTime.Add(90*time.Second)
		for name, tc := range map[string]struct {
			status  int
			headers []string
			want    time.Duration
		}{
			"seconds":                  {http.StatusTooManyRequests, []string{"Retry-After", "5"}, 5 * time.Second},
			"a date":                   {http.StatusTooManyRequests, []string{"Date", date, "Retry-After", ends.UTC().Format(http.TimeFormat)}, 90 * time.Second},
			"no header":                {http.StatusTooManyRequests, nil, time.Minute},
			"GitHub's primary limit":   {http.StatusForbidden, []string{"Date", date, "X-RateLimit-Remaining", "0", "X-RateLimit-Reset", strconv.FormatInt(ends.Unix(), 10)}, 90 * time.Second},
			"GitHub's secondary limit": {http.StatusForbidden, []string{"Retry-After", "7", "X-RateLimit-Remaining", "900", "X-RateLimit-Reset", strconv.FormatInt(ends.Unix(), 10)}, 7 * time.Second},
			"GitLab's limit":           {http.StatusTooManyRequests, []string{"Date", date, "RateLimit-Remaining", "0", "RateLimit-Reset", strconv.FormatInt(ends.Unix(), 10)}, 90 * time.Second},
			"an end in the past":       {http.StatusTooManyRequests, []string{"Retry-After", "-3"}, time.Second},
		} {
			p, transport := limited(t, time.Second, tc.status, tc.headers...)
			var announced time.Duration
			p.OnRateLimit = func(wait time.Duration) { announced += wait }
			began := time.Now()
			err := p.SetStatus(t.Context(), head, Status{})
			if waited := time.Since(began); err != nil || waited != tc.want || announced != tc.want || transport.requests != 2 {
				t.Errorf("%s: waited %s, announced %s, and sent %d requests; want %s and 2 requests: %v", name, waited, announced, transport.requests, tc.want, err)
			}
		}
	})
}

func TestTheWaitForARateLimitIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for retryAfter, want := range map[string]time.Duration{"3600": 0, "60": maxLimitWait} {
			p, transport := limited(t, time.Hour, http.StatusForbidden, "Retry-After", retryAfter)
			began := time.Now()
			_, err := p.State(t.Context())
			if message := fmt.Sprint(err); time.Since(began) != want || !strings.Contains(message, "run the job again after") || strings.Contains(message, "permissions") {
				t.Errorf("Retry-After %s: got %v after %s, want advice to run the job again after %s", retryAfter, err, time.Since(began), want)
			}
			sent := transport.requests
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			if _, err := p.Sibling(8).State(ctx); err == nil || transport.requests != sent {
				t.Errorf("Retry-After %s: another request was sent during the limit: %v", retryAfter, err)
			}
			cancel()
		}
	})
}

func TestAMissingPermissionIsNotARateLimit(t *testing.T) {
	p, transport := limited(t, time.Hour, http.StatusForbidden, "X-RateLimit-Remaining", "900", "X-RateLimit-Reset", "1")
	if _, err := p.State(t.Context()); !IsForbidden(err) || transport.requests != 1 {
		t.Errorf("got %v after %d requests", err, transport.requests)
	}
}

func TestARateLimitDoesNotMakeTheTokensUserABot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p, _ := limited(t, time.Second, http.StatusForbidden, "Retry-After", "1")
		isOwn, err := p.recognizer(t.Context())
		if err != nil || !isOwn(user{ID: me}) || isOwn(user{ID: me + 1, Type: "Bot"}) {
			t.Errorf("the token's user was not recognized: %v", err)
		}
	})
}

func FuzzARateLimitHasAPlausibleDuration(f *testing.F) {
	f.Add("5", "", "")
	f.Add("", "9223372036854775807", "Mon, 04 Jan 2027 15:00:00 GMT")
	f.Add("Mon, 04 Jan 9999 15:00:00 GMT", "-1", "soon")
	f.Fuzz(func(t *testing.T, retryAfter, reset, date string) {
		header := http.Header{"Retry-After": {retryAfter}, "X-Ratelimit-Remaining": {"0"}, "X-Ratelimit-Reset": {reset}, "Date": {date}}
		if got, ok := (response{status: http.StatusForbidden, header: header}).rateLimit(time.Now()); !ok || got < time.Second || got > longestLimit {
			t.Errorf("got %s, %t", got, ok)
		}
	})
}
