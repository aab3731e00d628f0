package serverpoll

import (
	"cmp"
	"context"
	"math"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

const (
	// minInterval is the minimum time between the starts of two polls.
	minInterval = 2 * time.Second
	// unpooledInterval applies to a session that has runners but no pool.
	unpooledInterval = 30 * time.Second
	// pollTimeout limits a whole poll, with all its pages.
	pollTimeout = 2 * time.Minute
)

// run polls until the session is unused.
func (s *Session) run(ctx context.Context) {
	for {
		wait, used := s.due()
		if !used {
			return
		}
		if wait <= 0 {
			s.pollOnce(ctx)
			if ctx.Err() != nil {
				return
			}
			continue
		}
		t := s.servers.o.Clock.NewTimer(wait)
		left, used := s.due()
		if !used {
			t.Stop()
			return
		}
		if left <= 0 {
			// The poll became due while the timer was being set, so do not wait for the timer.
			t.Stop()
			continue
		}
		select {
		case <-ctx.Done():
			t.Stop()
			return
		case <-s.nudge:
			t.Stop()
		case <-t.C():
		}
	}
}

// due returns the time until the next poll, and whether any pool or runner still uses the session. It marks an unused session as stopped
// and drops its listing, which would go stale.
func (s *Session) due() (wait time.Duration, used bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.pools) == 0 && len(s.tracked) == 0 {
		s.running, s.fresh, s.asked = false, false, true
		s.listing.drop()
		return 0, false
	}
	if s.began.IsZero() {
		return 0, true
	}
	return s.every() - s.servers.o.Clock.Since(s.began), true
}

// every returns the current poll interval. The caller holds the lock.
func (s *Session) every() time.Duration {
	if s.asked {
		return minInterval
	}
	if len(s.pools) == 0 {
		return unpooledInterval
	}
	shortest := time.Duration(math.MaxInt64)
	for _, p := range s.pools {
		shortest = min(shortest, p.interval)
	}
	return max(minInterval, shortest)
}

// pollOnce polls the server and enqueues the affected runners and pools.
func (s *Session) pollOnce(ctx context.Context) {
	began := s.servers.o.Clock.Now()
	s.mu.Lock()
	s.began, s.asked = began, false
	version := s.poll.Version
	if s.poll.Outcome == steading.PollFailed {
		// Read the version again: after an outage, the server may come back with a different version.
		version = ""
	}
	s.mu.Unlock()

	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	held := s.budget.Open()
	l, version, err := s.fetchListing(ctx, version, held)
	l.Began, l.held = began, held
	if err == nil {
		// Record that the token works before enqueueing anything, so that the reconciles for this poll use that token.
		s.servers.prove(s)
	}
	pools, instances := s.seen(l, version, s.dialer.explain(err))
	for _, key := range instances {
		s.servers.instances.Enqueue(key.Name)
	}
	for _, key := range pools {
		s.servers.pools.Enqueue(key.Name)
	}
}

// fetchListing sends a poll's requests. If version is empty, it reads the server's version last, so that the same fault always fails the
// same request with the same message.
func (s *Session) fetchListing(ctx context.Context, version string, a *api.Account) (Listing, string, error) {
	user, err := s.User(ctx)
	if err != nil {
		return Listing{}, version, err
	}
	listed, err := s.client.Runners(ctx, a)
	if err != nil {
		return Listing{}, version, err
	}
	// List the whole queue, including jobs with other labels, so that jobs that no pool serves can be reported.
	jobs, all, err := s.client.Queue(ctx, s.labels(), a)
	if err != nil {
		return Listing{}, version, err
	}
	if version == "" {
		v, err := s.client.Version(ctx)
		if err != nil {
			return Listing{}, "", err
		}
		version = v.Text
		if err := s.client.Supports(v); err != nil {
			return Listing{}, version, err
		}
	}
	return Listing{User: user, Jobs: jobs, All: all, Runners: byID(listed, jobs)}, version, nil
}

// byID indexes the runners by ID. A runner that a running job names is active, regardless of its own status.
func byID(listed []api.Runner, jobs []api.Job) map[int64]api.Runner {
	runners := make(map[int64]api.Runner, len(listed))
	for _, r := range listed {
		runners[r.ID] = r
	}
	for _, j := range jobs {
		if r, ok := runners[j.RunnerID]; ok && j.Status == api.JobRunning {
			r.Status = api.RunnerActive
			runners[r.ID] = r
		}
	}
	return runners
}

// seen stores a poll's result or error, and returns the objects to enqueue.
func (s *Session) seen(l Listing, version string, err error) (pools, instances []client.ObjectKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	next := Poll{Outcome: steading.PollSucceeded, Since: s.poll.Since, Outage: s.poll.Outage, Version: cmp.Or(version, s.poll.Version), Err: err}
	if err != nil {
		next.Outcome = steading.PollFailed
	}
	same := next.Outcome == s.poll.Outcome
	if !same {
		next.Since, next.Outage = s.servers.o.Clock.Now(), 0
	}
	if !same && err == nil && !s.poll.Since.IsZero() {
		next.Outage = next.Since.Sub(s.poll.Since)
	}
	same = same && message(next.Err) == message(s.poll.Err)
	s.poll, s.fresh = next, err == nil
	s.listing.drop()
	if err != nil {
		l.drop()
	} else {
		l.Number = s.listing.Number + 1
		s.listing = l
		instances = s.changed(l)
	}
	if err != nil && same {
		return nil, nil
	}
	for p := range s.pools {
		pools = append(pools, p)
	}
	return pools, instances
}

// changed returns the instances whose registration changed state or is not listed. The caller holds the lock.
func (s *Session) changed(l Listing) []client.ObjectKey {
	var all []client.ObjectKey
	for instance, t := range s.tracked {
		r, listed := l.Runners[t.id]
		state := string(r.Status)
		if listed && state == t.state {
			continue
		}
		t.state = state
		all = append(all, instance)
	}
	return all
}

func message(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
