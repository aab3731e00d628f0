package serverpoll

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/fakes/forgejo"
)

// tracking returns a session that has polled once, at the default interval, and the IDs of the runners that it tracks.
func (w *world) tracking(runners int) (s *Session, ids []int64) {
	w.t.Helper()
	s = w.session()
	for range runners {
		r, err := s.Client().Register(w.t.Context(), "runner", "")
		must(w.t, err)
		ids = append(ids, r.ID)
	}
	s.Subscribe(linux, 30*time.Second)
	w.looked(s, 0)
	for _, id := range ids {
		s.Track(id, instanceOf(id))
	}
	return s, ids
}

func instanceOf(id int64) client.ObjectKey {
	return client.ObjectKey{Namespace: names.SystemNamespace, Name: fmt.Sprint("runner-", id)}
}

func TestAWatchedRegistrationIsSeenToBeGoneBetweenPolls(t *testing.T) {
	w := newWorld(t, loopback)
	s, ids := w.tracking(1)
	must(t, w.forgejo.DeleteRunner(ids[0]))
	s.Watch(instanceOf(ids[0]))
	w.until("the poll and the watch wait", func() bool { return w.clock.Waiters() == 2 })
	w.clock.Step(WatchInterval)
	w.until("the instance is enqueued", func() bool { return slices.Contains(w.instances.take(), instanceOf(ids[0]).Name) })
	if r, began := s.Listed(ids[0]); r != nil || !began.Equal(w.clock.Now()) {
		t.Errorf("it is listed as %+v at %s", r, began)
	}
	if l, _ := s.Listing(); l.Number != 1 || len(s.watched()) > 0 {
		t.Errorf("there were %d polls, and %v is still watched", l.Number, s.watched())
	}
}

func TestRequestCountsOfAWatchRound(t *testing.T) {
	for watched, want := range map[int]map[forgejo.Route]int{
		0:  {},
		1:  {forgejo.RouteRunner: 1},
		40: {forgejo.RouteRunners: 2},
	} {
		w := newWorld(t, loopback)
		s, ids := w.tracking(40)
		for _, id := range ids[:watched] {
			s.Watch(instanceOf(id))
		}
		w.forgejo.ResetCounts()
		s.readWatched(t.Context())
		if diff := cmp.Diff(want, w.forgejo.Calls()); diff != "" {
			t.Errorf("%d watched runners: -want, +have:\n%s", watched, diff)
		}
		w.instances.take()
		s.readWatched(t.Context())
		if again := w.instances.take(); len(again) > 0 {
			t.Errorf("without news, %v are enqueued", again)
		}
	}
}

func TestTheWatchSendsNoRequestsWhilePollsFail(t *testing.T) {
	w := newWorld(t, loopback)
	must(t, w.forgejo.SetFault(forgejo.Fault{Kind: forgejo.FaultUnauthorized}))
	s := w.session()
	s.Track(1, instanceOf(1))
	s.Watch(instanceOf(1))
	w.until("a poll has failed", func() bool { return s.Poll().Err != nil })
	w.forgejo.ResetCounts()
	s.readWatched(t.Context())
	if calls := w.forgejo.Calls(); len(calls) > 0 {
		t.Errorf("it asked %v", calls)
	}
}
