// Package catalog caches registry lookups of tags and digests for all environments. Each lookup is sent at most once per [Interval],
// however many environments need it. A registry that rate-limits requests is not queried for the period that it specifies.
package catalog

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/utils/clock"

	"github.com/steading-dev/steading/providers/runtime/charts"
	"github.com/steading-dev/steading/providers/runtime/oci"
)

const (
	// Interval is how long a result is cached.
	Interval = 15 * time.Minute
	// afterFailure is how long a failure is cached.
	afterFailure = 2 * time.Minute
	// longestLimit is the maximum Retry-After period that is honored.
	longestLimit = 24 * time.Hour
)

// A Catalog caches lookup results. Only callers with the same credentials share results, so that no tenant sees data that only another
// tenant can read.
type Catalog struct {
	clock clock.PassiveClock

	mu sync.Mutex
	// answers maps each lookupKey to a *cacheEntry. limits maps each caller to the time.Time at which its rate limit ends.
	answers, limits *cache.Expiring
}

// New returns an empty Catalog.
func New(c clock.Clock) *Catalog {
	return &Catalog{clock: c, answers: cache.NewExpiringWithClock(c), limits: cache.NewExpiringWithClock(c)}
}

// A caller holds a registry host and the digest of the credentials for that host. Registries apply rate limits to each such pair
// separately.
type caller struct {
	host        string
	credentials [sha256.Size]byte
}

// A lookupKey is the cache key of a lookup. The field tag selects the type of lookup:
//
//   - If tag is empty, the lookup lists all tags.
//   - If tag is a tag, the lookup resolves it to a digest.
//   - If tag is a digest, the lookup checks whether that chart is compatible.
type lookupKey struct {
	caller
	repository, tag string
}

type cacheEntry struct {
	// turn is held while the registry is queried, so that concurrent callers wait for the result.
	turn      chan struct{}
	values    []string
	err       error
	at, until time.Time
}

// A Reader looks up tags and digests in one repository.
type Reader struct {
	Catalog    *Catalog
	Client     oci.Client
	Repository string
	// Since is the earliest lookup time that is acceptable for a cached result. If it is zero, any unexpired result is accepted.
	Since time.Time

	until time.Time
}

// Until returns the earliest expiry of the results that were read, or zero if none was read.
func (r *Reader) Until() time.Time { return r.until }

// Tags returns the repository's tags. The slice is shared and must not be modified.
func (r *Reader) Tags(ctx context.Context) ([]string, error) {
	return r.read(ctx, "", func(c oci.Client) ([]string, error) { return c.Tags(ctx, r.Repository) })
}

// Digest returns the digest of a tag. It uses a HEAD request, which Docker Hub does not count as a pull.
func (r *Reader) Digest(ctx context.Context, tag string) (string, error) {
	values, err := r.read(ctx, tag, func(c oci.Client) ([]string, error) {
		digest, err := c.Digest(ctx, r.Repository+":"+tag)
		return []string{digest}, err
	})
	if err != nil {
		return "", err
	}
	return values[0], nil
}

// Compatible reports whether the chart with this digest is compatible with this version of Steading.
func (r *Reader) Compatible(ctx context.Context, digest string) (bool, error) {
	obstacles, err := r.read(ctx, digest, func(c oci.Client) ([]string, error) {
		archive, err := c.PullChart(ctx, r.Repository, digest)
		if err != nil {
			return nil, err
		}
		if err := charts.CheckMinVersion(archive); err != nil {
			return []string{err.Error()}, nil //nolint:nilerr // The incompatibility is the lookup's result, not a failure.
		}
		return nil, nil
	})
	return len(obstacles) == 0, err
}

func (r *Reader) read(ctx context.Context, tag string, ask func(oci.Client) ([]string, error)) ([]string, error) {
	c, q := r.Catalog, lookupKey{caller: r.caller(), repository: r.Repository, tag: tag}
	a := c.entryFor(q)
	select {
	case a.turn <- struct{}{}:
		defer func() { <-a.turn }()
	case <-ctx.Done():
		return nil, errors.New("the request to the registry timed out")
	}
	if now := c.clock.Now(); !now.Before(a.until) || a.at.Before(r.Since) {
		if until, limited := c.limit(q.caller); limited {
			r.endsAt(until)
			return nil, limitError(until)
		}
		a.values, a.err = ask(r.Client.OnLimit(func(retryAfter string) { c.setLimit(q.caller, retryAfter) }))
		a.at, a.until = now, now.Add(Interval)
		if until, limited := c.limit(q.caller); a.err != nil && limited {
			a.err, a.until = limitError(until), until
		} else if a.err != nil {
			a.until = now.Add(afterFailure)
		}
	}
	r.endsAt(a.until)
	return a.values, a.err
}

func (r *Reader) caller() caller {
	host, path, _ := strings.Cut(r.Repository, "/")
	hash := sha256.New()
	for _, login := range r.Client.Credentials.For(host, path) {
		_, _ = fmt.Fprintf(hash, "%q%q", login.Username, login.Password) // Writing to a hash never fails.
	}
	return caller{host: host, credentials: [sha256.Size]byte(hash.Sum(nil))}
}

func (r *Reader) endsAt(t time.Time) {
	if r.until.IsZero() || t.Before(r.until) {
		r.until = t
	}
}

// entryFor returns the cache entry for a lookup, creating it if necessary. Entries that are no longer read expire.
func (c *Catalog) entryFor(q lookupKey) *cacheEntry {
	c.mu.Lock()
	defer c.mu.Unlock()
	kept, _ := c.answers.Get(q)
	a, ok := kept.(*cacheEntry)
	if !ok {
		a = &cacheEntry{turn: make(chan struct{}, 1)}
	}
	c.answers.Set(q, a, 2*Interval)
	return a
}

func (c *Catalog) limit(of caller) (until time.Time, limited bool) {
	kept, _ := c.limits.Get(of)
	until, limited = kept.(time.Time)
	return until, limited
}

// setLimit records a rate limit from a Retry-After header, which contains seconds or a date. Without a valid header, the limit lasts one
// [Interval].
func (c *Catalog) setLimit(of caller, retryAfter string) {
	now, wait := c.clock.Now(), Interval
	if seconds, err := strconv.ParseUint(retryAfter, 10, 32); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(retryAfter); err == nil {
		wait = at.Sub(now)
	}
	wait = min(max(wait, time.Second), longestLimit)
	c.limits.Set(of, now.Add(wait), wait)
}

func limitError(until time.Time) error {
	return fmt.Errorf("the registry is rate limiting requests; retrying at %s", until.UTC().Format(time.RFC3339))
}
