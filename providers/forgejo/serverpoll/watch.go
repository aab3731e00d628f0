package serverpoll

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
)

const (
	// WatchInterval is the time between two reads of the watched registrations. A runner itself sends requests at the same rate.
	WatchInterval = 2 * time.Second
	// watchTimeout limits one round of readings.
	watchTimeout = 30 * time.Second
	// runnersPerPage is the servers' default page size.
	runnersPerPage = 50
)

// A reading is the watch's observation of a registration.
type reading struct {
	// runner is nil if the registration is gone.
	runner *api.Runner
	began  time.Time
}

// Watch causes a tracked instance's registration to be read between polls too. The server does not notify a runner that its job was
// canceled. It only deletes the registration, and the job continues until the runner is stopped.
func (s *Session) Watch(instance client.ObjectKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.tracked[instance]; t != nil {
		t.watched = true
	}
	select {
	case s.watching <- struct{}{}:
	default: // A signal is already pending.
	}
}

// Listed returns a registration from the last poll or the watch, or nil, and the time when that read began. The time is zero if there is no
// valid listing.
func (s *Session) Listed(id int64) (*api.Runner, time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.fresh {
		return nil, time.Time{}
	}
	if read, ok := s.readings[id]; ok && !read.began.Before(s.listing.Began) {
		return read.runner, read.began
	}
	if r, ok := s.listing.Runners[id]; ok {
		return &r, s.listing.Began
	}
	return nil, s.listing.Began
}

// watch reads the watched registrations until ctx is done. It runs concurrently with the polls, which may take minutes.
func (s *Session) watch(ctx context.Context) {
	for ctx.Err() == nil {
		if len(s.watched()) == 0 {
			select {
			case <-ctx.Done():
			case <-s.watching:
			}
			continue
		}
		t := s.servers.o.Clock.NewTimer(WatchInterval)
		select {
		case <-ctx.Done():
			t.Stop()
		case <-t.C():
			s.readWatched(ctx)
		}
	}
}

// watched returns the instances whose registrations are watched and not known to be gone, by ID.
func (s *Session) watched() map[int64]client.ObjectKey {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := map[int64]client.ObjectKey{}
	for instance, t := range s.tracked {
		if _, gone := s.gone[t.id]; t.watched && !gone {
			all[t.id] = instance
		}
	}
	return all
}

// readWatched reads the watched registrations. It lists them if that takes fewer requests than reading each. It leaves errors for the polls
// to report, and sends no requests while polls fail.
func (s *Session) readWatched(ctx context.Context) {
	if s.Poll().Outcome != steading.PollSucceeded {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, watchTimeout)
	defer cancel()
	began, watched := s.servers.o.Clock.Now(), s.watched()
	if last, _ := s.Listing(); len(watched) > len(last.Runners)/runnersPerPage+2 {
		listed, err := s.Runners(ctx)
		if err != nil {
			return
		}
		for _, r := range listed {
			if instance, ok := watched[r.ID]; ok {
				s.note(instance, reading{&r, began})
				delete(watched, r.ID)
			}
		}
	}
	for id, instance := range watched {
		switch r, err := s.Runner(ctx, id); {
		case errors.Is(err, api.ErrGone):
			s.note(instance, reading{nil, began})
		case err != nil:
			return
		default:
			s.note(instance, reading{&r, began})
		}
	}
}

// note stores a reading that shows a change, and enqueues its RunnerInstance. It ignores a reading in which an active runner appears idle.
// Polls detect that change more reliably, because they also read the jobs.
func (s *Session) note(instance client.ObjectKey, read reading) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t, state := s.tracked[instance], ""
	if read.runner != nil {
		state = string(read.runner.Status)
	}
	if t == nil || state != "" && (state == t.state || t.state == string(api.RunnerActive)) {
		return
	}
	t.state = state
	s.readings[t.id] = read
	s.servers.instances.Enqueue(instance.Name)
}
